import Inventory
import Kubernetes
import YAML

extension Quotas {
  static let everyNamespace = Rule(
    "quotas/every-namespace",
    title: "Namespaces with workloads have a ResourceQuota for CPU and memory",
    problem: "No ResourceQuota",
    severity: .medium, urgency: .other,
    why: """
      Without a ResourceQuota, a single namespace can use up the cluster's capacity, leaving pods \
      in all other namespaces Pending.
      """,
    fix: """
      Set requests and memory limits on all containers, or provide defaults with a LimitRange, \
      because a quota rejects pods without them. Then add a ResourceQuota with requests.cpu, \
      requests.memory and limits.memory. Leave room for the extra pods of a rolling update, for \
      Jobs, and for autoscalers at maxReplicas.
      """,
    aliases: [
      "KSV-0040", "NS002", "ensure_namespace_quotas_exist", "add-ns-quota",
      "resource_requests_quota_per_project", "namespace-resource-quota", "C-0209",
    ],
    needs: [.manifests],
    examples: """
      # passes
      -- Namespace --
      -- Deployment --
      -- ResourceQuota all --
      spec.hard: {requests.cpu: 20, requests.memory: 40Gi}
      # fails, complete
      -- Namespace ↓shop --
      -- Deployment --
      """,
    further: """
      # fails
      -- Namespace ↓shop --
      -- Deployment --
      -- ResourceQuota all --
      spec.hard: {pods: 20}
      # fails, complete
      -- Deployment ↓web --
      # not assessed: the quota may be in another file
      -- Deployment --
      # not assessed
      -- Namespace --
      -- Deployment --
      # not applicable
      -- Deployment kube-system/web --
      # fails, complete: the quota counts only pods with a deadline
      -- Namespace ↓shop --
      -- Deployment --
      -- ResourceQuota all --
      spec.hard: {requests.cpu: 20, requests.memory: 40Gi}
      spec.scopes: [Terminating]
      """,
    judging: tenants
  ) { namespace, cluster in
    // Flux's controllers have limits, and a quota could keep them from repairing the cluster.
    // Longhorn starts pods without limits, which a quota would reject.
    if ["flux-system", "longhorn-system"].contains(namespace.name) { return .notApplicable }
    let quotas = namespace.quotas.filter { quota in
      let scopes = QuotaScopes(quota)
      return scopes.isEmpty
        || cluster.placement.podGroups(beside: quota).contains(where: scopes.count)
    }
    let keys = quotas.flatMap { $0.spec["hard"].entries.map(\.key) }
    let resources = keys.compactMap { QuotaDemand.countedResource($0)?.resource }
    if resources.contains("cpu"), resources.contains("memory") { return .passes }
    if !isKnown(namespace, cluster) { return .notAssessed(missing: .wholeCluster) }
    if !cluster.objects("ClusterResourceQuota").isEmpty {
      return .notAssessed(missing: .other("a manual review of the ClusterResourceQuotas"))
    }
    if quotas.count < namespace.quotas.count {
      return .fails("has no ResourceQuota for CPU and memory whose scopes cover its pods")
    }
    return .fails(
      keys.isEmpty
        ? "has no ResourceQuota" : "has no ResourceQuota for both CPU and memory")
  }
}
