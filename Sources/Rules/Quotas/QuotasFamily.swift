import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension Quotas {
  /// Whether the inputs show the quotas and limit ranges of the namespace: they are the whole
  /// cluster, or have at least one of them. The Namespace alone is not enough, because its quotas
  /// can be in other files.
  static func isKnown(_ namespace: NamespaceView, _ cluster: Cluster) -> Bool {
    let unlisted = cluster.inputs.unlistedKinds
    if unlisted.contains("resourcequotas") || unlisted.contains("limitranges") { return false }
    return cluster.isWhole || !namespace.quotas.isEmpty || !namespace.limitRanges.isEmpty
  }

  /// The namespaces that have a name and do not belong to the system.
  static func tenants(_ cluster: Cluster) -> [NamespaceView] {
    cluster.namespaces.filter { !$0.isSystem && !$0.name.isEmpty }
  }

  /// The running containers without a request or limit (`list`) for `resource`, neither their own
  /// nor one from the pod or a LimitRange.
  static func containersWithout(
    _ list: String, _ resource: String, in workload: Workload, _ cluster: Cluster
  ) -> [Container] {
    if workload.hasPodLevel(list, resource), keepsPodLevel(of: workload, cluster) { return [] }
    let bare = workload.template.running.filter { container in
      !container.writes("limits", resource) && !workload.template.isInjected(container)
        && (list == "limits" || !container.writes("requests", resource))
    }
    if bare.isEmpty || cluster.placement.hasUnlistedDefault(list, resource, for: workload) {
      return []
    }
    let bounds = cluster.placement.limitRanges(of: workload)
    let standard = list == "limits" ? bounds.limit(resource) : bounds.request(resource)
    return standard == nil ? bare : []
  }

  /// Before 1.34, the API server drops a pod's own `resources` unless a feature gate is set.
  static func keepsPodLevel(of workload: Workload, _ cluster: Cluster) -> Bool {
    cluster.version?.minor ?? .max >= 34 || workload.object.isFromCluster
      || cluster.apiServers.contains {
        $0.options.gate("PodLevelResources") == true
      }
  }
}
