import Inventory
import Kubernetes
import YAML

extension Objects {
  /// The fix for a reference whose target is in another namespace; nil for that of the rule.
  static func fix(for reference: ObjectReference, to target: Object, in cluster: Cluster) -> Fix? {
    if reference.kind == "Role" { return fixForRoles }
    if reference.source.kind == "HorizontalPodAutoscaler" { return fixForAutoscalers }
    if reference.source.template != nil, ["ConfigMap", "Secret"].contains(reference.kind) {
      return Fix(
        "A pod can use only a \(reference.kind) in its own namespace. Create a copy there, or move it if nothing else uses it. Do not deploy one with placeholder values: it would overwrite one that was created by hand."
      )
    }
    return cluster.isKustomized(target) ? fixForMovedObjects : nil
  }

  private static let fixForAutoscalers: Fix = """
    If the workload can run with minReplicas to maxReplicas pods, move the autoscaler to the \
    workload's namespace. Check its targets first, because it then starts to scale. Also remove \
    replicas from the workload, or each apply resets it. If the workload cannot scale, remove the autoscaler.
    """

  private static let fixForRoles: Fix = """
    A RoleBinding can use only a Role in its own namespace. If the subjects need the permissions in \
    the Role's namespace, move the binding there. If they need them here, create the Role here. If \
    they do not need them, delete the binding.
    """

  private static let fixForMovedObjects: Fix = """
    Use the same namespace in both places, or leave it out of a reference that defaults to its own. A kustomization's namespace field overrides an object's \
    own namespace, but not the namespace in this reference.
    """
}
