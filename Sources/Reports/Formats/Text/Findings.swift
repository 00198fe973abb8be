import Assessment
import Engine
import Inventory
import Text

/// With more findings than this, only critical and high ones are printed individually.
private let mostPrinted = 60
/// The number of findings of one rule that are printed individually; the others are summarized.
private let mostOfOneRule = 4

extension Paper {
  mutating func findings(_ audit: Audit) {
    let environments = Environments(audit)
    let excerpts = Dictionary(
      audit.context.inputs.unreadable.compactMap { each in
        each.excerpt.map { (each.location, $0) }
      }, uniquingKeysWith: { first, _ in first })
    let isLong = audit.findings.count > mostPrinted && !style.showsAll
    let grouping = style.grouping ?? .severity
    for group in grouping.groups(audit.findings) {
      if grouping == .severity {
        let ink = group.findings.first?.severity.ink ?? .bold
        line(" " + self.ink("\(group.name.uppercased()) (\(group.findings.count))", ink))
      } else {
        flow([(visible(group.name), .bold), (group.findings.severities, nil)], indent: 1)
      }
      for severity in Severity.allCases {
        let found = group.findings.filter { $0.severity == severity }
        if found.isEmpty { continue }
        if severity < style.minSeverity {
          line("   not shown: --min-severity \(style.minSeverity.rawValue)")
        } else if severity < .high && isLong || severity == .info && !style.showsAll {
          brief(found)
        } else {
          for rule in byRule(found) { self.rule(rule, excerpts, environments) }
        }
      }
      line()
    }
  }

  /// The findings, grouped by rule, in the order of the first finding of each rule.
  private func byRule(_ findings: [Finding]) -> [[Finding]] {
    var order: [String] = []
    var groups: [String: [Finding]] = [:]
    for finding in findings {
      if groups[finding.rule.id] == nil { order.append(finding.rule.id) }
      groups[finding.rule.id, default: []].append(finding)
    }
    return order.compactMap { groups[$0] }
  }

  private mutating func brief(_ findings: [Finding]) {
    let groups = byRule(findings).sorted { $0.count > $1.count }
    let words = groups.map { "\($0.first?.rule.id ?? "") \($0.count)" }
    paragraph(words.joined(separator: ", "), indent: 3)
    line(ink("   --all lists each finding", .faint))
  }

  private mutating func rule(
    _ findings: [Finding], _ excerpts: [Location: Excerpt], _ environments: Environments
  ) {
    guard let first = findings.first else { return }
    let count = findings.count > 1 ? "  (\(findings.count))" : ""
    // The heading says the severity, or something else.
    let isRated = style.grouping.map { $0 != .severity } ?? false
    let severity = isRated ? first.severity.rawValue + " " : ""
    let id = ink(severity, first.severity.ink) + ink(first.rule.id, .bold)
    let taken = columns(severity + first.rule.id) + columns(first.rule.problem + count)
    if taken + 3 <= width {
      line(" \(id)  \(first.rule.problem)\(count)")
    } else {
      line(" \(id)\(count)")
      paragraph(first.rule.problem, indent: 3)
    }
    let printed =
      style.showsAll || findings.count == mostOfOneRule + 1
      ? findings[...] : findings.prefix(mostOfOneRule)
    for finding in printed {
      self.finding(finding, excerpts[finding.location], environments.note(on: finding))
    }
    rest(findings[printed.count...])
    paragraph(visible(first.why), indent: 10, lead: "     why  ")
    fixes(of: printed)
  }

  /// Each fix once; where the findings of a rule need different ones, with the subjects of each.
  private mutating func fixes(of findings: ArraySlice<Finding>) {
    var order: [Finding] = []
    var subjects: [String: [String]] = [:]
    var findingCounts: [String: Int] = [:]
    for finding in findings {
      findingCounts[finding.subject, default: 0] += 1
      if subjects[finding.fix] == nil { order.append(finding) }
      subjects[finding.fix, default: []].append(finding.subject)
    }
    var lead = "     fix  "
    // The fixes that are printed in full. A subject with several findings cannot be referred to.
    var whole: [Finding] = []
    for finding in order {
      let short = whole.compactMap {
        finding.advice.text(after: $0.advice, "Do the same as for \($0.subject).")
      }.first { $0.utf8.count < finding.advice.text.utf8.count }
      if short == nil, whole.count < 8, findingCounts[finding.subject] == 1 {
        whole.append(finding)
      }
      var names: [String] = []
      for name in subjects[finding.fix, default: []] where names.last != name { names.append(name) }
      let scope = order.count > 1 ? "\(names.shortList(6)): " : ""
      paragraph(visible(scope + (short ?? finding.advice.text)), indent: 10, lead: lead)
      if let setting = finding.advice.setting { paragraph(visible(setting), indent: 10) }
      lead = ""
    }
  }

  private mutating func finding(_ finding: Finding, _ excerpt: Excerpt?, _ note: String) {
    // The location already contains the path.
    let words = visible(
      (finding.isAboutFile ? "" : "\(finding.shownSubject): ") + finding.message + finding.stateNote
        + note)
    let own = finding.location
    place(visible(own.description(below: style.root)) + own.templateNote, words)
    if let excerpt { self.excerpt(excerpt, indent: 7) }
    for related in finding.related.prefix(3) {
      place(
        visible(related.location.description(below: style.root)), visible(related.message),
        isRelated: true)
    }
    if finding.related.count > 3 {
      line("       \(ink("and \(finding.related.count - 3) more locations (-o json)", .faint))")
    }
  }

  /// A location, in a form that terminals turn into a link, with a message next to it or below.
  private mutating func place(_ place: String, _ words: String, isRelated: Bool = false) {
    let indent = isRelated ? 5 : 3
    let from = indent + columns(place) + 2
    if from + columns(words) <= width {
      line(blanks(indent) + ink(place, .cyan) + "  " + words)
    } else {
      line(blanks(indent) + ink(place, .cyan))
      paragraph(words, indent: indent + 4)
    }
  }

  /// The number of further findings, with as many names as fit into two lines.
  private mutating func rest(_ findings: ArraySlice<Finding>) {
    guard !findings.isEmpty else { return }
    var names: [String] = []
    var used = 0
    for finding in findings {
      let name = visible(finding.subject)
      used += columns(name) + 2
      if used > width * 2 - 50 { break }
      names.append(name)
    }
    let unnamed = findings.count - names.count
    let end = unnamed > 0 ? ", … and \(unnamed) more" : ""
    paragraph(
      "and \(findings.count) more: \(names.joined(separator: ", "))\(end) (--all)", indent: 3)
  }
}
