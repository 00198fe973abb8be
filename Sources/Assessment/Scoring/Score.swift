public import Engine
import Inventory
import Text
import YAML

/// The score of a cluster from 0 to 100, and the coverage of the audit.
///
/// The score begins at 100, and each failed rule takes a share of what is left, by its severity and
/// by the share of its subjects that fail. What could not be judged does not affect the score; it
/// lowers the coverage instead. All numbers are rounded down, so that 100 means that everything
/// passed.
public struct Score: Sendable {
  /// Increases when the same cluster would get a different score.
  public static let version = 3
  /// The maximum score of a cluster with an open finding of high severity.
  public static let mostWithHigh = 89
  /// The percentage of the checks that must run for a score to be shown.
  public static let leastCoverage = 20

  /// The score before the maximum; nil if nothing was judged.
  public let uncapped: Int?
  /// The severity of the finding that limits the score; nil if the score is not limited.
  public let cappedBy: Severity?
  /// The total weight of the judged rules.
  public let weight: Int
  /// The percentage of the applicable weight that was judged.
  public let coverage: Int

  /// The score as reported; nil if nothing was judged.
  public var value: Int? { uncapped.map { cappedBy == nil ? $0 : min($0, Self.mostWithHigh) } }

  /// nil where too few checks ran for the score to mean anything.
  func value(beside verdict: Readiness) -> Int? {
    verdict == .incomplete || coverage < Self.leastCoverage ? nil : value
  }

  /// A score that was computed before.
  init(uncapped: Int?, cappedBy: Severity?, weight: Int, coverage: Int) {
    self.uncapped = uncapped
    self.cappedBy = cappedBy
    self.weight = weight
    self.coverage = coverage
  }

  public init(_ results: [RuleResult]) {
    var judged = 0
    var assessed = 0
    var applicable = 0
    var losses: [Loss] = []
    for result in results where result.status != .notApplicable {
      let weight = result.weighed.weight
      if result.failed > 0, weight > 0 { losses.append(Self.loss(by: result)) }
      if result.judged > 0 { judged += weight }
      applicable += weight
      assessed += weight * result.assessed
    }
    weight = judged
    coverage = applicable == 0 ? 0 : assessed * 100 / (applicable * million)
    let uncapped = judged == 0 ? nil : Self.left(after: losses)
    self.uncapped = uncapped
    let isLimited = uncapped ?? 0 > Self.mostWithHigh && results.contains(where: \.limitsScore)
    cappedBy = isLimited ? .high : nil
  }

  /// The share of a failed rule in millionths, with its id if it can have one cause with another.
  typealias Loss = (share: Int, linked: String?)

  static func loss(by result: RuleResult) -> Loss {
    (result.share, Causes.linked.contains(result.rule.id) ? result.rule.id : nil)
  }

  /// What is left of 100. Rules that one of them explains count once, as the heaviest of them.
  static func left(after failed: [Loss]) -> Int {
    var (rules, alone) = (Set<String>(), [Int]())
    for (share, linked) in failed {
      if let linked { rules.insert(linked) } else { alone.append(share) }
    }
    var losses: [String: Int] = [:]
    for case (let share, let rule?) in failed {
      let root = Causes.root(of: rule, among: rules)
      losses[root] = max(losses[root] ?? 0, share)
    }
    // In one order, so that rounding is the same everywhere and a smaller loss never costs more.
    var left = million * million
    for loss in (alone + losses.values).sorted(by: >) { left = left * (million - loss) / million }
    return left / (million * million / 100)
  }
}

/// The score of one area; an open finding does not limit it.
public struct AreaScore: Sendable {
  public let id: String
  public let title: String
  /// nil if nothing in the area was judged.
  public let score: Int?
  public let coverage: Int
  /// The numbers of rules that passed, failed, could not be judged, and had nothing to judge.
  public let passed: Int
  public let failed: Int
  public let notAssessed: Int
  public let notApplicable: Int
  /// The most severe failed rule.
  public let worst: Rule?
  /// The number of findings of each severity.
  public let counts: [Severity: Int]

  public init(id: String, title: String, outcomes: [RuleResult]) {
    let score = Score(outcomes)
    self.id = id
    self.title = title
    self.score = score.uncapped
    coverage = score.coverage
    let statuses = outcomes.indices.map { outcomes[$0].status }
    passed = statuses.count { $0 == .passed }
    failed = statuses.count { $0 == .failed }
    notAssessed = statuses.count { $0 == .notAssessed }
    notApplicable = statuses.count { $0 == .notApplicable }
    var worst: Rule?
    var counts: [Severity: Int] = [:]
    for outcome in outcomes where outcome.failed > 0 {
      counts[outcome.rule.severity, default: 0] += outcome.failed - outcome.mitigated
      if outcome.mitigated > 0 {
        counts[outcome.rule.severity.lower, default: 0] += outcome.mitigated
      }
      if worst.map({ outcome.worst.severity > $0.severity }) ?? true { worst = outcome.worst }
    }
    self.worst = worst
    self.counts = counts
  }

  /// The score as a report has it; `worst` is not there.
  init(saved node: Node, worst: Rule?) {
    func count(_ key: String) -> Int { node[key].amount() ?? 0 }
    id = node["id"]?.text ?? ""
    title = node["title"]?.text ?? ""
    score = node["score"].amount(upTo: 100)
    coverage = node["coverage"].amount(upTo: 100) ?? 0
    passed = count("passed")
    failed = count("failed")
    notAssessed = count("notAssessed")
    notApplicable = count("notApplicable")
    counts = [Severity: Int](saved: node["counts"])
    self.worst = worst
  }
}
