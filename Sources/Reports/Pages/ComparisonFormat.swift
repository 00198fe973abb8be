public import Assessment
import Engine
import Text

/// How `kready diff` writes what changed.
public enum ComparisonFormat: String, CaseIterable, Sendable {
  case text, json, markdown

  public func text(_ comparison: Comparison, _ style: Style = Style()) -> String {
    switch self {
    case .text:
      var paper = Paper(style)
      paper.comparison(comparison)
      return paper.text
    case .json:
      var json = JSONWriter()
      Shape.comparison.write(comparison, to: &json)
      return json.text + "\n"
    case .markdown:
      var page = MarkdownWriter()
      page.comparison(comparison, style)
      return page.text
    }
  }
}

extension Comparison {
  /// `NOT READY, score 47 → 63`
  fileprivate var verdicts: String {
    let verdict =
      old.readiness == new.readiness
      ? new.readiness.rawValue : "\(old.readiness.rawValue) → \(new.readiness.rawValue)"
    func score(_ audit: Audit) -> String { audit.shownScore.map(String.init) ?? "none" }
    let scores = score(old) == score(new) ? score(new) : "\(score(old)) → \(score(new))"
    let text = "\(verdict), score \(scores)"
    if old.others.isEmpty, new.others.isEmpty { return text }
    // Each audit leads with its worst cluster, which need not be the same.
    let before: String = old.context.environment ?? "unnamed"
    let after: String = new.context.environment ?? "unnamed"
    let names: String = before == after ? after : "\(before) → \(after)"
    return "\(text) for cluster \(visible(names))"
  }

  /// Why the gate fails here, although `kready audit` may pass.
  fileprivate var noteOnClusters: String? {
    if failingOthers.isEmpty { return nil }
    return """
      The gate fails for \(failingOthers.joined(separator: ", ")). kready diff counts new findings \
      in all clusters. In kready audit, only production decides the exit code. To compare one \
      cluster of two folders, add --cluster NAME.
      """
  }

  fileprivate var counts: String {
    "\(appeared.count) new, \(fixed.count) fixed, \(same) the same, \(incomparable.count) not comparable"
      + (newlyWaived > 0 ? ", \(newlyWaived) newly waived" : "")
  }
}

extension Finding {
  fileprivate var line: String {
    subject == location.path.shownPath ? "\(subject): \(message)" : "\(subject) \(message)"
  }
}

extension Paper {
  fileprivate mutating func comparison(_ comparison: Comparison) {
    line("\(comparison.old.context.now.date) → \(comparison.new.context.now.date)")
    line(ink(comparison.verdicts, .bold))
    line()
    let (old, new) = (comparison.old.context.root, comparison.new.context.root)
    group("NEW", comparison.appeared, new, .red)
    group("FIXED", comparison.fixed, old, .green)
    if !comparison.incomparable.isEmpty {
      line(ink(" NOT COMPARABLE (\(comparison.incomparable.count))", .bold))
      line("   one audit lacks their inputs or rules, or has a worse finding in their place")
      for each in style.showsAll ? comparison.incomparable[...] : comparison.incomparable.prefix(10)
      {
        finding(
          each.finding, each.isOld ? old : new,
          note: each.isOld ? "only in the old one" : "only in the new one")
      }
      if !style.showsAll, comparison.incomparable.count > 10 { line("   … (--all)") }
      line()
    }
    if let note = comparison.noteOnClusters {
      paragraph(visible(note), indent: 1)
      line()
    }
    for note in comparison.new.omissions { paragraph(note, indent: 0) }
    let gate = comparison.gateFailures
    let end = gate.isEmpty ? "exit 0" : "failed gate: \(gate.joined(separator: ", ")) · exit 1"
    line("\(comparison.counts) · \(end)")
  }

  private mutating func group(
    _ title: String, _ findings: [Finding], _ root: String?, _ ink: Ink
  ) {
    if findings.isEmpty { return }
    line(" " + self.ink("\(title) (\(findings.count))", ink))
    for each in style.showsAll ? findings[...] : findings.prefix(20) { finding(each, root) }
    if !style.showsAll, findings.count > 20 { line("   and \(findings.count - 20) more (--all)") }
    line()
  }

  private mutating func finding(_ finding: Finding, _ root: String?, note: String = "") {
    let severity = fitted(finding.severity.rawValue, 8)
    paragraph(
      visible(finding.line) + (note.isEmpty ? "" : ", \(note)"), indent: 12,
      lead: "   " + ink(severity, finding.severity.ink) + " ")
    line(
      blanks(12) + ink(visible(finding.location.description(below: root)), .cyan) + "  "
        + ink("[\(finding.rule.id)]", .faint))
  }
}

extension MarkdownWriter {
  fileprivate mutating func comparison(_ comparison: Comparison, _ style: Style) {
    heading(2, "\(Product.name): \(plain(comparison.verdicts))")
    paragraph("\(comparison.counts).")
    for gate in comparison.gateFailures { paragraph("Failed gate: `\(gate)`.") }
    if let note = comparison.noteOnClusters { paragraph(plain(note)) }
    for note in comparison.new.omissions { paragraph(plain(note)) }
    for (title, findings, audit) in [
      ("New", comparison.appeared, comparison.new), ("Fixed", comparison.fixed, comparison.old),
    ] where !findings.isEmpty {
      heading(3, title)
      let shown = style.showsAll ? findings[...] : findings.prefix(20)
      table(
        ["Severity", "Finding", "Where"],
        shown.map {
          [
            $0.severity.rawValue, plain($0.line),
            plain($0.location.description(below: audit.context.root)),
          ]
        })
      if findings.count > shown.count {
        paragraph("And \(findings.count - shown.count) more (`--all`).")
      }
    }
  }
}

extension Shape<Comparison> {
  fileprivate static let comparison = Shape(
    nil, nil,
    [
      .constant("apiVersion", Product.reportVersion),
      .constant("kind", "Comparison"),
      .object("old", .side) { $0.old },
      .object("new", .side) { $0.new },
      .texts("failed") { $0.gateFailures },
      .number("same") { $0.same },
      .number("newlyWaived") { $0.newlyWaived },
      .objects("appeared", .finding) { $0.appeared.map { PlacedFinding($0) } },
      .objects("fixed", .finding) { $0.fixed.map { PlacedFinding($0) } },
      .objects("onlyOld", .finding) {
        $0.incomparable.filter(\.isOld).map { PlacedFinding($0.finding) }
      },
      .objects("onlyNew", .finding) {
        $0.incomparable.filter { !$0.isOld }.map { PlacedFinding($0.finding) }
      },
    ])
}

extension Shape<Audit> {
  fileprivate static let side = Shape(
    nil, nil,
    [
      .text("time") { $0.context.now.description },
      .optionalText("cluster") { $0.context.environment },
      .choice("verdict") { $0.readiness },
      .optionalNumber("score") { $0.shownScore },
      .object("counts", .counts) { $0.counts },
    ])
}

extension PlacedFinding {
  fileprivate init(_ finding: Finding) { self.init(finding: finding, cluster: nil) }
}
