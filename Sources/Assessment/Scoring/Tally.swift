public import Engine

/// The contribution of one rule to the score.
public struct Tally: Sendable {
  public let rule: String
  public let severity: Severity
  public var passed: Int
  public var failed: Int
  /// Those of `failed` that are one level less severe.
  var mitigated: Int
  public var unassessed: Int
  /// Whether the rule can have one cause with another.
  let isLinked: Bool

  public init(
    rule: String, severity: Severity, passed: Int, failed: Int, mitigated: Int = 0,
    unassessed: Int = 0
  ) {
    self.rule = rule
    self.severity = severity
    self.passed = passed
    self.failed = failed
    self.mitigated = mitigated
    self.unassessed = unassessed
    isLinked = Causes.linked.contains(rule)
  }

  var judged: Int { passed + failed }

  /// The share of the applicable subjects that were judged, in millionths, rounded down.
  var assessed: Int { judged == 0 ? 0 : part(judged, of: judged + unassessed, million) }

  /// What the rule takes of the score, in millionths, rounded up. A critical finding counts whole.
  public var share: Int {
    if failed == 0 { return 0 }
    let most = severity.loss
    if worst == .critical { return most }
    let lesser = part(mitigated, of: judged, severity.lower.loss)
    return min(worst.loss, part(failed - mitigated, of: judged, most) + lesser + 1)
  }

  /// The severity of the worst finding.
  var worst: Severity { failed > mitigated ? severity : severity.lower }

  /// The tally of the same rule after its findings are fixed.
  var fixed: Tally {
    var tally = self
    tally.passed += failed
    (tally.failed, tally.mitigated) = (0, 0)
    return tally
  }
}

extension Severity {
  /// What a rule of which all subjects fail takes of the score, in millionths.
  public var loss: Int {
    switch self {
    case .critical: 500_000
    case .high: 110_000
    case .medium: 20_000
    case .low: 3_000
    case .info: 0
    }
  }
}

/// Shares are integers in millionths, so that sums are exact and equal on all machines.
let million = 1_000_000

private func part(_ part: Int, of whole: Int, _ unit: Int) -> Int {
  let (product, overflow) = part.multipliedReportingOverflow(by: unit)
  return overflow ? part / (whole / unit) : product / whole
}
