public import Engine
import Text

/// A failed rule to fix next, and how this changes the score.
public struct NextStep: Sendable {
  public let rule: Rule
  /// The number of findings that the step resolves.
  public let findings: Int
  /// The points that this step alone adds to the score, before its maximum.
  public let gain: Int
  /// The score after this step and all steps before it.
  public let scoreAfter: Int

  public init(rule: Rule, findings: Int, gain: Int, scoreAfter: Int) {
    self.rule = rule
    self.findings = findings
    self.gain = gain
    self.scoreAfter = scoreAfter
  }

  /// The failed rules, sorted by severity, then by gain.
  static func steps(_ outcomes: [RuleOutcome]) -> [NextStep] {
    let outcomes = outcomes.filter { $0.failed > 0 && $0.rule.severity.weight > 0 }
    var tallies = outcomes.map(\.tally)
    let before = Score(tallies).uncapped ?? 0
    var open: [(index: Int, gain: Int)] = []
    for index in tallies.indices {
      let tally = tallies[index]
      tallies[index] = tally.fixed
      open.append((index, (Score(tallies).uncapped ?? 0) - before))
      tallies[index] = tally
    }
    open.sort { a, b in
      let (first, second) = (outcomes[a.index].worst, outcomes[b.index].worst)
      if first.severity != second.severity { return first.severity > second.severity }
      return (-a.gain, a.index) < (-b.gain, b.index)
    }
    return open.map { index, gain in
      tallies[index] = tallies[index].fixed
      return NextStep(
        rule: outcomes[index].worst, findings: outcomes[index].failed, gain: gain,
        scoreAfter: Score(tallies).value ?? 0)
    }
  }
}
