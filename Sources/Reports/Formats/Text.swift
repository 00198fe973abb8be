import Assessment
import Engine
import Inventory
import Text

extension Format {
  /// The report for people: the verdict at the top and bottom, findings and fixes in between.
  public static let text = Format(name: "text", summary: "report for people (default)") {
    audit, style, out in
    var paper = Paper(style)
    if !style.isQuiet, style.isBrief {
      paper.summary(audit)
      if style.views.contains(.connections) { paper.connections(audit.context.connections) }
      if style.views.contains(.certificates) { paper.certificates(audit.context.certificates) }
      if style.views.contains(.survival) { paper.outlook(audit.context.outlook) }
      if style.views.contains(.missing) { paper.notChecked(audit) }
    } else if !style.isQuiet {
      paper.head(audit)
      if !style.showsOnlyChecklists {
        paper.areas(audit)
        paper.outlook(audit.context.outlook)
        paper.connections(audit.context.connections)
        paper.certificates(audit.context.certificates)
        paper.findings(audit)
        paper.nextSteps(audit)
      }
      if style.showsChecklists { paper.checklists(audit) }
      paper.choice(audit.choice)
      paper.waivers(audit.waiversOfAllClusters)
      paper.statements(audit.statements)
      paper.notChecked(audit)
      paper.notApplicable(audit)
      paper.inputs(audit.context.inputs)
      if style.isVerbose { paper.arithmetic(audit) }
    }
    paper.conclusion(audit)
    out += paper.text
  }
}

extension Paper {
  mutating func head(_ audit: Audit) {
    let context = audit.context
    var words = ["\(Product.name) \(Product.version)"]
    if let name = context.clusterName { words.append("cluster \(visible(name))") }
    words += context.facts
    words.append(context.now.date)
    paragraph(words.joined(separator: " · "), indent: 0)
    line()
    let score = audit.shownScore.map { "\($0)/100" } ?? "n/a"
    var pieces: [(text: String, ink: Ink?)] = [
      (audit.readiness.rawValue, audit.readiness.ink), (" score \(score)", .bold),
      (" coverage \(audit.score.coverage) % ", nil),
    ]
    for severity in Severity.allCases where severity != .info || audit.count(severity) > 0 {
      let count = audit.count(severity)
      pieces.append(("\(count) \(severity.rawValue)", count > 0 ? severity.ink : .faint))
    }
    flow(pieces, indent: 1)
    line()
    for headline in audit.headlines {
      paragraph(visible(headline.text), indent: 1)
    }
    line()
    clusters(audit)
    notJudged(context.inputs.deployment)
  }

  mutating func areas(_ audit: Audit) {
    if audit.score.uncapped == nil { return }
    let isNarrow = width < 100
    let longest = audit.areas.map { columns($0.title) }.max() ?? 0
    let title = min(max(longest, 4), isNarrow ? 26 : 32)
    // The other columns of the heading take 48 characters.
    let bars = isNarrow ? max(5, min(10, width - title - 48)) : 20
    line(
      ink(
        " \(fitted("AREA", title + 5)) \(fitted("SCORE", 6 + bars))"
          + "  PASS/RUN  NOT CHECKED  WORST OPEN", .faint))
    for area in audit.areas where area.notApplicable < area.rules || area.score != nil {
      // No manifest of an application could give these a score.
      if area.score == nil, audit.context.isOfApplications { continue }
      let score = area.score.map { "\($0)" } ?? "n/a"
      let bar = area.score.map { self.bar($0, bars) } ?? blanks(bars)
      let run = "\(area.passed)/\(area.passed + area.failed)"
      let unchecked = area.notAssessed == 0 ? "" : "\(area.notAssessed)"
      var row = " \(area.mark(self)) \(fitted(area.title, title)) \(fitted(score, 4, .right))"
      row += "  \(bar)  \(fitted(run, 8, .right))  \(fitted(unchecked, 11, .right))"
      if let worst = area.worst {
        let room = width - (title + bars + 39)
        let name = "\(worst.severity.rawValue) \(worst.id)"
        let shown = isNarrow ? worst.severity.rawValue : fitted(name, max(8, room)).trimmedEnd
        row += "  " + ink(shown, worst.severity.ink)
      } else if area.isMostlyUnchecked {
        row += "  " + ink("unknown", .faint)
      }
      line(row.trimmedEnd)
    }
    line()
  }

  mutating func conclusion(_ audit: Audit) {
    var words = [audit.shownScore.map { "\($0)/100" } ?? "no score"]
    let counts = [Severity.critical, .high].compactMap { severity in
      let count = audit.openCounts[severity, default: 0]
      return count > 0 ? "\(count) \(severity.rawValue)" : nil
    }
    let isOne = counts.last?.hasPrefix("1 ") == true
    if !counts.isEmpty {
      words.append(counts.joined(separator: " and ") + (isOne ? " finding" : " findings"))
    }
    let (known, waived) = (audit.count(.baseline), audit.count(.waived))
    if known > 0 { words.append("\(known) known") }
    if waived > 0 { words.append("\(waived) waived") }
    let choice = audit.choice
    if choice.run < choice.all { words.append("\(choice.run) of \(choice.all) rules") }
    // The coverage can be high although an essential part is missing; a gate may ask for it.
    if audit.readiness != .incomplete || audit.context.gap == nil || !audit.gateFailures.isEmpty {
      words.append("coverage \(audit.score.coverage) %")
    }
    let gates = audit.gateFailures.joined(separator: ", ")
    words.append("exit \(audit.exitCode.rawValue)" + (gates.isEmpty ? "" : " (\(gates))"))
    line(
      ([ink(audit.readiness.rawValue, audit.readiness.ink)] + words).joined(separator: " · "))
  }
}

extension Readiness {
  var ink: Paper.Ink {
    switch self {
    case .ready: .good
    case .readyWithRisks: .yellow
    case .incomplete: .yellow
    case .notReady, .notAudited: .alarm
    }
  }
}

extension AreaScore {
  var rules: Int { passed + failed + notAssessed + notApplicable }

  /// Whether it has a score although most of its checks could not run.
  var isMostlyUnchecked: Bool { score != nil && notAssessed > passed + failed }

  /// A symbol for the worst severity, so that the report is clear without colors too.
  func mark(_ paper: Paper) -> String {
    guard score != nil else { return paper.ink("[--]", .faint) }
    switch worst?.severity {
    case .critical: return paper.ink("[X] ", .alarm)
    case .high: return paper.ink("[!] ", .red)
    case .medium, .low: return paper.ink("[~] ", .yellow)
    case .info, nil:
      return isMostlyUnchecked ? paper.ink("[?] ", .yellow) : paper.ink("[ok]", .green)
    }
  }
}

extension String {
  /// The string without trailing spaces.
  var trimmedEnd: String {
    var text = self[...]
    while text.utf8.last == UInt8(ascii: " ") { text = text.dropLast() }
    return String(text)
  }
}
