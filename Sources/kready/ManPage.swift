import Assessment
import Reports

/// The manual page, from the declarations that `--help` uses, in the macros of man(7).
enum ManPage {
  static let text: String = {
    var page = Roff()
    page.title(Product.name, version: Product.version)
    page.section("Name")
    page.line("\(Product.name) - audit Kubernetes clusters for production readiness")
    page.section("Synopsis")
    for command in Command.all { page.synopsis(command) }
    page.section("Description")
    page.line(Help.purpose)
    page.section("Commands")
    for command in Command.all { page.command(command) }
    page.section("Options")
    page.line("They apply to audit and checklist, unless other commands are named in brackets.")
    for group in Flag.Group.allCases {
      page.subsection(group.rawValue)
      for flag in Flag.all where flag.group == group { page.flag(flag) }
    }
    page.section("Formats")
    for format in Format.all { page.item(format.name, format.summary) }
    page.section("Exit status")
    for code in ExitCode.allCases { page.item("\(code.rawValue)", code.summary) }
    page.item("survive", Help.surviveExit)
    page.section("Environment")
    for (name, does) in variables { page.item(name, does) }
    return page.text
  }()

  private static let variables = [
    ("KREADY_CONFIG", "the configuration file; --config takes precedence"),
    ("NO_COLOR", "if it is not empty, print no colors"),
    ("CLICOLOR_FORCE, FORCE_COLOR", "if it is not 0, print colors even without a terminal"),
    ("SOURCE_DATE_EPOCH", "the time of the audit, in seconds since 1970; --now takes precedence"),
  ]
}

extension Roff {
  fileprivate mutating func synopsis(_ command: Command) {
    macro("B", "\(Product.name) \(command.name.rawValue)")
    line(command.synopsis)
    macro("br")
  }

  fileprivate mutating func command(_ command: Command) {
    item(([command.name.rawValue] + command.aliases).joined(separator: ", "), command.summary)
    for example in command.examples {
      macro("IP")
      line(example.does.prefix(1).uppercased() + example.does.dropFirst() + ":")
      macro("br")
      macro("B", example.line)
    }
  }

  fileprivate mutating func flag(_ flag: Flag) {
    let commands = Command.all.filter { flag.commands.contains($0.name) }.map(\.name.rawValue)
    let isOfAll = commands.count == Command.all.count
    let others = isOfAll ? "all commands" : commands.joined(separator: ", ")
    item(
      flag.names.joined(separator: ", ") + (flag.value.map { " \($0)" } ?? ""),
      flag.help + (flag.commands == [.audit, .checklist] ? "" : " (\(others))"))
  }
}
