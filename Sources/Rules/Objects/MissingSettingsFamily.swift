import Inventory
import Kubernetes
import Text
import YAML

// Signs that a ConfigMap or Secret is missing, although the input is not the whole cluster.
extension Objects {
  /// Fails if only a file that its kustomization has forgotten defines the object.
  static func unlisted(
    _ kind: String, _ name: Node, for user: Workload, in cluster: Cluster
  ) -> Verdict? {
    let notes = cluster.inputs.deployment
    guard let text = name.text,
      let path = notes.unlistedObjects.path(of: kind, text, in: user.namespace),
      notes.unlisted.contains(where: { $0.subject.shownPath == path })
    else { return nil }
    return Verdict.fails(
      "needs \(kind) \(text), but no kustomization lists \(path)", at: name.location,
      fix: fixForUnlisted
    ).mitigated(by: "it may have been applied by hand")
  }

  /// Fails if the name is that of a Secret beside the workload, which no pod uses.
  static func otherKind(_ kind: String, _ name: Node, for user: Workload, in cluster: Cluster)
    -> Verdict?
  {
    guard kind == "ConfigMap", let text = name.text,
      let secret = cluster.referenced("Secret", text, from: user.object),
      secret.node["type"]?.text ?? "Opaque" == "Opaque", secret.folder == user.object.folder
    else { return nil }
    func uses(_ workload: Workload) -> Bool {
      workload.references.contains { $0.kind == "Secret" && $0.name == text }
    }
    if uses(user) || cluster.workloads.prefix(500).contains(where: uses) { return nil }
    return Verdict.fails(
      "needs ConfigMap \(text), but the object with this name is a Secret", at: name.location,
      related: [Related("the Secret, which no pod uses", at: secret.location)],
      fix: "Refer to the Secret instead: with secretRef, secretKeyRef or a secret volume."
    ).mitigated(by: "the cluster may have a ConfigMap with this name too")
  }
}
