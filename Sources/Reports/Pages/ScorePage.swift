import Assessment
import Engine

/// The page that explains the calculation of the score.
public enum ScorePage {
  public static func text(_ style: Style) -> String {
    var paper = Paper(style)
    paper.line(paper.ink("score", .bold) + "    version \(Score.version)")
    paper.line()
    paper.paragraph(
      """
      The score begins at 100, and each failed rule takes a share of what is left, by the severity of \
      the rule and by the share of its subjects, such as pods or hosts, that fail. A critical rule \
      counts in full. All subjects together take at most:
      """, indent: 2)
    paper.line()
    for severity in Severity.allCases where severity.loss > 0 {
      let tenths = severity.loss / 1000
      let share = tenths % 10 == 0 ? "\(tenths / 10)" : "\(tenths / 10).\(tenths % 10)"
      paper.line("  \(fitted(severity.rawValue, 10)) \(fitted(share, 4, .right)) %")
    }
    paper.line()
    paper.line("  With an open high finding, the score is at most \(Score.mostWithHigh).")
    paper.line()
    paper.paragraph(
      """
      Rules that fail for the same cause count once. File tidiness does not count. A finding that \
      is less severe than its rule counts by its own severity. 100 means that everything passed.
      """, indent: 2)
    paper.line()
    paper.paragraph(
      """
      Coverage is the percentage of the applicable checks, by weight, that could run. A check \
      without its input lowers the coverage, and does not affect the score. An area in which no check could run has no \
      score (n/a). With a coverage below \(Readiness.leastCoverage) percent, or without what matters \
      for the kind of input, such as the API servers of a cluster, the verdict is INCOMPLETE at best. \
      Below \(Score.leastCoverage) percent, no score is shown, and --min-score fails. Copies of a file \
      count once.
      """, indent: 2)
    paper.line()
    paper.paragraph(
      """
      Fixing a finding never lowers the score. Adding an object that fails all of its checks never \
      raises it. kready audit -v prints the calculation for an audit, rule by rule.
      """, indent: 2)
    return paper.text
  }
}
