import Text

extension Simulation {
  /// Drains nodes one after the other, as upgrades do, and brings each back empty before the next.
  ///
  /// Pods go where most processors are free: one of the choices that the scheduler has. A node whose drain
  /// never ends keeps its pods.
  public mutating func roll(over nodes: [Int]) -> [(node: Int, drain: Drain)] {
    nodes.map { node in
      let drain = drain(node)
      if drain.answer != .never { empty(node) }
      return (node, drain)
    }
  }

  /// Moves the pods of a node to others; those that fit nowhere come back when it does.
  private mutating func empty(_ node: Int) {
    let moving = podsByNode[node].filter { index in
      let demand = state.demands[state.pods[index].demand]
      return !state.pods[index].isLeaving && demand.successor != .withNode && !demand.isPinned
    }.sorted { a, b in
      let (first, second) = (state.pods[a].demand, state.pods[b].demand)
      let (high, low) = (state.demands[first].priority, state.demands[second].priority)
      return high == low ? (first, a) < (second, b) : high > low
    }
    if moving.isEmpty { return }
    let leaving = Set(moving)
    podsByNode[node].removeAll(where: leaving.contains)
    board.close(node, .cordoned)
    for index in moving { board.take(state.pods[index].demand, from: node) }
    board.forgetRoom()
    var pending: [Int] = []
    for index in moving where state.demands[state.pods[index].demand].successor != .none {
      let demand = state.pods[index].demand
      board.prepare(demand)
      if let place = board.roomiest(for: demand, from: node) {
        put(index, on: place)
      } else {
        pending.append(index)
      }
    }
    board.open(node)
    board.forgetRoom()
    for index in pending {
      put(index, on: board.roomiest(for: state.pods[index].demand, from: node) ?? node)
    }
  }

  private mutating func put(_ pod: Int, on node: Int) {
    board.put(state.pods[pod].demand, on: node)
    podsByNode[node].append(pod)
  }
}

extension Board {
  /// Of the first nodes that take one more pod, that with the most free CPU, or else the most places.
  ///
  /// In large clusters the scheduler looks at no more either (`numFeasibleNodesToFind`), and begins each
  /// time at another node.
  fileprivate func roomiest(for demand: Int, from start: Int) -> Int? {
    let cpu = links.resources.firstIndex(of: "cpu")
    let candidates = candidates(demand)
    let turn = candidates.firstIndex { $0 >= start } ?? 0
    var best: (node: Int, free: Int128, slots: Int)?
    var found = 0
    for node in candidates[turn...] + candidates[..<turn] where refusal(demand, node) == nil {
      let free = cpu.map { self.free[node * links.resources.count + $0] } ?? 0
      found += 1
      if best.map({ ($0.free, $0.slots) < (free, slots[node]) }) ?? true {
        best = (node, free, slots[node])
      }
      if found == 100 { break }
    }
    return best?.node
  }
}
