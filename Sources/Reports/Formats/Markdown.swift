import Assessment
import Engine
import Inventory
import Text

extension Format {
  /// With a checklist the page that is signed, otherwise the problems for a pull request.
  public static let markdown = Format(
    name: "markdown", summary: "comment for a pull request; with a checklist, a page to sign"
  ) { audit, style, out in
    var page = MarkdownWriter()
    if style.showsChecklists {
      page.signOff(audit)
    } else {
      page.comment(audit, style)
    }
    out += page.text
  }
}

extension MarkdownWriter {
  /// The verdict and the problems that block go-live, or the next ones if none does.
  mutating func comment(_ audit: Audit, _ style: Style) {
    heading(2, "\(Product.name): \(audit.readiness.rawValue)")
    let blocking = audit.blockingProblems.filter { $0.severity >= style.minSeverity }
    var words: [String] = []
    if let score = audit.shownScore { words.append("Score \(score) of 100") }
    let count = audit.blockingProblems.count
    if count > 0 {
      words.append("\(counted(count, "problem")) \(count == 1 ? "blocks" : "block") go-live")
    } else if let gate = audit.gateFailures.first {
      words.append("\(words.isEmpty ? "Failed" : "failed") gate \(gate)")
    } else if audit.shownScore != nil {
      words.append("no \(audit.fixed == nil ? "" : "new ")problem blocks go-live")
    }
    if audit.showsCoverage { words.append("\(audit.shares.checked) % of the checks could run") }
    if audit.readiness == .incomplete {
      for headline in audit.headlines { paragraph(plain(headline.text)) }
    }
    if !words.isEmpty { paragraph(words.joined(separator: ", ") + ".") }
    if let caveat = audit.caveat { paragraph(plain(caveat)) }
    clusters(audit)
    if let note = audit.noteOnExitCode { paragraph(plain(note)) }
    for text in audit.problemsOfOthers(below: style.root) { paragraph(plain(text)) }
    let problems = audit.problems.filter { $0.severity >= style.minSeverity }
    let open = blocking.isEmpty ? problems.filter { $0.severity == .medium } : blocking
    let shown = style.showsAll ? problems[...] : open.prefix(20)
    if let grouping = style.grouping {
      for group in grouping.groups(shown.flatMap(\.findings)) {
        heading(3, "\(plain(group.name)): \(group.findings.severities)")
        table(Problem.list(group.findings), style)
      }
    } else {
      table(shown, style)
    }
    let rest = problems.count - shown.count
    notJudged(audit)
    if let excluded = audit.context.inputs.exclusion(quote: "`") { paragraph(excluded + ".") }
    let (known, waived) = (audit.count(.baseline), audit.count(.waived))
    if known + waived > 0 {
      paragraph("Not counted: \(known) known since the baseline, \(waived) waived.")
    }
    if rest > 0 { paragraph("\(counted(rest, "more problem")) of lower priority (`--all`).") }
    let hidden = audit.problems.count - problems.count
    if hidden > 0 { paragraph("\(counted(hidden, "problem")) hidden by `--min-severity`.") }
    rules(audit.choice, most: 5)
  }

  mutating func notJudged(_ audit: Audit) {
    if let absent = audit.context.inputs.deployment.absent {
      paragraph("Not judged: \(plain(absent)).")
    }
  }

  mutating func rules(_ choice: RuleChoice, most: Int) {
    let notes = choice.notes(most: most)
    if !notes.isEmpty { paragraph("Rules: \(plain(notes.joined(separator: "; "))).") }
  }

  private mutating func table(_ problems: some Sequence<Problem>, _ style: Style) {
    table(
      ["Severity", "Problem", "Where", "Fix"],
      problems.map { problem in
        let place = problem.place(below: style.root)
        let example = problem.example(below: style.root).map { ". " + $0 } ?? ""
        return [
          problem.severity.rawValue, plain(problem.sentence(below: style.root) + example),
          plain(place.first + place.more),
          plain(
            problem.fixes(below: style.root).map(\.whole).joined(
              separator: " ")),
        ]
      })
  }

  /// The verdicts on the other clusters of the inputs.
  mutating func clusters(_ audit: Audit) {
    guard !audit.others.isEmpty else { return }
    let others = audit.others.map { other in
      let score = other.shownScore.map { ", score \($0)" } ?? ""
      return "\(plain(other.context.environment ?? "other")): \(other.readiness.rawValue)\(score)"
    }
    let name = audit.context.environmentInWords.map { "This is about \(plain($0)). " } ?? ""
    paragraph("\(name)Also audited: \(others.joined(separator: "; ")).")
  }
}
