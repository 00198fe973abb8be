import Text
import YAML

extension Object {
  /// The fields of a custom resource, and the values of a chart, that by their names refer to a Secret, a
  /// ConfigMap or a claim in the same namespace: `secretRef`, `existingClaim`.
  public var conventionalReferences: [ObjectReference] {
    guard group.holds("."), !group.hasSuffix(".k8s.io"), !isFromCluster, template == nil, let spec,
      !["PrometheusRule", "Application", "ApplicationSet", "Kustomization"].contains(kind)
    else { return [] }
    let known = references.map(\.node.location)
    var found: [ObjectReference] = []
    var pending = [(key: "", node: spec)]
    // Aliases can repeat each other without end.
    for _ in 0..<2_000 {
      guard let (parent, node) = pending.popLast() else { break }
      if node["enabled"]?.bool == false { continue }
      pending += node.items.map { (parent, $0) }
      for entry in node.entries {
        guard let kind = Self.kind(meantBy: entry.key, below: parent) else {
          if entry.value.isMapping || entry.value.isSequence {
            pending.append((entry.key, entry.value))
          }
          continue
        }
        let value = entry.value["name"] ?? entry.value
        guard let name = value.string, !name.isEmpty, !hasPlaceholder(name),
          entry.value["optional"]?.bool != true,
          !known.contains(value.location)
        else { continue }
        var reference = ObjectReference(
          from: self, to: kind, name,
          in: (entry.value["namespace"] ?? spec["targetNamespace"])?.text ?? namespace, node: value)
        reference.isByConvention = true
        found.append(reference)
      }
    }
    return found
  }

  private static func kind(meantBy key: String, below parent: String) -> String? {
    // CloudNativePG and VolSync.
    if parent == "s3Credentials" || parent == "restic" && key == "repository" { return "Secret" }
    // Their controllers create these.
    if key == "privateKeySecretRef" || key.hasPrefix("write") { return nil }
    if key == "existingClaim" { return "PersistentVolumeClaim" }
    if ["ecretRef", "ecretKeyRef", "existingSecret"].contains(where: key.hasSuffix) {
      return "Secret"
    }
    return ["configMapRef", "configMapKeyRef", "existingConfigMap"].contains(key)
      ? "ConfigMap" : nil
  }
}
