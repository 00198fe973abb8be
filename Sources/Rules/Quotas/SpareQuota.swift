import Inventory
import Kubernetes
import Text
import YAML

extension Quotas {
  static let spareQuota = Rule(
    "quotas/spare-quota",
    title: "ResourceQuotas are not used up",
    problem: "ResourceQuota is used up",
    severity: .medium, urgency: .broken,
    why: """
      When a quota for pods, CPU or memory is used up, rolling updates, Jobs and autoscalers cannot \
      create pods. When one for Secrets is used up, Helm cannot store a new release.
      """,
    fix: "Raise the quota, or delete unneeded objects. kubectl describe quota shows the usage.",
    examples: """
      # passes, complete
      -- ResourceQuota all --
      spec.hard: {pods: 40}
      status.used: {pods: 31}
      # fails, complete
      -- ResourceQuota all --
      spec.hard: {pods: 40}
      status.used: {pods: ↓40}
      """,
    further: """
      # passes, complete: such limits are meant to be reached
      -- ResourceQuota all --
      spec.hard: {pods: 0, services.loadbalancers: 1}
      status.used: {pods: 0, services.loadbalancers: 1}
      # fails, complete: the quota was lowered below the usage
      -- ResourceQuota all --
      spec.hard: {requests.memory: 1Gi}
      status.used: {requests.memory: ↓1536Mi}
      # not applicable: it may have been exported long ago
      -- ResourceQuota all --
      spec.hard: {pods: 40}
      status.used: {pods: 40}
      # not applicable, complete: it only limits how many Jobs run at a time
      -- ResourceQuota all --
      spec: {hard: {pods: 4}, scopes: [Terminating]}
      status.used: {pods: 4}
      """,
    judging: observedQuotas
  ) { quota, _ in
    var faults = Faults()
    for entry in quota.node["status"]["used"].entries where neededForRollouts.contains(entry.key) {
      guard let limit = quota.spec["hard"][entry.key], let hard = Quantity(limit), hard > .zero,
        let used = Quantity(entry.value), used >= hard
      else { continue }
      faults.add(
        Verdict.fails(
          "has no \(entry.key) left (\(entry.value.text ?? "") of \(limit.text ?? "") used)",
          at: entry.value.location), as: entry.key)
    }
    return faults.verdict ?? .passes
  }

  private static let neededForRollouts: Set<String> = [
    "pods", "count/pods", "cpu", "memory", "requests.cpu", "requests.memory", "limits.cpu",
    "limits.memory", "secrets", "count/secrets", "count/replicasets.apps",
  ]

  private static func observedQuotas(_ cluster: Cluster) -> [Object] {
    cluster.objects("ResourceQuota", group: "").filter {
      $0.node["status"]["used"] != nil && QuotaScopes($0).isEmpty && cluster.hasCurrentStatus($0)
    }
  }
}
