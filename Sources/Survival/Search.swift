/// Tries every order of evictions and of placements, and every choice of a node.
struct Search {
  /// What is left when nothing moves any more, by the pods' demands.
  struct Ending: Hashable {
    /// Pods that no budget lets go.
    var staying: [Int]
    /// Pods that no node takes.
    var pending: [Int]
  }

  private var board: Board
  private let demands: [Int]
  private let nodes: [Int]
  private let gates: Gates
  /// The node that is drained.
  private let drained: Int?
  private var now: Ending
  /// How many pods of each demand were put on each node.
  private var placed: [UInt8]
  private var seen: Set<[UInt8]> = []
  private var endings: Set<Ending> = []
  private var steps = 0

  /// Every way in which it can end; nil if there are too many ways to try.
  static func endings(
    of pods: [PodCount], on board: Board, gates: Gates = Gates(), drained: Int? = nil
  ) -> Set<Ending>? {
    guard pods.reduce(0, { $0 + $1.count }) <= 12 else { return nil }
    var nodes: [Int] = []
    // Room does not grow, so that a node that is too small now stays so.
    for node in board.nodes.indices where board.closed[node] == nil || drained == nil {
      let isOpen = pods.contains {
        board.standingRefusal($0.demand, node) == nil && board.hasRoom($0.demand, node)
      }
      if isOpen { nodes.append(node) }
      if nodes.count > 8 { return nil }
    }
    var search = Search(pods, board, nodes, gates, drained)
    return search.explore() ? search.endings : nil
  }

  private init(
    _ pods: [PodCount], _ board: Board, _ nodes: [Int], _ gates: Gates, _ drained: Int?
  ) {
    self.board = board
    self.nodes = nodes
    self.gates = gates
    self.drained = drained
    demands = pods.map(\.demand)
    let (counts, none) = (pods.map(\.count), pods.map { _ in 0 })
    now =
      drained == nil
      ? Ending(staying: none, pending: counts) : Ending(staying: counts, pending: none)
    placed = Array(repeating: 0, count: pods.count * nodes.count)
  }

  /// Whether everything was tried.
  private mutating func explore() -> Bool {
    steps += 1
    if steps > 20_000 { return false }
    var isStuck = true
    // What can be placed is placed before the next eviction is tried again.
    for (index, demand) in demands.enumerated()
    where now.pending[index] > 0 && board.demands[demand].successor != .none {
      for (column, node) in nodes.enumerated() where board.refusal(demand, node) == nil {
        isStuck = false
        let cell = index * nodes.count + column
        placed[cell] += 1
        now.pending[index] -= 1
        board.put(demand, on: node)
        let isDone = exploreOnce()
        board.take(demand, from: node)
        now.pending[index] += 1
        placed[cell] -= 1
        if !isDone { return false }
      }
    }
    guard isStuck, let drained else {
      if isStuck { endings.insert(now) }
      return true
    }
    for (index, demand) in demands.enumerated() where now.staying[index] > 0 {
      guard gates.letGo(index, pending: now.pending) else { continue }
      isStuck = false
      now.staying[index] -= 1
      let moves = !board.demands[demand].isPinned
      if moves {
        now.pending[index] += 1
        board.take(demand, from: drained)
      }
      let isDone = exploreOnce()
      if moves {
        board.put(demand, on: drained)
        now.pending[index] -= 1
      }
      now.staying[index] += 1
      if !isDone { return false }
    }
    if isStuck { endings.insert(now) }
    return true
  }

  private mutating func exploreOnce() -> Bool {
    let key = placed + now.staying.map { UInt8(truncatingIfNeeded: $0) }
    return seen.insert(key).inserted ? explore() : true
  }
}

/// Some pods that ask the same.
struct PodCount: Sendable, Hashable {
  let demand: Int
  var count: Int
}
