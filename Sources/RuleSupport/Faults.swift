public import Text

/// The faults of one subject. The first of the most severe ones is reported. Each needs a waiver, and is a
/// detail for baselines.
public struct Faults {
  private var shown: Verdict?
  private var rankOfShown = 0
  private var parts: [Failure.Part] = []
  private var details: [String] = []

  /// By detail and cause, the rank of each failure so far.
  private var ranks: [String: Int] = [:]

  public init() {}

  public var verdict: Verdict? { shown?.covering(parts).listing(details.asDetails) }

  /// A failure needs a place of its own, or `fallback`. Other verdicts count only if nothing fails.
  /// Failures with the same detail and `cause`, such as one missing target, count once. The cause is
  /// never shown.
  public mutating func add(
    _ verdict: Verdict, as detail: String, in container: String? = nil,
    orAt fallback: Location? = nil, cause: String? = nil
  ) {
    var rank = 1
    // In the arguments and variables of a container, `$(NAME)` is no placeholder.
    if case .fails(let failure) = verdict, container != nil || !failure.pointsToUnknown {
      rank = failure.mitigation == nil ? 3 : 2
      var known = 0
      if let cause {
        let key: String = "\(detail) \(cause)"
        known = ranks[key] ?? 0
        if known >= rank { return }
        ranks[key] = rank
      }
      if known == 0 { details.append(detail.withoutCredentialsInURLs) }
      if let place = failure.location ?? fallback {
        parts.append(Failure.Part(at: place, container: container))
      }
    }
    if rank > rankOfShown { (shown, rankOfShown) = (verdict, rank) }
  }

  /// For a part that cannot be assessed.
  public mutating func add(doubt: Verdict) { add(doubt, as: "") }

  /// Baselines only count these faults, so a container can be renamed.
  public mutating func add(
    _ message: String, in container: String, at place: Location, fix: Fix? = nil,
    mitigatedBy reason: String? = nil
  ) {
    let failure = Verdict.fails(message, at: place, fix: fix)
    add(failure.mitigated(by: reason), as: "container", in: container)
  }
}
