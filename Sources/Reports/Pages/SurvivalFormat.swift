public import Assessment
import Text

/// How `kready survive` writes its answers.
public enum SurvivalFormat: String, CaseIterable, Sendable {
  case text, json, html

  public func text(_ report: ScenarioReport, _ style: Style = Style()) -> String {
    switch self {
    case .text:
      var paper = Paper(style)
      paper.scenarios(report)
      return paper.text
    case .json:
      var json = JSONWriter()
      Shape.scenarios.write(report, to: &json)
      return json.text + "\n"
    case .html:
      var html = HTMLWriter()
      html.survival(report)
      return html.text
    }
  }
}

extension Paper {
  fileprivate mutating func scenarios(_ report: ScenarioReport) {
    if let outlook = report.outlook { return self.outlook(outlook) }
    if report.scenarios.isEmpty {
      return line("The input shows neither nodes with their pods nor the control plane.")
    }
    // The rest of many drains is a number.
    let quiet = report.scenarios.count > 3 ? report.scenarios.filter { $0.survives == true } : []
    for scenario in report.scenarios where quiet.isEmpty || scenario.survives != true {
      self.scenario(scenario)
    }
    if !quiet.isEmpty {
      line(
        "\(quiet.count) of \(report.scenarios.count): \(quiet[0].title), and others like it: no problem"
      )
      line()
    }
    for assumption in report.assumptions { paragraph(visible(assumption), indent: 0) }
  }

  private mutating func scenario(_ scenario: Scenario) {
    let members =
      scenario.members.isEmpty ? "" : ": " + scenario.members.joined(separator: " ")
    line(ink(visible(scenario.title), .bold) + visible(members))
    for event in scenario.events {
      paragraph(visible(event.text), indent: 16, lead: "  \(event.time)")
      if let fix = event.fix { paragraph(visible(fix), indent: 18, lead: blanks(16) + "→ ") }
    }
    if !scenario.conclusion.isEmpty {
      let ink: Ink = scenario.survives == true ? .good : scenario.survives == nil ? .yellow : .red
      line("  " + self.ink(visible(scenario.conclusion), ink))
    }
    line()
  }

}

extension Scenario.Event {
  /// `0:40–0:55`; empty for what stays.
  var time: String {
    guard let seconds else { return "" }
    let first = Self.clock(seconds.lowerBound)
    return seconds.count == 1 ? first : "\(first)–\(Self.clock(seconds.upperBound))"
  }

  /// Minutes and seconds.
  static func clock(_ time: Int) -> String {
    "\(time / 60):\(time % 60 < 10 ? "0" : "")\(time % 60)"
  }
}

extension Shape<ScenarioReport> {
  fileprivate static let scenarios = Shape(
    nil, "what happens when something fails or is drained",
    [
      .constant("apiVersion", Product.reportVersion),
      .constant("kind", "Survival"),
      .optionalFlag("survives", "whether all scenarios are survived; null without any") {
        $0.scenarios.isEmpty ? nil : $0.survives
      },
      .objects("scenarios", nil, .scenario) { $0.scenarios },
      .optionalObject("survival", .outlook) { $0.outlook },
      .texts("assumptions") { $0.assumptions },
    ])
}

extension Shape<Scenario> {
  fileprivate static let scenario = Shape(
    nil, nil,
    [
      .text("title") { $0.title },
      .texts("members", "the nodes and hosts that fail") { $0.members },
      .optionalText("survives", "yes or no; null if that depends on what is not known") {
        $0.survives.map { $0 ? "yes" : "no" }
      },
      .text("conclusion", "the outcome in a sentence; empty if the events say it") {
        $0.conclusion
      },
      .texts("down", "what does not come back by itself") { $0.down },
      .objects("events", nil, .event) { $0.events },
      .objects("timeline", "how long each part is down; empty for drains", .track) { $0.tracks },
    ])
}

extension Shape<Scenario.Track> {
  fileprivate static let track = Shape(
    nil, nil,
    [
      .text("name", "API, or a workload") { $0.name },
      .objects("spans", nil, .span) { $0.spans },
    ])
}

extension Shape<Scenario.Track.Span> {
  fileprivate static let span = Shape(
    nil, nil,
    [
      .text("state", "down, partly (some requests get no answer) or fewer (pods than wanted)") {
        $0.state.rawValue
      },
      .number("from", "seconds after the failure") { $0.from },
      .optionalNumber("to", "null until somebody acts") { $0.to },
    ])
}

extension Shape<Scenario.Event> {
  fileprivate static let event = Shape(
    nil, nil,
    [
      .optionalNumber("from", "seconds after the failure; null for what stays") {
        $0.seconds?.lowerBound
      },
      .optionalNumber("to") { $0.seconds?.upperBound },
      .text("text") { $0.text },
      .optionalText("fix", "what brings it back") { $0.fix },
    ])
}
