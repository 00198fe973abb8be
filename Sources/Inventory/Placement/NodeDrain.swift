import Kubernetes
import Survival
import YAML

/// The drain of a node, and what would block it or stop with it.
public struct NodeDrain: Sendable {
  public let node: NodeView
  public let obstacles: [Obstacle]
  /// Whether the drain never ends; otherwise, workloads stop until the node is back.
  public let isStuck: Bool
  /// Whether pods stay until their operator moves them.
  public var waitsForOperator = false
}

extension PlacementFacts {
  /// For each schedulable node, what would happen if it alone were drained.
  ///
  /// If the input has the running pods, the drain is simulated. Otherwise only workloads that fit on a
  /// single node are known to stop.
  public var drains: [NodeDrain] {
    let open = current.nodes.indices.filter { !current.nodes[$0].isCordoned }
    guard open.count > 1 else { return [] }
    guard let drains = DrainObstacles(cluster) else {
      if cluster.workloads.isEmpty { return [] }
      let obstacles = workloadsOfOneNode
      return open.map {
        NodeDrain(node: current.nodes[$0], obstacles: obstacles[$0] ?? [], isStuck: false)
      }
    }
    let numbers = Dictionary(
      state.nodes.indices.map { (state.nodes[$0].name, $0) },
      uniquingKeysWith: { first, _ in first })
    return open.map { index in
      let node = current.nodes[index]
      return numbers[node.name].map { drains.drain($0, node) }
        ?? NodeDrain(node: node, obstacles: [], isStuck: false)
    }
  }
}

/// What is left on each node when it is drained, by the number of the node.
private final class DrainObstacles {
  private let cluster: Cluster
  private let state: ClusterState
  private var simulation: Simulation

  /// nil without running pods.
  init?(_ cluster: Cluster) {
    state = cluster.placement.state
    guard cluster.placement.hasRunningPods else { return nil }
    self.cluster = cluster
    simulation = cluster.placement.simulation
  }

  func drain(_ node: Int, _ view: NodeView) -> NodeDrain {
    let drain = simulation.drain(node)
    let waits = state.waitsForOperator(drain)
    let isStuck = drain.answer == .never && !waits
    let budgets = Dictionary(
      drain.held.map { ($0.demand, $0.budgets) }, uniquingKeysWith: { first, _ in first })
    var homeless = cluster.placement.addsNodes ? [:] : homeless(after: drain, on: node)
    homeless = homeless.filter { demand, pods in
      simulation.stops(demand, without: pods.ready)
        // Each pod that waits for a node uses up its budget.
        || isStuck && budgets.isEmpty && simulation.hasBudget(demand)
    }
    // The successor of a pinned pod starts on the cordoned node: no budget waits, and a Job goes on.
    let isStuckByOthers =
      isStuck && (!budgets.isEmpty || homeless.values.contains { $0.reason != .pinned })
    var found: [NodeDrain.Obstacle] = []
    for index in simulation.podsByNode[node] {
      let pod = state.pods[index]
      guard !pod.isLeaving, let origin = pod.origin else { continue }
      let object = cluster.objects[origin]
      if let own = budgets[pod.demand], let first = own.first {
        if own.count == 1, state.budgets[first].hasOperator { continue }
        let budget = cluster.budgets[first].object
        let message =
          own.count > 1
          ? "\(object.title) has \(own.count) disruption budgets"
          : "the disruption budget \(budget.name) blocks the eviction of \(object.title)"
        found.append(NodeDrain.Obstacle(message: message, location: budget.location))
      } else if let pods = homeless[pod.demand], pods.count > 0 {
        let isJob = object.controller["kind"]?.text == "Job"
        if pods.reason == .pinned, isStuckByOthers || isJob { continue }
        homeless[pod.demand]?.count -= 1
        found.append(NodeDrain.Obstacle(object, keptBy: pods.reason, in: cluster))
      }
    }
    return NodeDrain(node: view, obstacles: found, isStuck: isStuck, waitsForOperator: waits)
  }

  /// Pods of one demand that surely find no other node.
  private struct Homeless {
    var count: Int
    /// How many ready pods their workload loses with them.
    var ready = 0
    let reason: Impact.Stay?
  }

  private func homeless(after drain: Drain, on node: Int) -> [Int: Homeless] {
    var unready: [Int: Int] = [:]
    for index in simulation.podsByNode[node] where !state.pods[index].isReady {
      unready[state.pods[index].demand, default: 0] += 1
    }
    var found: [Int: Homeless] = [:]
    var lost: [String: Int] = [:]
    for group in drain.recovery.groups where state.demands[group.demand].successor != .none {
      let isPinned = state.demands[group.demand].isPinned
      let count = isPinned ? group.count : group.pending.lowerBound
      if count == 0 { continue }
      found[group.demand] = Homeless(count: count, reason: isPinned ? .pinned : group.reason)
      lost[state.demands[group.demand].workload, default: 0] += max(
        0, count - (unready[group.demand] ?? 0))
    }
    for demand in found.keys {
      found[demand]?.ready = lost[state.demands[demand].workload] ?? 0
    }
    return found
  }
}
