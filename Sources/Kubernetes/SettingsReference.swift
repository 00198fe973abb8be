public import YAML

/// A ConfigMap or Secret that a pod needs, or one key of it.
public struct SettingsReference: Sendable {
  public let kind: String
  public let name: Node
  public let key: Node?
  public let isOptional: Bool

  private init?(_ kind: String, _ node: Node?, name: String = "name", key: Node? = nil) {
    guard let node, let name = node[name] else { return nil }
    self.kind = kind
    self.name = name
    self.key = key
    isOptional = node["optional"]?.bool ?? false
  }

  /// With `onlyMounted`, without the volumes that the kubelet skips (`processPodVolumes`).
  public static func all(of template: PodTemplate, onlyMounted: Bool = false) -> [SettingsReference]
  {
    var found: [SettingsReference?] = []
    for container in template.containers {
      for item in container.environment {
        for (field, kind) in [("configMapKeyRef", "ConfigMap"), ("secretKeyRef", "Secret")] {
          let node = item["valueFrom"][field]
          found.append(SettingsReference(kind, node, key: node["key"]))
        }
      }
      for item in container.node["envFrom"].items {
        found.append(SettingsReference("ConfigMap", item["configMapRef"]))
        found.append(SettingsReference("Secret", item["secretRef"]))
      }
    }
    for volume in template.volumes where !onlyMounted || template.mounts(volume) {
      func add(_ kind: String, _ source: Node?, name: String = "name") {
        found.append(SettingsReference(kind, source, name: name))
        // The kubelet prepares only volumes that are mounted.
        for item in source["items"].items where template.mounts(volume) {
          found.append(SettingsReference(kind, source, name: name, key: item["key"]))
        }
      }
      add("ConfigMap", volume["configMap"])
      add("Secret", volume["secret"], name: "secretName")
      for source in volume["projected"]["sources"].items {
        add("ConfigMap", source["configMap"])
        add("Secret", source["secret"])
      }
    }
    return found.compactMap { $0 }
  }
}
