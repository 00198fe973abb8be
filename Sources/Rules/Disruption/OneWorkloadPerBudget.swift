import Inventory
import Kubernetes
import YAML

extension Disruption {
  static let oneWorkloadPerBudget = Rule(
    "disruption/one-workload-per-budget",
    title: "No PodDisruptionBudget allows all pods of a workload to be evicted",
    problem: "Shared PodDisruptionBudget can evict a whole workload",
    severity: .medium,
    why: """
      A budget that covers several workloads counts their pods together. It can therefore allow \
      all pods of one workload to be evicted at once.
      """,
    fix: """
      Replace the budget with one per workload, each with maxUnavailable: 1 and a selector that \
      matches only that workload's pods.
      """,
    needs: [.manifests],
    examples: """
      # passes
      -- Deployment --
      spec.replicas: 2
      -- PodDisruptionBudget --
      spec.maxUnavailable: 1
      # fails
      -- Deployment --
      spec.replicas: 2
      spec.template.metadata.labels: {app: web, tier: front}
      -- Deployment shop --
      spec.replicas: 2
      spec.template.metadata.labels: {app: shop, tier: front}
      -- PodDisruptionBudget front --
      spec.minAvailable: ↓2
      spec.selector: {matchLabels: {tier: front}}
      """,
    further: """
      # fails
      -- Deployment --
      spec.replicas: 2
      spec.template.metadata.labels: {app: web, tier: front}
      -- Deployment shop --
      spec.replicas: 2
      spec.template.metadata.labels: {app: shop, tier: front}
      -- PodDisruptionBudget front --
      spec.maxUnavailable: ↓50%
      spec.selector: {matchLabels: {tier: front}}
      # passes: only one eviction at a time
      -- Deployment --
      spec.template.metadata.labels: {app: web, tier: front}
      -- Deployment shop --
      spec.replicas: 2
      spec.template.metadata.labels: {app: shop, tier: front}
      -- PodDisruptionBudget front --
      spec.maxUnavailable: 1
      spec.selector: {matchLabels: {tier: front}}
      # not applicable
      -- Deployment --
      spec.replicas: 1
      -- PodDisruptionBudget --
      spec.maxUnavailable: 1
      """,
    judging: \.coveragesOfWorkloads
  ) { coverage, cluster in
    guard coverage.budget.limit != nil else { return .notApplicable }
    var names: Set<String> = []
    let groups = coverage.workloads.filter { workload in
      cluster.surelyShares(workload.object, coverage.budget.object)
        && names.insert(workload.title).inserted
    }.map { (workload: $0, pods: max(0, cluster.leastReplicas(of: $0) ?? 0)) }
    guard groups.contains(where: { $0.pods > 1 }) else { return .notApplicable }
    let total = groups.reduce(0) { sum, group in
      let (total, overflow) = sum.addingReportingOverflow(group.pods)
      return overflow ? sum : total
    }
    let allowed = coverage.budget.allowedDisruptions(of: total)
    guard groups.count > 1,
      let smallest = groups.first(where: { $0.pods > 1 && $0.pods <= allowed })
    else { return .passing(on: [groups.count > 1 ? coverage.budget.limit : nil]) }
    let all = "all \(smallest.pods) pods of \(smallest.workload.name)"
    return .fails(
      "allows \(allowed) of \(total) pods to be evicted at once, which could include \(all)",
      at: coverage.limitLocation,
      related: groups.prefix(9).map { group in
        Related(
          group.pods == 1 ? "a workload with 1 pod" : "a workload with \(group.pods) pods",
          at: group.workload.location)
      })
  }
}

extension Cluster {
  /// Whether two objects are certainly in the same namespace of the same cluster.
  fileprivate func surelyShares(_ one: Object, _ other: Object) -> Bool {
    isWhole || one.file === other.file || (one.namespace != nil && one.namespace == other.namespace)
  }
}
