import Text

/// Takes nodes away from a cluster, and says what becomes of their pods.
public struct Simulation: Sendable {
  public let state: ClusterState
  var board: Board
  /// The board on which pods of a negative priority take room too; nil if none of them matters.
  var fullBoard: Board?
  /// The pods on each node, as indexes of `ClusterState.pods`.
  public internal(set) var podsByNode: [[Int]]
  let table: BudgetTable
  let zoneCounts: ClusterState.ZoneCounts
  /// Whether small cases are searched; otherwise only what is proven is answered.
  let searches: Bool
  /// How many pods of each workload are ready.
  public let ready: [String: Int]

  public init(_ state: ClusterState, searching: Bool = true) {
    self.state = state
    searches = searching
    board = Board(state)
    if state.demands.contains(where: { $0.doubt == .lowPriority }) {
      var full = state
      for (index, demand) in state.demands.enumerated() where demand.priority < 0 {
        full.demands[index].requests = demand.yielded
      }
      fullBoard = Board(full)
    }
    var pods: [[Int]] = Array(repeating: [], count: state.nodes.count)
    for (index, pod) in state.pods.enumerated() {
      if let node = pod.node { pods[node].append(index) }
    }
    podsByNode = pods
    table = BudgetTable(state)
    zoneCounts = state.zoneCounts
    var ready: [String: Int] = [:]
    for pod in state.pods where pod.isReady && !pod.isLeaving && pod.node != nil {
      ready[state.demands[pod.demand].workload, default: 0] += 1
    }
    self.ready = ready
  }

  /// How many pods a workload is to have, as far as that is known.
  public func wanted(_ workload: String) -> Int {
    max(0, state.replicas[workload] ?? 0, ready[workload] ?? 0)
  }

  /// What becomes of the pods of some nodes when these fail together.
  ///
  /// While the Node objects are there, they are still domains for spread constraints, and their pods
  /// are still there for anti-affinity. With `deleting` they are gone. `weighing` also tells whether
  /// there is too little room for all pods together, which takes longer.
  public mutating func lose(
    _ nodes: [Int], deleting: Bool = false, weighing: Bool = false
  ) -> Recovery {
    lose(nodes, deleting: deleting, weighing: weighing) { _, demand, _ in
      demand.successor == .anywhere || demand.successor == .ofSameName
    }
  }

  /// As above, with those pods alone that are replaced.
  mutating func lose(
    _ nodes: [Int], deleting: Bool = false, weighing: Bool = false,
    replacing isReplaced: (PodState, Demand, Int) -> Bool
  ) -> Recovery {
    var lost: [Int: Int] = [:]
    for node in nodes {
      for index in podsByNode[node] where !state.pods[index].isLeaving {
        let demand = state.pods[index].demand
        if isReplaced(state.pods[index], state.demands[demand], node) {
          lost[demand, default: 0] += 1
        }
        board.take(demand, from: node)
        if !deleting { board.put(demand, on: node, isLeaving: true) }
      }
      board.close(node, deleting ? .deleted : .lost)
    }
    let pods = lost.map { PodCount(demand: $0.key, count: $0.value) }
    var recovery = successors(of: pods)
    if weighing, recovery.answer != .always { recovery.lack = board.lack(for: pods) }
    for node in nodes {
      board.open(node)
      for index in podsByNode[node] where !state.pods[index].isLeaving {
        let demand = state.pods[index].demand
        if !deleting { board.take(demand, from: node, isLeaving: true) }
        board.put(demand, on: node)
      }
    }
    return recovery
  }

  private mutating func successors(of pods: [PodCount]) -> Recovery {
    let pods = pods.sorted { $0.demand < $1.demand }
    for pod in pods { board.prepare(pod.demand) }
    let proofs = Proofs(pods, board)
    let bounds = pods.map { proofs.pending($0) }
    let isOpen = bounds.contains { $0.lowerBound < $0.upperBound }
    let endings = searches && isOpen ? Search.endings(of: pods, on: board) : nil
    var recovery = endings.map { Recovery(pods, $0) } ?? Recovery(pods, bounds)
    recovery.explain(on: board)
    return recovery
  }
}

/// What can be said of everything that the scheduler may choose.
public enum Answer: Sendable, Hashable {
  case always, never, depends

  /// Whether nothing stays pending, by how many pods of each kind do.
  init(_ pending: [ClosedRange<Int>]) {
    if pending.allSatisfy({ $0.upperBound == 0 }) {
      self = .always
    } else {
      self = pending.contains { $0.lowerBound > 0 } ? .never : .depends
    }
  }
}

/// What becomes of pods that have lost their nodes.
public struct Recovery: Sendable {
  public struct Group: Sendable {
    /// An index of `ClusterState.demands`.
    public let demand: Int
    public let count: Int
    /// How many of them no node takes.
    public let pending: ClosedRange<Int>
    /// What keeps them from the nodes that are left.
    public fileprivate(set) var reason: Impact.Stay?
  }

  /// Whether all of them find another node.
  public let answer: Answer
  public private(set) var groups: [Group]
  /// What there is surely too little of for all of them together, also where each of them alone would
  /// find room; nil if that was not asked.
  public fileprivate(set) var lack: Lack?

  init(_ pods: [PodCount], _ bounds: [ClosedRange<Int>]) {
    answer = Answer(bounds)
    groups = zip(pods, bounds).map { pod, bounds in
      Group(demand: pod.demand, count: pod.count, pending: bounds)
    }
  }

  /// Finds out what keeps pods from the nodes that are left.
  mutating func explain(on board: Board) {
    for index in groups.indices where groups[index].pending.upperBound > 0 {
      groups[index].reason = board.obstacle(groups[index].demand)
    }
  }

  init(_ pods: [PodCount], _ endings: Set<Search.Ending>) {
    let whole = endings.map { $0.pending.reduce(0, +) }
    answer =
      whole.allSatisfy { $0 == 0 } ? .always : whole.contains(0) ? .depends : .never
    groups = pods.enumerated().map { index, pod in
      let counts = endings.map { $0.pending[index] }
      return Group(
        demand: pod.demand, count: pod.count,
        pending: (counts.min() ?? 0)...(counts.max() ?? pod.count))
    }
  }
}
