@_exported public import RuleSupport

/// Drains and upgrades neither take workloads down nor get blocked by them.
public enum Disruption: Area {
  public static let id = "disruption"
  public static let title = "Disruption budgets"
  public static let rules: [Rule] = [
    everyWorkload, validBudget, matchesSomething, allowsDrains, oneBudgetPerPod,
    survivesWithQuorum, oneWorkloadPerBudget, countablePods, drainableNodes, evictsUnhealthyPods,
  ]
}
