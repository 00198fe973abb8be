import Text

/// The failures of independent checks of one subject. The finding shows one and lists all, so that
/// accepting it does not accept those that are added later.
struct FaultList {
  private var shown: Failure?
  private var details: [String] = []
  private var places: [Location] = []

  init() {}

  /// Adds the verdict, if it is the first failure with this detail.
  mutating func add(_ detail: String, _ verdict: Verdict) {
    guard case .fails(let failure) = verdict, !details.contains(detail) else { return }
    details.append(detail)
    if let place = failure.location { places.append(place) }
    if shown == nil || (shown?.mitigation != nil && failure.mitigation == nil) { shown = failure }
  }

  /// The first of the most severe failures, or `other` if there is none.
  func verdict(or other: Verdict) -> Verdict {
    guard let shown else { return other }
    return Verdict.fails(shown).listing(details).covering(places: places)
  }
}
