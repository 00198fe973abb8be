/// What a rule says of a cluster: how many subjects pass and fail, and what it says of each.
public struct RuleResult: Sendable {
  /// The rule's verdict over all its subjects.
  public enum Status: String, Sendable, CaseIterable {
    case passed, failed
    case notApplicable = "not-applicable"
    case notAssessed = "not-assessed"
  }

  public let rule: Rule
  /// What fails or could not be judged; also what passes, where the inputs hold copies of files.
  /// Empty in a saved report, which has only the numbers.
  public private(set) var judgements: [Judgement] = []
  public internal(set) var passed: Int
  public private(set) var failed: Int
  /// Those of `failed` that are one level less severe than the rule.
  public var mitigated: Int
  public private(set) var unassessed: Int
  /// The inputs that would decide what could not be judged.
  public private(set) var missing: [Need]
  /// Why there is nothing to judge, where that needs saying.
  public let reason: String?
  /// The ids of the checklist items that the rule decides, such as `G-05`.
  public var items: [String]

  public init(
    rule: Rule, passed: Int = 0, failed: Int = 0, mitigated: Int = 0, unassessed: Int = 0,
    missing: [Need] = [], reason: String? = nil, items: [String] = []
  ) {
    self.rule = rule
    self.passed = passed
    self.failed = failed
    self.mitigated = min(mitigated, failed)
    self.unassessed = unassessed
    self.missing = missing
    self.reason = reason
    self.items = items
  }

  public var status: Status {
    if failed > 0 { return .failed }
    if passed > 0 { return .passed }
    return missing.isEmpty ? .notApplicable : .notAssessed
  }

  /// Keeps only these of its judgements, and counts again.
  public mutating func keep(_ kept: [Judgement]) {
    for judgement in judgements { count(judgement, by: -1) }
    for judgement in kept { count(judgement, by: 1) }
    judgements = kept
    if missing.contains(.otherFixes), !kept.contains(where: { $0.verdict.isReportedElsewhere }) {
      missing = missing.filter { $0 != .otherFixes }
    }
  }

  /// Counts the subjects that passed, and the failures that other findings cover, as not assessed
  /// until those findings are fixed.
  public mutating func withholdPass(coveredFailures: Int) {
    unassessed += passed + coveredFailures
    passed = 0
    missing = [.otherFixes] + missing.filter { $0 != .otherFixes }
  }

  mutating func add(_ judgement: Judgement) {
    judgements.append(judgement)
    count(judgement, by: 1)
    if case .notAssessed(let input) = judgement.verdict, !missing.contains(input) {
      missing.append(input)
    }
  }

  /// Adds what the same rule says of the next part of its subjects.
  mutating func add(_ part: RuleResult) {
    judgements += part.judgements
    passed += part.passed
    failed += part.failed
    unassessed += part.unassessed
    missing += part.missing.filter { !missing.contains($0) }
  }

  private mutating func count(_ judgement: Judgement, by step: Int) {
    switch judgement.verdict {
    case .passes: passed += step
    case .fails: failed += step
    case .notAssessed: unassessed += step
    case .notApplicable: break
    }
  }
}

extension Need {
  /// What a rule lacks that leaves its subject to another one.
  public static let otherFixes = other("another run after other findings are fixed")
}
