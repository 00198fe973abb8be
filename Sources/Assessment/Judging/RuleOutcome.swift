public import Engine

/// The outcome of one rule: how many subjects passed and failed. Copies are counted once.
public final class RuleOutcome: Sendable {
  public let rule: Rule
  public let passed: Int
  public let failed: Int
  /// Those of `failed` that are one level less severe than the rule.
  public let mitigated: Int
  public let unassessed: Int
  /// The missing inputs that would decide the remaining subjects.
  public let missing: [Need]
  /// Why the rule is not applicable, if this is not obvious.
  public let reason: String?
  /// The ids of the checklist items that the rule decides, such as `G-05`.
  public let items: [String]
  public let status: RuleResult.Status
  /// The counts that the score is computed from. How tidy files are does not weigh.
  public let tally: Tally

  public init(
    rule: Rule, passed: Int, failed: Int, mitigated: Int = 0, unassessed: Int = 0,
    missing: [Need] = [],
    reason: String? = nil, items: [String] = []
  ) {
    self.rule = rule
    self.passed = passed
    self.failed = failed
    self.mitigated = min(mitigated, failed)
    self.unassessed = unassessed
    self.missing = missing
    self.reason = reason
    self.items = items
    status = RuleResult.Status(passed: passed, failed: failed, missing: missing)
    tally = Tally(
      rule: rule.id,
      severity: rule.area == "input" && rule.severity < .high ? .info : rule.severity,
      passed: passed, failed: failed, mitigated: self.mitigated,
      unassessed: status == .notAssessed ? max(1, unassessed) : unassessed)
  }

  /// The rule with the severity of its worst finding.
  var worst: Rule { failed > 0 && mitigated == failed ? rule.mitigated : rule }

  /// Whether only the hosts and nodes of a cluster could decide it, which an application has not.
  var isOfHosts: Bool { status == .notAssessed && missing.first?.isOfHosts == true }
}
