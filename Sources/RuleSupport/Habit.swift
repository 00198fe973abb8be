import Inventory
public import Text

/// All workloads or containers of the input as one subject, for advice on which opinions differ: said
/// once, it informs; said for each of them, it hides what matters.
public struct Habit: Subject {
  public let title: String
  public let location: Location
  private let example: String
  private let lacking: Int
  /// Some of the others that lack it.
  private let others: [Location]

  /// The failure names the first that lacks it, and shows others.
  public func verdict(_ words: String) -> Verdict {
    if lacking == 0 { return .passes }
    return .fails(
      "\(words) (example: \(example))",
      related: others.map { Related("another of \(lacking)", at: $0) })
  }

  private static let mostOthers = 3

  /// None when there is nothing to judge.
  public static func of<S: Subject>(
    _ subjects: [S], _ title: String, at place: (S) -> Location = { $0.location },
    lacking isLacking: (S) -> Bool
  ) -> [Habit] {
    let judged = subjects.filter { !$0.isPartial }
    guard let first = judged.first else { return [] }
    let lacking = judged.filter(isLacking)
    let example = lacking.first ?? first
    return [
      Habit(
        title: title, location: place(example), example: example.title, lacking: lacking.count,
        others: lacking.dropFirst().prefix(mostOthers).map(place))
    ]
  }
}
