import Inventory
import Kubernetes
import Text
import YAML

/// A PodDisruptionBudget with the workloads that it covers.
struct Coverage: Subject {
  let budget: DisruptionBudget
  /// Without DaemonSets and Jobs, which do not block drains.
  let workloads: [Workload]
  /// The DaemonSets, Jobs and CronJobs, whose pods the controller of budgets cannot count.
  var uncounted: [Workload] = []

  var title: String { budget.object.title }
  var location: Location { budget.object.location }
  var apiObject: Object? { budget.object }
  /// The location of minAvailable or maxUnavailable, or of the budget if neither is set.
  var limitLocation: Location { budget.limit?.location ?? location }
}

extension Cluster {
  /// Every budget with its workloads, without their variants in other folders.
  var coverages: [Coverage] {
    var covered: [ObjectIdentifier: [Workload]] = [:]
    for workload in workloads where workload.isLongRunning && !workload.isDaemon {
      for budget in budgets(of: workload) {
        covered[ObjectIdentifier(budget.object), default: []].append(workload)
      }
    }
    return budgets.map {
      Coverage(budget: $0, workloads: covered[ObjectIdentifier($0.object)] ?? [])
    }
  }

  /// The same, with the workloads that have no number of replicas.
  var wholeCoverages: [Coverage] {
    var covered: [ObjectIdentifier: [Workload]] = [:]
    for workload in workloads where ["DaemonSet", "Job", "CronJob"].contains(workload.kind) {
      for budget in budgets(of: workload) where isAppliedTogether(workload.object, budget.object) {
        covered[ObjectIdentifier(budget.object), default: []].append(workload)
      }
    }
    return coverages.map {
      Coverage(
        budget: $0.budget, workloads: $0.workloads,
        uncounted: covered[ObjectIdentifier($0.budget.object)] ?? [])
    }
  }

  /// The budgets that cover at least one workload with replicas.
  var coveragesOfWorkloads: [Coverage] {
    coverages.filter { $0.workloads.contains { (leastReplicas(of: $0) ?? 0) > 0 } }
  }
}
