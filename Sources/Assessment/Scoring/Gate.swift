public import Engine

/// The conditions for an audit to pass.
public struct Gate: Sendable {
  /// Findings of this severity or higher fail the audit; with nil, findings never fail it.
  public var failOn: Severity? = .high
  /// The minimum score. An audit without a score does not reach it.
  public var minScore: Int?
  /// The minimum coverage in percent.
  public var minCoverage = 0

  public init() {}

  /// The conditions that the audit does not meet, as command-line flags.
  func failures(score: Int?, coverage: Int, counts: [Severity: Int]) -> [String] {
    var failed: [String] = []
    if let failOn, counts.contains(where: { $0.key >= failOn && $0.value > 0 }) {
      failed.append("--fail-on \(failOn.rawValue)")
    }
    if let minScore, score ?? 0 < minScore {
      failed.append("--min-score \(minScore)")
    }
    if coverage < minCoverage { failed.append("--min-coverage \(minCoverage)") }
    return failed
  }
}

/// The verdict: whether the cluster is ready for production.
public enum Readiness: String, Sendable, CaseIterable {
  case ready = "READY"
  case readyWithRisks = "READY WITH RISKS"
  case notReady = "NOT READY"
  /// Nothing severe is open, but the inputs show too little to say more.
  case incomplete = "INCOMPLETE"
  /// Nothing in the inputs could be judged.
  case notAudited = "NOT AUDITED"

  /// With a lower coverage in percent, the inputs show too little.
  public static let leastCoverage = 50

  /// `accepted` are those of `counts` that are waived: risks that somebody takes.
  init(
    score: Score, failures: [String], counts: [Severity: Int], accepted: [Severity: Int],
    isPartial: Bool
  ) {
    func open(_ severity: Severity) -> Bool {
      counts[severity, default: 0] > accepted[severity, default: 0]
    }
    if score.uncapped == nil {
      self = .notAudited
    } else if open(.critical) || open(.high)
      || failures.contains(where: { !$0.hasPrefix("--min-coverage") })
    {
      self = .notReady
    } else if isPartial || !failures.isEmpty || score.coverage < Self.leastCoverage {
      self = .incomplete
    } else {
      let hasRisks = accepted.contains { $0.key >= .medium && $0.value > 0 }
      self = open(.medium) || hasRisks ? .readyWithRisks : .ready
    }
  }
}
