import Assessment
import Text

extension HTMLWriter {
  /// The answers of `kready survive`, with a picture of the time after each failure.
  mutating func survival(_ report: ScenarioReport) {
    let titles = report.scenarios.map(\.title)
    document(titles.count == 1 ? titles[0] : "What survives") { html in
      html.element(.main) { html in
        html.outlook(report.outlook)
        for scenario in report.scenarios { html.scenario(scenario) }
        if report.outlook == nil {
          for assumption in report.assumptions {
            html.element(.p, ["class": "note"], assumption)
          }
        }
      }
    }
  }

  private mutating func scenario(_ scenario: Scenario) {
    section(scenario.title) { html in
      if !scenario.members.isEmpty {
        html.element(.p, ["class": "note"], scenario.members.joined(separator: ", "))
      }
      if !scenario.conclusion.isEmpty {
        let isBad = scenario.survives == false
        html.element(.p, ["class": isBad ? "critical" : nil], scenario.conclusion)
      }
      if !scenario.tracks.isEmpty { html.tracks(scenario.tracks) }
      let hasTimes = scenario.events.contains { $0.seconds != nil }
      html.table((hasTimes ? ["After"] : []) + ["What happens"]) { html in
        for event in scenario.events {
          html.element(.tr) { html in
            if hasTimes { html.element(.th, ["scope": "row", "class": "id"], event.time) }
            html.element(.td) { html in
              html.write(event.text)
              if let fix = event.fix { html.element(.div, ["class": "fix"], fix) }
            }
          }
        }
      }
    }
  }

  /// A bar for each part of the cluster, over minutes.
  private mutating func tracks(_ tracks: [Scenario.Track]) {
    let axis = MinuteAxis(tracks)
    let most = 24
    let height = 22 + min(tracks.count, most) * 26
    element(.div, ["class": "timeline"]) { html in
      html.element(.svg, ["width": "100%", "height": "\(height)", "role": "img"]) { html in
        html.element(.title, "How long each part is down; the table below shows the same.")
        for minute in axis.ticks {
          let x = axis.place(minute * 60)
          html.element(.line, ["x1": x, "x2": x, "y1": "16", "y2": "\(height)"])
          html.element(.text, ["x": x, "dx": "3", "y": "11"], "\(minute) min")
        }
        for (index, track) in tracks.prefix(most).enumerated() {
          let y = 22 + index * 26
          html.element(.text, ["x": "0", "y": "\(y + 14)"], MinuteAxis.shortened(track.name))
          for span in track.spans {
            html.element(
              .rect,
              [
                "class": span.state.colour, "x": axis.place(span.from), "y": "\(y)",
                "width": axis.width(span), "height": "18",
              ])
          }
        }
      }
    }
    if tracks.count > most {
      element(.p, ["class": "note"], "and \(counted(tracks.count - most, "more workload"))")
    }
    element(.p, ["class": "note"]) { html in
      html.element(.span, ["class": "critical"], "■")
      html.write(" down   ")
      html.element(.span, ["class": "medium"], "■")
      html.write(" some requests get no answer   ")
      html.element(.span, ["class": "soft"], "■")
      html.write(" fewer pods than wanted. A bar that reaches the edge lasts until someone acts.")
    }
  }
}

/// The minutes after a failure, from the names to the right edge.
private struct MinuteAxis {
  /// The part of the width for names, in thousandths.
  private static let names = 200
  private let end: Int
  let ticks: [Int]

  init(_ tracks: [Scenario.Track]) {
    let last = tracks.flatMap(\.spans).reduce(60) { max($0, $1.to ?? $1.from) }
    let minutes = last / 60 + 2
    end = minutes * 60
    let step = [1, 2, 5, 10, 30, 60].first { minutes / $0 <= 4 } ?? minutes / 4
    ticks = Array(stride(from: 0, to: minutes, by: step))
  }

  private func thousandths(_ seconds: Int) -> Int {
    Self.names + min(seconds, end) * (1000 - Self.names) / end
  }

  private static func percent(_ thousandths: Int) -> String {
    "\(thousandths / 10).\(thousandths % 10)%"
  }

  func place(_ seconds: Int) -> String { Self.percent(thousandths(seconds)) }

  func width(_ span: Scenario.Track.Span) -> String {
    Self.percent(max(3, (span.to.map(thousandths) ?? 1000) - thousandths(span.from)))
  }

  static func shortened(_ name: String) -> String {
    name.count > 20 ? name.prefix(19) + "…" : name
  }
}

extension Scenario.Track.State {
  fileprivate var colour: String {
    switch self {
    case .down: "critical"
    case .partly: "medium"
    case .fewer: "track"
    }
  }
}
