import Assessment
import Flags
import Reports
import Rules
import Text

/// A command-line flag. Parsing, help texts and suggestions for typing errors all use it.
struct Flag: Sendable {
  enum Group: String, CaseIterable {
    case input = "Input"
    case rules = "Rules"
    case gate = "Gates"
    case output = "Output"
  }

  /// The names with dashes, the short one first.
  let names: [String]
  /// The placeholder for the value in the help; nil if the flag takes no value.
  let value: String?
  let help: String
  let group: Group
  let commands: Set<Command.Name>
  let apply: @Sendable (inout Request, String) throws(UsageError) -> Void

  static let all: [Flag] = configuration + input + questions + selection + gate + output

  /// The last name, which is the long one.
  var id: String { names.last ?? "" }

  static let auditing: Set<Command.Name> = [.audit, .checklist, .diff]
  /// The commands that read the files of a cluster.
  private static let reading = auditing.union([.survive])
  /// The commands that write an audit.
  static let reporting: Set<Command.Name> = [.audit, .checklist, .render]
  private static let printing: Set<Command.Name> = Set(Command.Name.allCases)

  private static let input: [Flag] = [
    Flag(
      names: ["-f", "--filename"], value: "PATH", help: "same as the argument PATH", group: .input,
      commands: reading
    ) { request, text throws(UsageError) in
      request.paths.append(text)
    },
    Flag(
      names: ["--evidence"], value: "FILE", help: "evidence document (see kready init evidence)",
      group: .input, commands: auditing
    ) { request, text throws(UsageError) in
      request.evidence.append(text)
    },
    Flag(
      names: ["--exclude-path"], value: "GLOB",
      help: "do not read these files and folders (.gitignore syntax); can be repeated",
      group: .input, commands: reading
    ) { request, text throws(UsageError) in
      request.excludedPaths.append(text)
    },
    Flag(
      names: ["--complete"], value: nil,
      help: "the input has all objects of the cluster; missing ones do not exist", group: .input,
      commands: reading
    ) { request, _ throws(UsageError) in
      request.isWhole = true
    },
    Flag(
      names: ["--kubernetes-version"], value: "X.Y", help: "Kubernetes version of the cluster",
      group: .input, commands: reading
    ) { request, text throws(UsageError) in
      // Releases appear that this program does not know yet.
      let newest = Releases.kubernetes.newest?.minor ?? 0
      guard let version = Version(text), version.major == 1, version.minor <= newest + 3 else {
        throw UsageError(
          "there is no Kubernetes \(visible(text))", hint: "the newest known is 1.\(newest)")
      }
      request.version = version
    },
    Flag(
      names: ["--cluster-name"], value: "NAME", help: "cluster name in the report", group: .input,
      commands: auditing
    ) { request, text throws(UsageError) in
      request.clusterName = text
    },
    Flag(
      names: ["--cluster"], value: "NAME",
      help: "report only this cluster or environment of those in the input", group: .input,
      commands: reading
    ) { request, text throws(UsageError) in
      request.cluster = text
    },
    Flag(
      names: ["--all-files"], value: nil,
      help: "audit manifests that nothing deploys, examples and test data too", group: .input,
      commands: reading
    ) { request, _ throws(UsageError) in
      request.judgesAllFiles = true
    },
    Flag(
      names: ["--now"], value: "TIME", help: "time of the audit, as in 2026-11-20[T14:02:00Z]",
      group: .input, commands: reading.union([.initialise])
    ) { request, text throws(UsageError) in
      guard let now = Timestamp(text) else {
        throw UsageError(
          "\(visible(text)) is not a valid time", hint: "use 2026-11-20 or 2026-11-20T14:02:00Z")
      }
      request.now = now
    },
  ]

  private static let selection: [Flag] = [
    Flag(
      names: ["--checklist"], value: "NAME|FILE",
      help: "run only the rules of this checklist and report its items", group: .rules,
      commands: [.audit]
    ) { request, text throws(UsageError) in
      request.checklists.append(text)
      request.showsChecklists = true
    },
    Flag(
      names: ["--include"], value: "RULE",
      help: "run only these rules: ids, areas or patterns such as etcd/tls*, with commas",
      group: .rules, commands: auditing
    ) { request, text throws(UsageError) in
      request.selection.included += try rules(text)
    },
    Flag(
      names: ["--exclude"], value: "RULE", help: "do not run these rules", group: .rules,
      commands: auditing
    ) { request, text throws(UsageError) in
      request.selection.excluded += try rules(text)
    },
    Flag(
      names: ["--min-severity"], value: "SEVERITY",
      help: "hide findings below this severity, without affecting score or gates", group: .rules,
      commands: reporting
    ) { request, text throws(UsageError) in
      request.minSeverity = try severity(text)
    },
  ]

  private static let output: [Flag] = [
    Flag(
      names: ["-o", "--output"], value: "FORMAT[=FILE]",
      help: "format and file of the report; can be repeated", group: .output,
      commands: [.audit, .checklist, .diff, .fleet, .render, .rules, .survive, .version]
    ) { request, text throws(UsageError) in
      let parts = text.pieces("=", atMost: 2, keepingEmpty: true)
      var file = parts.count > 1 ? String(parts[1]) : nil
      if file?.isEmpty == true { throw UsageError("-o \(visible(text)) has no file name") }
      if file == "-" || file == "/dev/stdout" { file = nil }
      if let file, file != "/dev/null", request.targets.contains(where: { $0.file == file }) {
        throw UsageError("only one report can go to \(visible(file))")
      }
      request.targets.append(.init(format: String(parts.first ?? ""), file: file))
    },
    Flag(
      names: ["--show"], value: "VIEW",
      help: "print this table in full: \(View.allCases.map(\.rawValue).joined(separator: ", "))",
      group: .output, commands: reporting
    ) { request, text throws(UsageError) in
      let names = View.allCases.map(\.rawValue)
      guard let view = View(rawValue: text.lowercased()) else {
        throw UsageError(
          "unknown view \(visible(text)) (\(names.joined(separator: ", ")))", text, among: names)
      }
      request.views.insert(view)
    },
    toggle(["--all"], "print all findings in full", reporting.union([.diff, .fleet])) {
      $0.showsAll = true
    },
    toggle(["-q", "--quiet"], "print only the last line", reporting) { $0.isQuiet = true },
    toggle(["-v", "--verbose"], "list skipped files and the calculation of the score", reporting) {
      $0.isVerbose = true
    },
    Flag(
      names: ["--color"], value: "WHEN", help: "use colors: auto (default), always or never",
      group: .output,
      commands: printing
    ) { request, text throws(UsageError) in
      guard let color = Request.Color(rawValue: text.lowercased()) else {
        throw UsageError("--color must be auto, always or never, not \(visible(text))")
      }
      request.color = color
    },
    toggle(["--no-color"], "same as --color never", printing) { $0.color = .never },
    Flag(
      names: ["--width"], value: "N", help: "report width in columns (default: terminal width)",
      group: .output, commands: printing
    ) { request, text throws(UsageError) in
      request.width = try number(text, in: 80...200)
    },
    toggle(["--ascii"], "use ASCII characters only", printing) { $0.isASCII = true },
    toggle(["-h", "--help"], "print this help", printing) { $0.wantsHelp = true },
  ]

  static func toggle(
    _ names: [String], _ help: String, _ commands: Set<Command.Name>, _ group: Group = .output,
    _ set: @escaping @Sendable (inout Request) -> Void
  ) -> Flag {
    Flag(names: names, value: nil, help: help, group: group, commands: commands) {
      request, _ throws(UsageError) in
      set(&request)
    }
  }

  static func severity(_ text: String, also: [String] = []) throws(UsageError) -> Severity {
    if let severity = Severity(rawValue: text.lowercased()) { return severity }
    let names = Severity.allCases.map(\.rawValue) + also
    throw UsageError(
      "unknown severity \(visible(text)) (\(names.joined(separator: ", ")))", text, among: names)
  }

  static func number(_ text: String, in range: ClosedRange<Int>) throws(UsageError) -> Int {
    if let number = Int(text), range.contains(number) { return number }
    throw UsageError(
      "\(visible(text)) is not a number from \(range.lowerBound) to \(range.upperBound)")
  }
}
