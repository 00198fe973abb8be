import Flags
import Text

/// A command of a shell script that downloads and installs packages.
struct PackageInstall {
  /// Such as `apk add` or `pip install`. It has no arguments, which may contain a token.
  let command: String
  /// Whether it runs under a condition, or the script handles its failure.
  var isConditional = false

  /// Whether it installs packages of the operating system, and not those of a language.
  var isOfSystem: Bool {
    ["apk", "apt", "yum", "dnf", "microdnf", "zypper"].contains(where: command.hasPrefix)
  }

  private static let programs: Set<Substring> = [
    "apk", "apt", "apt-get", "yum", "dnf", "microdnf", "zypper", "pip", "pip3", "npm", "yarn",
    "pnpm",
    "gem",
  ]
  /// Words that may come before the program.
  private static let prefixes: Set<Substring> = [
    "then", "else", "do", "if", "!", "until", "{", "sudo", "env", "exec", "-m",
    "uv",
  ]

  /// false if the text certainly has none.
  static func mayStand(in text: String) -> Bool {
    text.holds(" install") || text.holds(" add ") || text.holds("npm ci")
  }

  /// Those of a script, in their order.
  static func all(in script: String) -> [PackageInstall] {
    var found: [PackageInstall] = []
    var depth = 0
    for statement in code(of: script).pieces(atAnyOf: "\n;") {
      let first = statement.pieces(atAnyOf: " \t").first ?? ""
      if ["if", "case", "until", "while", "for"].contains(first) { depth += 1 }
      if ["fi", "esac", "done"].contains(first) { depth = max(0, depth - 1) }
      for command in statement.pieces(atAnyOf: "&|()") {
        guard var install = PackageInstall(command.pieces(atAnyOf: " \t\r")) else { continue }
        install.isConditional = depth > 0 || statement.holds("||")
        found.append(install)
      }
    }
    return found
  }

  /// The script without comments, here-documents and quoted text.
  private static func code(of script: String) -> String {
    ShellWords.masked(ShellWords.withoutHereDocuments(script.withoutComments))
  }

  private init?(_ all: [Substring]) {
    let words = all.drop { Self.prefixes.contains($0) || $0.hasPrefix("python") || $0.holds("=") }
      .prefix { !$0.holds(">") }
    // These options have a value.
    let operands = zip(words, words.dropFirst()).filter {
      !$1.hasPrefix("-") && !["-o", "--prefix", "--target"].contains($0)
    }.map(\.1)
    guard let program = words.first?.lastPiece("/"), Self.programs.contains(program),
      let verb = operands.first, ["install", "add", "ci"].contains(verb),
      !words.contains(where: ["--no-index", "--offline", "--no-network"].contains)
    else { return nil }
    let areLocal = operands.dropFirst().allSatisfy {
      $0.hasPrefix("/") || $0.hasPrefix(".") || $0.hasSuffix(".whl")
        || $0.dropFirst().hasPrefix("/")
    }
    if operands.count > 1, areLocal, !words.contains("-r") { return nil }
    command = "\(program) \(verb)"
  }
}
