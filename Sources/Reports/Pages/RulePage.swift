public import Assessment
public import Engine
import Inventory
import Text

/// The manual page of a rule, generated from the rule.
public enum RulePage {
  /// `items` are the ids of the checklist items that the rule decides, and `incidents` the public
  /// outages that it would have warned of.
  public static func text(
    _ rule: Rule, items: [String], incidents: [Incident] = [], _ style: Style
  ) -> String {
    var paper = Paper(style)
    paper.line(
      "\(paper.ink(rule.id, .bold))    \(paper.ink(rule.severity.rawValue, rule.severity.ink))")
    paper.paragraph(rule.title, indent: 0)
    paper.line()
    paper.section("WHY", rule.why)
    paper.incidents(incidents)
    let mitigations = rule.examples.filter(\.isMitigated).compactMap(\.reason)
    if !mitigations.isEmpty {
      paper.line(
        paper.ink(
          "LOWERED TO \(rule.severity.lower.rawValue.uppercased()) WHEN, FOR EXAMPLE", .bold))
      for reason in mitigations { paper.paragraph(reason, indent: 4, lead: "  -") }
      paper.line()
    }
    paper.section("FIX", rule.fix.text)
    for (installer, words) in rule.fix.installers.sorted(by: { $0.key < $1.key }) {
      paper.section("WITH \(installer.displayName)", words)
    }
    if !rule.needs.isEmpty {
      // Of the inputs that one command prints, the last one names it.
      let needs = rule.needs.enumerated().map { index, need in
        rule.needs.dropFirst(index + 1).first?.command == need.command ? need.input : need.summary
      }
      paper.section("INPUT", needs.joined(separator: "; "))
    }
    if let bad = rule.examples.first(where: { $0.outcome == .fails }) {
      paper.example("FAILS", bad)
    }
    if let good = rule.examples.first(where: { $0.outcome == .passes }) {
      paper.example("PASSES", good)
    }
    if !items.isEmpty { paper.section("CHECKLIST ITEMS", items.joined(separator: ", ")) }
    if !rule.aliases.isEmpty {
      paper.section("IDS IN OTHER TOOLS", rule.aliases.joined(separator: ", "))
    }
    paper.waiver(rule)
    return paper.text
  }
}

extension Paper {
  /// Who had the outages, what happened, and where to read about it.
  mutating func incidents(_ incidents: [Incident]) {
    if incidents.isEmpty { return }
    line(ink("PUBLIC OUTAGES", .bold))
    for incident in incidents {
      paragraph(visible("\(incident.name): \(incident.what)"), indent: 2)
      line("    \(ink(visible(incident.source), .cyan))")
    }
    line()
  }

  /// How to accept a finding of this very rule.
  fileprivate mutating func waiver(_ rule: Rule) {
    line(ink("WAIVE", .bold))
    let until = rule.severity >= .high ? "until=YYYY-MM-DD " : ""
    if rule.severity == .critical {
      paragraph("Critical findings can be waived only in the --waivers file:", indent: 2)
    } else {
      paragraph("To waive this rule for an object, add an annotation:", indent: 2)
      let name = rule.id.replacing("/", with: ".")
      line("    kready.dev/waive.\(name): \"\(until)REASON\"")
      paragraph("Or add a comment on or above the reported line, or above the object:", indent: 2)
      line("    # kready:waive \(rule.id) \(until)REASON")
      paragraph(
        "A comment on a container or list entry applies only to that container or entry.", indent: 2
      )
      paragraph("Or add an entry to the --waivers file:", indent: 2)
    }
    line("    - rule: \(rule.id)")
    let isOfHosts = rule.needs.contains(where: \.isOfHosts)
    line("      match: " + (isOfHosts ? "{file: PATH}" : "{namespace: NAMESPACE, name: NAME}"))
    line("      reason: REASON")
    if rule.severity >= .high { line("      until: YYYY-MM-DD") }
    if !isOfHosts {
      paragraph("If the finding names a file and no object, use match: {file: PATH}.", indent: 2)
    }
    paragraph("To create this file, run: kready init waivers", indent: 2)
  }

  fileprivate mutating func section(_ title: String, _ words: String) {
    line(ink(title, .bold))
    paragraph(words, indent: 2)
    line()
  }

  /// The example as written, including the arrows that point at findings.
  fileprivate mutating func example(_ title: String, _ example: Example) {
    let isShort = example.text.contains("-- ")
    line(ink(title, .bold) + (isShort ? ink("  (only the fields that matter)", .faint) : ""))
    // The base64 of a PEM block tells people only whether two keys are the same.
    var keys: [Substring] = []
    var isInKey = false
    var previous: Substring = ""
    for each in example.text.pieces("\n", keepingEmpty: true) {
      defer { previous = each }
      if each.holds("-----END ") { isInKey = false }
      if isInKey { continue }
      guard previous.holds("-----BEGIN "), previous.hasSuffix("KEY-----"), each.count > 60 else {
        line(each.isEmpty ? "" : "  \(each)")
        continue
      }
      isInKey = true
      let number = keys.firstIndex(of: each) ?? keys.count
      if number == keys.count { keys.append(each) }
      line("  \(each.prefix { $0 == " " })(key \(number + 1))")
    }
    line()
  }
}
