import Inventory
import Kubernetes
import YAML

extension Disruption {
  static let countablePods = Rule(
    "disruption/countable-pods",
    title: "PodDisruptionBudgets for pods without replicas use an absolute minAvailable",
    problem: "PodDisruptionBudget cannot count its pods",
    severity: .medium,
    why: """
      maxUnavailable and percentages are calculated from the controller's replica count. Bare \
      pods, Jobs and DaemonSets have none, so such a budget allows no eviction.
      """,
    fix: """
      Run the pods with a controller such as a Deployment. Or remove maxUnavailable, and set \
      minAvailable to a number below the number of pods.
      """,
    needs: [.manifests],
    examples: """
      -- Pod --
      metadata.labels: {app: web}
      # passes
      -- PodDisruptionBudget --
      spec.minAvailable: 1
      # fails
      -- PodDisruptionBudget --
      spec.maxUnavailable: ↓1
      # fails, mitigated: the pods of a Job are there only for a time
      -- no Pod --
      -- Job --
      spec.template.metadata.labels: {app: web}
      -- PodDisruptionBudget --
      spec.maxUnavailable: ↓1
      """,
    further: """
      # fails: the pods of the Deployment cannot be evicted either
      -- no Pod --
      -- Deployment --
      -- DaemonSet --
      -- PodDisruptionBudget --
      spec.maxUnavailable: ↓1
      # fails
      -- PodDisruptionBudget --
      spec.minAvailable: ↓50%
      # not applicable
      -- no Pod --
      -- Deployment --
      -- PodDisruptionBudget --
      spec.maxUnavailable: 1
      # not applicable: the budget does not select the pod
      -- Pod --
      -- PodDisruptionBudget --
      spec.maxUnavailable: 1
      # not applicable: a drain does not evict the pods of a DaemonSet
      -- no Pod --
      -- DaemonSet --
      -- PodDisruptionBudget --
      spec.maxUnavailable: 1
      """,
    judging: \.wholeCoverages, where: concerns
  ) { coverage, _ in
    let budget = coverage.budget
    switch (budget.maxUnavailable, budget.minAvailable) {
    case (nil, .count?), (nil, nil): return .passing(on: [budget.limit])
    default:
      if let other = blocker(of: coverage) {
        let isShared = !coverage.workloads.isEmpty
        let fix: Fix = """
          Change the selector or the labels so that the budget does not select these pods. Or \
          remove maxUnavailable, and set minAvailable to a number below the number of pods.
          """
        return .fails(
          "allows no eviction while it selects pods of \(other.title)", at: coverage.limitLocation,
          related: [Related("a workload without replicas", at: other.location)], fix: fix
        ).mitigated(
          by: isShared && other.kind != "Job" ? nil : "these pods may be only temporary")
      }
      return .fails(
        "never allows an eviction, because Pod \(coverage.workloads[0].name) has no controller",
        at: coverage.limitLocation,
        related: coverage.workloads.prefix(3).map {
          Related("a Pod without a controller", at: $0.location)
        })
    }
  }

  /// A workload whose pods stop the budget from working. A drain does not evict those of a DaemonSet.
  private static func blocker(of coverage: Coverage) -> Workload? {
    // disruption/allows-drains reports a budget that allows no eviction by its value.
    if coverage.budget.allowedDisruptions(of: 1000) == 0 { return nil }
    if coverage.workloads.isEmpty { return coverage.uncounted.first { !$0.isDaemon } }
    return coverage.uncounted.first { $0.kind != "Job" } ?? coverage.uncounted.first
  }

  private static func concerns(_ coverage: Coverage, in cluster: Cluster) -> Bool {
    if blocker(of: coverage) != nil { return true }
    return !coverage.workloads.isEmpty
      && coverage.workloads.allSatisfy {
        $0.kind == "Pod" && !$0.isOwned
          && (cluster.isWhole || $0.object.folder == coverage.budget.object.folder)
      }
      && !cluster.isShadowed(coverage)
  }
}

extension Cluster {
  /// Whether the budget also covers pods of controllers.
  fileprivate func isShadowed(_ coverage: Coverage) -> Bool {
    guard let selector = LabelSelector(coverage.budget.object.spec["selector"]) else { return true }
    return ownsPods(matching: selector, beside: coverage.budget.object)
  }
}
