public import Kubernetes
import Text
import YAML

/// The pods of a workload: their number, and what each requests.
public struct PodGroup: Sendable {
  public let workload: Workload
  /// What the namespace gives to containers that ask for nothing.
  public let bounds: LimitDefaults
  /// The minimum number of pods; nil if only the cluster knows it.
  public let least: Int?
  /// The maximum number of pods with an autoscaler; nil as above.
  public let most: Int?
  /// nil if an update adds no pods, as in a StatefulSet.
  public let strategy: UpdateStrategy?
  /// What one pod requests.
  public let cpu: Quantity
  public let memory: Quantity
  /// The class the pods get, the default one where they name none; empty without any.
  public let priorityClassName: String

  /// Whether no container requests CPU or memory, so that the pods are evicted first.
  public var isBestEffort: Bool {
    let resources = ["cpu", "memory"]
    let isOfPod = resources.contains {
      workload.hasPodLevel("requests", $0) || workload.hasPodLevel("limits", $0)
    }
    if isOfPod { return false }
    return workload.template.containers.filter { $0.role != .ephemeral }.allSatisfy { container in
      resources.allSatisfy { resource in
        (workload.effectiveRequest(resource, of: container, bounds) ?? .zero) == .zero
          && (workload.effectiveLimit(resource, of: container, bounds) ?? .zero) == .zero
      }
    }
  }

  /// What one pod counts in a list (`requests` or `limits`) of a resource.
  public func amount(_ list: String, _ resource: String) -> Quantity {
    workload.podAmount(list, resource, bounds)
  }
}

extension PlacementFacts {
  /// The pods of each workload, in the order of `workloads`.
  public var podGroups: [PodGroup] {
    cluster.cache.groups.value {
      let standard = cluster.objects("PriorityClass").first {
        $0.node["globalDefault"]?.bool == true
      }?.name
      return cluster.workloads.map { group(of: $0, standardClass: standard ?? "") }
    }
  }

  private func group(of workload: Workload, standardClass: String) -> PodGroup {
    let bounds = limitRanges(of: workload)
    let (least, most) = counts(of: workload)
    let named = workload.template.priorityClassName ?? ""
    return PodGroup(
      workload: workload, bounds: bounds, least: least, most: most,
      strategy: cluster.strategy(of: workload), cpu: workload.podAmount("requests", "cpu", bounds),
      memory: workload.podAmount("requests", "memory", bounds),
      priorityClassName: named.isEmpty ? standardClass : named)
  }

  private func counts(of workload: Workload) -> (Int?, Int?) {
    switch workload.kind {
    case "Pod": return workload.isReplica ? (nil, nil) : (1, 1)
    case "Job":
      let spec = workload.spec
      if spec["suspend"]?.bool == true { return (0, 0) }
      let pods = min(spec["parallelism"]?.int ?? 1, spec["completions"]?.int ?? Int.max)
      return (0, max(0, pods))
    default:
      guard workload.isReplicated else { return (nil, nil) }
      return (
        cluster.leastReplicas(of: workload).map { max(0, $0) },
        cluster.mostReplicas(of: workload).map { max(0, $0) }
      )
    }
  }
}
