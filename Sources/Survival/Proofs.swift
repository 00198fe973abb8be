/// What holds for the successors of lost pods whatever the scheduler chooses.
struct Proofs {
  private let board: Board
  private let pods: [PodCount]
  private let total: Int
  /// How many of the demands each constraint counts.
  private var seenBySpreads: [Int: Int] = [:]
  private var seenByTerms: [Int: Int] = [:]
  /// What all of them request together, by resource.
  private var load: [Int128]

  init(_ pods: [PodCount], _ board: Board) {
    self.board = board
    self.pods = pods
    total = pods.reduce(0) { $0 + $1.count }
    load = Array(repeating: 0, count: board.links.resources.count)
    for pod in pods {
      let link = board.links.demands[pod.demand]
      for need in link.needs { load[need.resource] += need.amount * Int128(pod.count) }
      for tally in link.countedBySpreads { seenBySpreads[tally, default: 0] += 1 }
      for tally in link.countedByTerms { seenByTerms[tally, default: 0] += 1 }
    }
  }

  /// How many pods of the demand stay without a node at least, and at most.
  ///
  /// Lost pods are all gone at once, evicted ones go one by one.
  func pending(_ pod: PodCount, oneByOne: Bool = false) -> ClosedRange<Int> {
    if board.demands[pod.demand].successor == .none { return pod.count...pod.count }
    if oneByOne, board.demands[pod.demand].isPinned { return 0...0 }
    let link = board.links.demands[pod.demand]
    func isJoined(_ tallies: [Int], _ own: [Int], _ seen: [Int: Int]) -> Bool {
      tallies.contains { seen[$0] ?? 0 > (own.contains($0) ? 1 : 0) }
    }
    let sharesSpread = isJoined(link.spread.map(\.tally), link.countedBySpreads, seenBySpreads)
    let seeksOthers = isJoined(link.seeks, link.countedByTerms, seenByTerms)
    let group = SuccessorGroup(pod, board)
    if !sharesSpread, !seeksOthers, !isJoined(link.avoids, link.countedByTerms, seenByTerms),
      group.isSure(others: total - 1, load: load)
    {
      return 0...0
    }
    // Others can only take room away, unless they even out a spread or are company.
    return sharesSpread || seeksOthers
      ? 0...pod.count : pod.count - group.mostPlaced(oneByOne: oneByOne)...pod.count
  }
}
