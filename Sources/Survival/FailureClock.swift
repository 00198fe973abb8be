/// When the node controller acts on nodes that it does not hear of any more.
///
/// kubernetes `pkg/controller/nodelifecycle` and `pkg/controller/tainteviction`.
public struct FailureClock: Sendable, Hashable {
  /// `--node-monitor-grace-period` in seconds: 50 since 1.32, 40 before.
  public var grace = 50
  /// `--default-unreachable-toleration-seconds`: how long pods stay that say nothing of it.
  public var patience = 300
  /// Seconds between two nodes whose pods are evicted: `--node-eviction-rate` 0.1.
  public static let interval = 10

  public init() {}

  /// When Services stop sending to the pods: the kubelet tells of itself every 10 s, and the
  /// controller looks every 5 s.
  public var noticed: ClosedRange<Int> { max(0, grace - 10)...grace + 5 }

  /// When the pods of so many nodes are replaced, start-up left aside.
  public func replaced(nodes: Int, patience: Int) -> ClosedRange<Int> {
    let last = max(0, min(nodes, 100_000) - 1) * Self.interval
    return noticed.lowerBound + patience...noticed.upperBound + patience + last
  }
}

extension ClusterState {
  /// On how many of some lost nodes pods stay that others would replace, because the node controller
  /// takes the loss for its own fault.
  public func nodesWithoutEvictions(losing lost: [Int]) -> Int {
    // Without any node, nothing can be replaced anyway.
    lost.count >= nodes.count ? 0 : lost.count - evicted(of: lost, in: zoneCounts).count
  }

  /// How many nodes each zone has, and how many of them are not ready.
  typealias ZoneCounts = [String: (all: Int, unready: Int)]

  var zoneCounts: ZoneCounts {
    var counts: ZoneCounts = [:]
    for node in nodes where node.isCounted {
      counts[node.zone, default: (0, 0)].all += 1
      if node.isUnready { counts[node.zone, default: (0, 0)].unready += 1 }
    }
    return counts
  }

  /// Of some lost nodes, those whose pods are evicted at all.
  ///
  /// `node_lifecycle_controller.go`, `ComputeZoneState`: where three nodes or more and at least 55 % of a
  /// zone are gone, but not all, the controller takes it for its own fault. In a zone of up to 50 nodes
  /// it then evicts nothing; nor does it where no node at all is left.
  func evicted(of lost: [Int], in zones: ZoneCounts) -> [Int] {
    if lost.count >= nodes.count { return [] }
    var gone: [String: Int] = [:]
    for node in lost where nodes[node].isCounted && !nodes[node].isUnready {
      gone[nodes[node].zone, default: 0] += 1
    }
    return lost.filter { node in
      let zone = nodes[node].zone
      let away: Int = gone[zone, default: 0] + (zones[zone]?.unready ?? 0)
      let whole: Int = zones[zone]?.all ?? 0
      return away < 3 || away == whole || whole > 50 || away * 100 < whole * 55
    }
  }
}

extension NodeState {
  /// The zone as the node controller has it; nodes without labels are one.
  fileprivate var zone: String {
    func label(_ name: String) -> String {
      labels["topology.kubernetes.io/\(name)"] ?? labels[
        "failure-domain.beta.kubernetes.io/\(name)"]
        ?? ""
    }
    return "\(label("region"))\u{0}\(label("zone"))"
  }

  fileprivate var isUnready: Bool {
    isUnreachable || taints.contains { $0.key == "node.kubernetes.io/not-ready" }
  }

  fileprivate var isCounted: Bool { labels["node.kubernetes.io/exclude-disruption"] == nil }
}

extension PlaceDemand {
  /// How many seconds a pod stays on a node that is not heard of; nil for ever.
  ///
  /// `taint_eviction.go`, `getMinTolerationTime`: the shortest of those that are written.
  func patience(usually: Int) -> Int? {
    let taint = Taint("node.kubernetes.io/unreachable", effect: "NoExecute")
    let matching = tolerations.filter { $0.covers(taint) }
    // Admission gives every pod the usual time.
    if matching.isEmpty { return usually }
    return matching.compactMap(\.seconds).min().map { max(0, min($0, 1 << 30)) }
  }
}
