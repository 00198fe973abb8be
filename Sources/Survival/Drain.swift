import Text

/// What becomes of a node's pods when it is drained.
public struct Drain: Sendable {
  /// Whether all pods that have to leave do.
  public var answer: Answer
  /// What becomes of the pods that left.
  public let recovery: Recovery
  /// The demands whose pods some budget holds for ever, with the budgets that cover them.
  public let held: [(demand: Int, budgets: [Int])]
}

extension Simulation {
  /// Whether a disruption budget covers the pods of a demand.
  public func hasBudget(_ demand: Int) -> Bool { !table.budgets[demand].isEmpty }

  /// Cordons a node and evicts its pods as `kubectl drain --ignore-daemonsets --force` does.
  public mutating func drain(_ node: Int) -> Drain {
    var first = drain(node, lifting: [])
    if isInDoubt(first, node) { first.answer = .depends }
    guard state.waitsForOperator(first) else { return first }
    // It may be stuck even after the operators have moved their pods.
    let second = drain(node, lifting: first.held.flatMap(\.budgets))
    return second.answer == .never ? second : first
  }

  /// Whether doubts or preemption, which the board does not know, may turn the answer.
  private func isInDoubt(_ drain: Drain, _ node: Int) -> Bool {
    let guarded = drain.recovery.groups.filter { hasBudget($0.demand) }
    if drain.answer == .always {
      var evictions: [Int: Int] = [:]
      var doubted: [Int] = []
      for group in guarded {
        let demand = state.demands[group.demand]
        if demand.breaksQuota { return true }
        for budget in table.budgets[group.demand] {
          evictions[budget, default: 0] += group.count
          if demand.doubt != nil { doubted.append(budget) }
        }
      }
      // Evictions beyond those that a budget allows at once wait for successors.
      return doubted.contains { evictions[$0, default: 0] > max(1, table.allowed[$0]) }
    }
    let waiting = guarded.filter { $0.pending.upperBound > 0 }
    return drain.held.isEmpty && !waiting.isEmpty
      && waiting.allSatisfy {
        $0.reason == .room && mayPreempt(state.demands[$0.demand], lost: [node])
      }
  }

  /// The same where the budgets in `lifted` let all pods go.
  private mutating func drain(_ node: Int, lifting lifted: [Int]) -> Drain {
    var counts: [Int: Int] = [:]
    var allowed: [Int: Int] = [:]
    // kubernetes `eviction.go`, `canIgnorePDB`: no budget holds a pod in the phase Pending.
    var started: Set<Int> = []
    for index in podsByNode[node] {
      let pod = state.pods[index]
      if pod.isLeaving || state.demands[pod.demand].successor == .withNode { continue }
      counts[pod.demand, default: 0] += 1
      if !pod.isStarting { started.insert(pod.demand) }
      for budget in table.budgets[pod.demand] {
        // A pod that goes freely takes nothing from the budget, and its successor adds to it.
        let isFree = !pod.isReady && table.freesUnready[budget]
        allowed[budget, default: table.allowed[budget]] += isFree ? 1 : 0
      }
    }
    for budget in lifted { allowed[budget] = podsByNode[node].count }
    let pods = counts.map { PodCount(demand: $0.key, count: $0.value) }
      .sorted { $0.demand < $1.demand }
    board.close(node, .cordoned)
    defer { board.open(node) }
    for pod in pods { board.prepare(pod.demand) }
    let asked: [[Int]] = pods.map { started.contains($0.demand) ? table.budgets[$0.demand] : [] }
    let gates = Gates(budgets: asked, allowed: allowed)
    let held = pods.indices.filter { index in
      let own = gates.budgets[index]
      return own.count > 1 || own.contains { gates.allowed[$0] ?? 0 <= 0 }
    }.map { (pods[$0].demand, gates.budgets[$0]) }
    if searches,
      let endings = Search.endings(of: pods, on: board, gates: gates, drained: node)
    {
      let done = endings.map { $0.staying.allSatisfy { $0 == 0 } }
      return Drain(
        answer: done.allSatisfy { $0 } ? .always : done.contains(true) ? .depends : .never,
        recovery: explained(Recovery(pods, endings), from: node), held: held)
    }
    return proven(pods, gates, held, from: node)
  }

  /// What can be said of many pods.
  private mutating func proven(
    _ pods: [PodCount], _ gates: Gates, _ held: [(demand: Int, budgets: [Int])], from node: Int
  ) -> Drain {
    for pod in pods { for _ in 0..<pod.count { board.take(pod.demand, from: node) } }
    let proofs = Proofs(pods, board)
    let bounds = pods.map { proofs.pending($0, oneByOne: true) }
    for pod in pods { for _ in 0..<pod.count { board.put(pod.demand, on: node) } }
    var answer = Answer.always
    for budget in gates.allowed {
      let covered = pods.indices.filter { gates.budgets[$0] == [budget.key] }
      let all = covered.reduce(0) { $0 + pods[$1].count }
      let fewest = covered.reduce(0) { $0 + bounds[$1].lowerBound }
      let most = covered.reduce(0) { $0 + bounds[$1].upperBound }
      // The last eviction needs one of the allowed disruptions for itself.
      if all <= budget.value || most < budget.value { continue }
      if fewest > budget.value {
        answer = .never
      } else if answer == .always {
        answer = .depends
      }
    }
    if !held.isEmpty { answer = .never }
    return Drain(
      answer: answer, recovery: explained(Recovery(pods, bounds), from: node), held: held)
  }

  /// The recovery with what keeps pods from other nodes once they have left theirs.
  private mutating func explained(_ recovery: Recovery, from node: Int) -> Recovery {
    if recovery.groups.allSatisfy({ $0.pending.upperBound == 0 }) { return recovery }
    var recovery = recovery
    for group in recovery.groups {
      for _ in 0..<group.count { board.take(group.demand, from: node) }
    }
    recovery.explain(on: board)
    for group in recovery.groups { for _ in 0..<group.count { board.put(group.demand, on: node) } }
    return recovery
  }
}
