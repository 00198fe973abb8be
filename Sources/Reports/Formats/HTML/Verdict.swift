import Assessment
import Engine
import Inventory
import Text

extension HTMLWriter {
  /// What was audited, the verdict, and the score with its coverage.
  mutating func verdict(_ audit: Audit, _ style: Style) {
    let context = audit.context
    element(.header) { html in
      html.element(.p, ["class": "about"]) { html in
        for name in context.names(style) {
          html.element(.b, name)
          html.write(" · ")
        }
        html.write((context.facts + ["as of \(context.now.date)"]).joined(separator: " · "))
      }
      html.element(.h1, ["class": audit.readiness.kind], audit.readiness.rawValue)
      html.element(.p, ["class": "lead"], Self.lead(audit))
      if let caveat = audit.caveat { html.element(.p, caveat) }
      if audit.readiness != .notAudited { html.score(audit) }
    }
  }

  private static func lead(_ audit: Audit) -> String {
    let blocking = audit.blockingProblems.count
    if blocking > 0 {
      return "\(counted(blocking, "problem")) \(blocking == 1 ? "blocks" : "block") go-live."
    }
    var words = audit.headlines.map(\.text)
    if let gate = audit.gateFailures.first { words.append("The audit fails the gate \(gate).") }
    return words.joined(separator: " ")
  }

  /// Two scales below each other: a score without its coverage says little.
  private mutating func score(_ audit: Audit) {
    element(.dl, ["class": "score"]) { html in
      let coverage = audit.score.coverage
      html.element(.dt, audit.shownScore.map { "\($0)" } ?? "–")
      html.element(.dd) { html in
        let score = audit.shownScore
        html.write(score == nil ? "no score: the input shows too little" : "score, of 100")
        html.bar(
          score.map { "The score is \($0) of 100." } ?? "There is no score.",
          [.init(.passed, score ?? 0)], of: 100)
      }
      html.element(.dt, audit.isBarelyCovered ? "<1 %" : "\(coverage) %")
      html.element(.dd) { html in
        html.write("of the checks could run")
        html.bar(
          "\(audit.shares.checked) % of the checks could run, \(audit.shares.unchecked) % could not.",
          [.init(.passed, coverage), .init(.unchecked, 100 - coverage)], of: 100)
      }
    }
  }

  /// The verdicts on all clusters, if the inputs describe several.
  mutating func clusters(_ audit: Audit) {
    if audit.others.isEmpty { return }
    section("Clusters") { html in
      html.element(.p, "This report is about the first; the findings below cover all of them.")
      if let note = audit.noteOnExitCode { html.element(.p, note) }
      html.table(["Cluster", "Verdict", "Score", "Critical", "High"], hasNumbers: true) { html in
        for (name, each) in audit.named {
          html.element(.tr) { html in
            html.element(.th, ["scope": "row"], name ?? "other")
            html.element(.td, ["class": each.readiness.kind], each.readiness.rawValue)
            html.element(.td, each.shownScore.map { "\($0)" } ?? "–")
            for severity in [Severity.critical, .high] {
              html.element(.td, "\(each.count(severity))")
            }
          }
        }
      }
    }
  }
}

extension Readiness {
  /// The class of the verdict in the style sheet.
  fileprivate var kind: String {
    switch self {
    case .ready: "good"
    case .readyWithRisks, .incomplete: "medium"
    case .notReady, .notAudited: "critical"
    }
  }
}
