import Reports

/// The pages of `--help`, generated from the declarations of commands and flags.
enum Help {
  static let surviveExit = """
    With --lose and --drain, the exit code is 1 if the API, DNS, ingress or a workload stays down, \
    if a drain never ends, or if the input does not show the outcome.
    """

  static let purpose =
    "kready audits the files of a Kubernetes cluster and reports whether it is ready for production."

  static let overview: String = {
    var page = "\(purpose)\n\nExamples:\n"
    let examples = [
      ("kready audit cluster/", "audit the manifests, flags and certificates in a folder"),
      (
        "kready collect cluster | sh -s -- cluster/", "collect the objects of a cluster in a folder"
      ),
      ("kready audit cluster/ -o json=report.json", "write a report for programs"),
      ("kready explain etcd/odd-members", "explain what a rule requires, and why"),
    ]
    page += table(examples.map { ($0.0, $0.1) })
    page += "\nCommands:\n"
    page += table(Command.all.map { ("\($0.name.rawValue) \($0.synopsis)", $0.summary) })
    page += "\nExit codes:\n"
    page += table(ExitCode.allCases.map { ("\($0.rawValue)", $0.summary) })
    page += "\nUse kready COMMAND --help for the flags of a command.\n"
    return page
  }()

  static func page(of command: Command) -> String {
    if command.name == .help { return overview }
    var page = "\(command.summary)\n\n"
    if !command.examples.isEmpty {
      page += "Examples:\n" + table(command.examples.map { ($0.line, $0.does) }) + "\n"
    }
    page += "Usage:\n  kready \(command.name.rawValue) \(command.synopsis)\n"
    for group in Flag.Group.allCases {
      let flags = Flag.all.filter { $0.group == group && $0.commands.contains(command.name) }
      if flags.isEmpty { continue }
      page += "\n\(group.rawValue):\n" + table(flags.map { ($0.spelling, $0.help) })
    }
    if let formats = command.pageFormats {
      page += "\nFormats: \(formats.joined(separator: ", "))\n"
    }
    if command.name == .survive { page += "\n\(surviveExit)\n" }
    if command.name == .audit {
      page += "\nFormats:\n" + table(Format.all.map { ($0.name, $0.summary) })
    }
    return page
  }

  /// Formats two columns; if the left text is too long, the right one starts on the next line.
  private static func table(_ rows: [(left: String, right: String)]) -> String {
    let width = min(rows.map(\.left.count).max() ?? 0, 30)
    var out = ""
    for row in rows {
      let count = row.left.count
      if count > width {
        out += "  \(row.left)\n" + String(repeating: " ", count: width + 4) + row.right + "\n"
      } else {
        out += "  \(row.left)" + String(repeating: " ", count: width + 2 - count) + row.right + "\n"
      }
    }
    return out
  }
}

extension Flag {
  /// `-o, --output FORMAT[=FILE]`
  var spelling: String {
    let indented = names.first?.hasPrefix("--") == true ? "    " : ""
    return indented + names.joined(separator: ", ") + (value.map { " \($0)" } ?? "")
  }
}
