import Kubernetes
import Text

/// What the failure of some nodes does to the workloads on them.
public struct Impact: Sendable {
  /// Why a lost pod has no successor while its node is away.
  public enum Stay: Int, Sendable, Hashable, Comparable, CaseIterable {
    /// No controller makes another.
    case isSingle
    /// The pod of a StatefulSet, whose name is taken until the node confirms that it is gone.
    case ofSameName
    /// Its disk is still attached to the lost node.
    case disk
    /// It tolerates the loss of its node for ever.
    case tolerates
    /// So many nodes are gone that nothing is evicted.
    case evictionsStop
    /// Something that is down itself has to admit new pods.
    case admission
    case spread, antiAffinity, selection, volume, room
    /// Its template has a `nodeName`.
    case pinned
    /// These may keep a successor away; the input does not decide it.
    case quota, unseenVolume, device, operated, lowPriority, hostPath, pinnedElsewhere

    public static func < (a: Stay, b: Stay) -> Bool { a.rawValue < b.rawValue }
  }

  public struct Workload: Sendable {
    /// `shop/Deployment/web`
    public let title: String
    /// How many pods were ready.
    public let ready: Int
    /// How many of those are lost.
    public fileprivate(set) var lost = 0
    /// How many successors surely find a node.
    public fileprivate(set) var returning = 0
    /// How many perhaps do.
    public fileprivate(set) var uncertain = 0
    /// Whether the rest waits for its node only, as pods of a DaemonSet do.
    public fileprivate(set) var isDaemon = false
    /// Why others do not.
    public fileprivate(set) var stays: Set<Stay> = []
    /// How long its pods stay on a lost node before they are replaced.
    public fileprivate(set) var patience = 0
    /// How many ready pods it needs to work.
    public let needed: Int
    /// Whether it has no majority, unless members in other workloads vote too.
    public fileprivate(set) var mayLackQuorum = false

    public var left: Int { ready - lost }
    public var isDown: Bool { ready >= needed && left < needed }
    /// Whether it is down until somebody acts; nil if that depends on what the scheduler chooses.
    public var isDownForGood: Bool? {
      if mayLackQuorum { return nil }
      if !isDown || left + returning >= needed { return false }
      return left + returning + uncertain >= needed ? nil : true
    }
  }

  /// Those that lose pods, by their titles.
  public private(set) var workloads: [Workload]

  /// Keeps the successors of some workloads away, as nothing admits them.
  public mutating func refuse(_ isRefused: (Workload) -> Bool) {
    for index in workloads.indices where isRefused(workloads[index]) {
      if workloads[index].returning + workloads[index].uncertain == 0 { continue }
      workloads[index].returning = 0
      workloads[index].uncertain = 0
      workloads[index].stays.insert(.admission)
    }
  }
}

extension Simulation {
  /// What becomes of the workloads when some nodes fail together and stay dark.
  public mutating func impact(of nodes: [Int], clock: FailureClock) -> Impact {
    var found: [String: Impact.Workload] = [:]
    let evicted = Set(state.evicted(of: nodes, in: zoneCounts))
    func change(_ demand: Int, _ body: (inout Impact.Workload) -> Void) {
      let title = state.demands[demand].workload
      var workload =
        found[title]
        ?? Impact.Workload(
          title: title, ready: ready[title] ?? 0, needed: needed(state.demands[demand]))
      body(&workload)
      found[title] = workload
    }
    for node in nodes {
      for index in podsByNode[node] {
        let pod = state.pods[index]
        if pod.isLeaving || !pod.isReady { continue }
        let demand = state.demands[pod.demand]
        let patience = demand.place.patience(usually: clock.patience)
        let half = demand.votes == nil ? wanted(demand.workload) / 2 : 0
        change(pod.demand) { workload in
          workload.lost += 1
          workload.mayLackQuorum = workload.left > 0 && workload.left <= half
          workload.patience = max(workload.patience, patience ?? 0)
          if demand.successor == .withNode {
            workload.isDaemon = true
          } else if let stay = demand.stay(isEvicted: evicted.contains(node), patience) {
            workload.stays.insert(stay)
          }
        }
      }
    }
    func isReplaced(_ pod: PodState, _ demand: Demand, _ node: Int) -> Bool {
      let patience = demand.place.patience(usually: clock.patience)
      return demand.successor != .withNode && pod.isReady
        && demand.stay(isEvicted: evicted.contains(node), patience) == nil
    }
    let recovery = lose(nodes, replacing: isReplaced)
    var hasRoomForAll = false
    if recovery.groups.contains(where: { state.demands[$0.demand].doubt == .lowPriority }),
      let full = fullBoard
    {
      var crowded = self
      crowded.board = full
      // Pods that are not ready get successors too, which are scheduled first.
      let groups = crowded.lose(nodes) { pod, demand, node in
        pod.isReady ? isReplaced(pod, demand, node) : demand.successor == .anywhere
      }.groups
      var most: [Int: Int] = [:]
      for group in recovery.groups { most[group.demand] = group.pending.upperBound }
      hasRoomForAll = groups.allSatisfy {
        $0.reason != .room && $0.pending.upperBound <= most[$0.demand, default: $0.count]
      }
    }
    for group in recovery.groups {
      let preempts =
        group.reason == .room && mayPreempt(state.demands[group.demand], lost: Set(nodes))
      let staying = preempts ? 0 : group.pending.lowerBound
      let placed = group.count - group.pending.upperBound
      let doubt = state.demands[group.demand].doubt
      change(group.demand) { workload in
        if let doubt, placed > 0, doubt != .lowPriority || !hasRoomForAll {
          workload.uncertain += placed
          workload.stays.insert(doubt)
        } else {
          workload.returning += placed
        }
        workload.uncertain += group.pending.upperBound - staying
        if let reason = group.reason { workload.stays.insert(reason) }
      }
    }
    return Impact(workloads: found.values.sorted { $0.title < $1.title })
  }

  /// Whether a node that is left would have room for a pod without its pods of a lower priority.
  func mayPreempt(_ demand: Demand, lost: Set<Int>) -> Bool {
    demand.priority > 0 && state.demands.contains { $0.priority < demand.priority }
      && state.nodes.indices.contains { node in
        let all = podsByNode[node].map { state.demands[state.pods[$0].demand] }
        let kept = all.filter { $0.priority >= demand.priority }
        guard !lost.contains(node), kept.count < all.count else { return false }
        return demand.requests.allSatisfy { name, amount in
          let needed = kept.reduce(amount) { $0 + ($1.requests[name] ?? .zero) }
          return state.nodes[node].allocatable?[name].map { needed <= $0 } ?? true
        }
      }
  }
}

extension Simulation {
  /// Whether the workload of a demand works now, but not without so many of its ready pods.
  public func stops(_ demand: Int, without pods: Int) -> Bool {
    let demand = state.demands[demand]
    let (ready, needed) = (ready[demand.workload] ?? 0, needed(demand))
    return ready >= needed && ready - pods < needed
  }

  /// How many ready pods the workload needs to work.
  private func needed(_ demand: Demand) -> Int {
    if demand.votes == true { return wanted(demand.workload) / 2 + 1 }
    // What belongs to a node, a static pod too, is missed only with the node.
    return demand.successor == .withNode && demand.purpose == .other ? 0 : 1
  }
}

extension Demand {
  /// Why nothing replaces the pod on a lost node, whatever room there is.
  fileprivate func stay(isEvicted: Bool, _ patience: Int?) -> Impact.Stay? {
    if successor == .none { return .isSingle }
    if isPinned { return .pinned }
    if !isEvicted { return .evictionsStop }
    if patience == nil { return .tolerates }
    if successor == .ofSameName { return .ofSameName }
    return hasDisk ? .disk : nil
  }
}

extension Board {
  /// What keeps a pod from the nodes that are left: that without which there would be one.
  func obstacle(_ demand: Int) -> Impact.Stay {
    for node in candidates(demand) where closed[node] == nil && hasRoom(demand, node) {
      guard let stay = refusalBesidesRoom(demand, node)?.stay else { return .room }
      if stay == .spread || stay == .antiAffinity { return stay }
    }
    var others: Set<Impact.Stay> = []
    for node in nodes.indices where closed[node] == nil {
      guard let refusal = refusalBesidesRoom(demand, node) else { return .room }
      others.insert(refusal.stay)
    }
    return [.spread, .antiAffinity, .volume].first(where: others.contains) ?? .selection
  }
}

extension Refusal {
  fileprivate var stay: Impact.Stay {
    switch self {
    case .podTopologySpread: .spread
    // Pods with the same port keep apart as well.
    case .interPodAffinity, .nodePorts: .antiAffinity
    case .volumeBinding, .volumeZone, .volumeRestrictions: .volume
    case .nodeResourcesFit: .room
    case .nodeName, .nodeUnschedulable, .taintToleration, .nodeAffinity: .selection
    }
  }
}
