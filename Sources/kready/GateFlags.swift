import Assessment
import Rules
import Text

extension Flag {
  /// What makes an audit fail, and what does not count for it.
  static let gate: [Flag] = [
    Flag(
      names: ["--fail-on"], value: "SEVERITY|none",
      help: "exit 1 at this severity or higher: critical, high (default), medium, low, none",
      group: .gate, commands: auditing
    ) { request, text throws(UsageError) in
      request.gate.failOn = text.lowercased() == "none" ? nil : try severity(text, also: ["none"])
    },
    Flag(
      names: ["--min-score"], value: "N", help: "exit 1 if the score is lower", group: .gate,
      commands: auditing
    ) { request, text throws(UsageError) in
      request.gate.minScore = try number(text, in: 0...100)
    },
    Flag(
      names: ["--min-coverage"], value: "PCT",
      help: "exit 1 if the coverage percentage is lower", group: .gate,
      commands: auditing
    ) { request, text throws(UsageError) in
      request.gate.minCoverage = try number(text, in: 0...100)
    },
    Flag(
      names: ["--baseline"], value: "FILE", help: "only findings that are not in this file count",
      group: .gate, commands: auditing
    ) { request, text throws(UsageError) in
      request.baseline = text
    },
    Flag(
      names: ["--write-baseline"], value: "FILE", help: "write the current findings to this file",
      group: .gate, commands: [.audit, .checklist]
    ) { request, text throws(UsageError) in
      request.newBaseline = text
    },
    Flag(
      names: ["--waivers"], value: "FILE",
      help: "accepted findings, with reason and expiry (see kready init waivers); can be repeated",
      group: .gate, commands: auditing
    ) { request, text throws(UsageError) in
      request.waivers.append(text)
    },
    toggle(
      ["--no-inline-waivers"], "ignore waivers in annotations and comments", auditing, .gate
    ) { $0.readsInlineWaivers = false },
  ]
}
