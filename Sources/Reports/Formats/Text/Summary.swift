import Assessment
import Engine
import Inventory
import Text

extension Paper {
  /// The first screen: the verdict, what blocks go-live, and a line for everything else.
  mutating func summary(_ audit: Audit) {
    title(audit)
    verdict(audit)
    clusters(audit)
    let shown = audit.firstProblems
    let fitting = shown.prefix(style.mostProblems ?? shown.count)
    for (index, problem) in fitting.enumerated() { self.problem(problem, number: index + 1, audit) }
    if fitting.count < shown.count {
      line("    and \(counted(shown.count - fitting.count, "more problem")) (--all)")
    }
    if !fitting.isEmpty { line() }
    rest(audit, isShown: audit.blockingProblems.isEmpty ? fitting.count : 0)
    line()
  }

  private mutating func title(_ audit: Audit) {
    let context = audit.context
    var words = ["\(Product.name) \(Product.version)"]
    if let name = context.clusterName ?? style.root { words.append(visible(name)) }
    words += context.facts
    words.append("as of \(context.now.date)")
    paragraph(words.joined(separator: " · "), indent: 0)
    line()
  }

  private mutating func verdict(_ audit: Audit) {
    let blocking = audit.blockingProblems.count
    var pieces: [(text: String, ink: Ink?)] = [(audit.readiness.rawValue, audit.readiness.ink)]
    if let score = audit.shownScore {
      pieces.append(("score \(score)", .bold))
    }
    if blocking > 0 {
      pieces.append(
        (
          "\(counted(blocking, "problem")) \(blocking == 1 ? "blocks" : "block") go-live",
          audit.readiness.ink
        ))
    }
    if audit.readiness != .notAudited {
      pieces.append(("\(audit.score.coverage) % of the checks could run", nil))
    }
    flow(pieces, indent: 0)
    line()
    if blocking == 0 {
      for headline in audit.headlines { paragraph(visible(headline.text), indent: 0) }
      line()
    }
  }

  /// What is wrong, what to do, and where, in a few lines.
  private mutating func problem(_ problem: Problem, number: Int, _ audit: Audit) {
    guard let first = problem.findings.first else { return }
    // Without colours, nothing else tells the critical problems from the high ones.
    let text =
      problem.sentence(below: style.root) + (problem.severity == .critical ? " (critical)" : "")
    let ink = problem.severity.ink
    paragraph(visible(text), indent: 4, lead: self.ink(fitted("\(number)", 2, .right), ink) + "  ")
    if let consequence = problem.consequence { paragraph(consequence, indent: 4) }
    // Fixes are written for the files that kubeadm leaves on the hosts.
    let hasOwnSettings = audit.context.installer != Installer.kubeadm.displayName
    fixes(of: problem, withSettings: hasOwnSettings && style.mostProblems == nil)
    let excerpt = audit.context.inputs.unreadable.first { $0.location == first.location }?.excerpt
    if let excerpt { self.excerpt(excerpt, indent: 4) }
    let (firstPlace, places) = problem.place(below: style.root)
    let place = visible(firstPlace)
    let id = "[\(problem.rule.id)]"
    let isFitting = columns(place + places + id) + 6 <= width
    line(
      blanks(4) + self.ink(place, .cyan) + places + (isFitting ? "  " + self.ink(id, .faint) : ""))
    if !isFitting { line(blanks(4) + self.ink(id, .faint)) }
  }

  /// The fix; where subjects need different ones, the first two, each with its subjects.
  private mutating func fixes(of problem: Problem, withSettings: Bool) {
    let fixes = problem.fixes(below: style.root)
    for fix in fixes.prefix(2) {
      let most = style.mostProblems != nil ? 2 : fixes.count > 1 ? 3 : 4
      let lines = shortened(visible(fix.scope + fix.advice.text), lines: most)
      for (index, each) in lines.enumerated() { line((index == 0 ? "    → " : "      ") + each) }
      if let setting = fix.advice.setting, withSettings {
        paragraph(visible(setting), indent: 6)
      }
    }
    if fixes.count > 2 {
      line("      and \(counted(fixes.count - 2, "other fix", plural: "other fixes")) (--all)")
    }
  }

  /// The text in so many lines; what does not fit is cut at the end of a sentence, if there is one.
  private func shortened(_ text: String, lines most: Int) -> [String] {
    let room = width - 6
    let all = wrapped(text, room)
    if all.count <= most { return all }
    var kept = ""
    for sentence in text.pieces(around: ". ") where !sentence.isEmpty {
      let next = kept + (kept.isEmpty ? "" : " ") + sentence + (sentence.hasSuffix(".") ? "" : ".")
      if wrapped(next + " …", room).count > most { break }
      kept = next
    }
    if kept.isEmpty {
      // One long sentence ends where a part of it does.
      let shown = all.prefix(most).joined(separator: " ")
      let end = shown.ranges(of: "; ").last ?? shown.ranges(of: ", ").last
      return wrapped(shown[..<(end?.lowerBound ?? shown.endIndex)] + " …", room)
    }
    return wrapped(kept + " …", room)
  }

  /// One line each for what is clean, what else is open, and what could not be checked.
  private mutating func rest(_ audit: Audit, isShown: Int) {
    if let outlook = audit.context.outlook {
      row("Resilience", String(outlook.summary.dropLast()), "--show survival")
    }
    // An area of which most could not be checked is not clean, nor is any if most of the input is missing.
    let clean = audit.areas.filter {
      audit.context.gap == nil && $0.failed == 0 && $0.passed > 0 && $0.coverage >= 50
    }
    .map(\.title)
    if !clean.isEmpty { row("Clean", clean.joined(separator: " · ")) }
    var open: [String] = []
    for severity in Severity.allCases where severity < audit.leastBlocking {
      let count = audit.openCounts[severity, default: 0]
      if count > 0 { open.append("\(count) \(severity.rawValue)") }
    }
    if !open.isEmpty {
      row(isShown > 0 ? "Open" : "Also open", open.joined(separator: ", "), "--all")
    }
    for (name, text) in decisions(audit) { row(name, text, "--all") }
    let owners = audit.owners
    if !owners.isEmpty { row("Owners", owners, "--group-by owner") }
    if let absent = audit.context.inputs.deployment.absent { row("Not judged", absent, "--all") }
    for text in audit.context.inputs.deployment.textsOnLeftOut { row("Left out", text) }
    let missing = audit.missingInputs
    if audit.score.coverage < 100, !missing.isEmpty, audit.readiness != .notAudited {
      let isBuilt = audit.context.inputs.deployment.missing.isEmpty
      let names = missing.prefix(2).map { need in
        // With charts that are not rendered, much would count as missing.
        need.isWholeCluster && isBuilt
          ? "\(need.input) (--complete if the input has them)" : need.input
      }.joined(separator: "; ")
      row("Not checked", "\(100 - audit.score.coverage) %: needs \(names)", "--show missing")
    }
    for notice in audit.context.inputs.notices { row("Note", notice) }
    let templates = audit.context.inputs.templates.count
    if templates > 0 {
      row("Templates", "\(counted(templates, "template")) not audited; render them first", "-v")
    }
    if !audit.statements.isEmpty {
      let invalid = audit.statements.count { !$0.holds }
      let records = counted(audit.statements.count, "record")
      row("Evidence", invalid == 0 ? records : "\(records), \(invalid) INVALID", "--all")
    }
    if !audit.context.isOfApplications, audit.readiness != .notAudited {
      row(
        "Manual check", "items that files cannot prove, such as restore tests",
        "kready checklist production")
    }
  }

  private mutating func row(_ name: String, _ text: String, _ hint: String = "") {
    let end = hint.isEmpty ? "" : "  (\(hint))"
    paragraph(visible(text) + end, indent: 14, lead: ink(fitted(name, 14), .bold))
  }
}
