import Text

/// A command in a shell script that installs packages.
public struct PackageInstall {
  /// Such as `apk add` or `pip install`. It has no arguments, which may contain a token.
  public let command: String
  /// Whether the packages are those of the operating system, which only root can install.
  public let needsRoot: Bool
  /// Whether the shell runs it directly and it downloads. It is false for arguments of other
  /// programs, such as `echo` or `chroot`, and for local files.
  public let downloads: Bool
  /// Whether it runs under a condition, or the script handles its failure.
  public let isConditional: Bool

  private static let ofSystem: Set<Substring> = [
    "apk", "apt", "apt-get", "yum", "dnf", "microdnf", "zypper",
  ]
  private static let ofLanguages: Set<Substring> = ["pip", "pip3", "npm", "yarn", "pnpm", "gem"]
  /// Words that may come before the program.
  private static let prefixes: Set<Substring> = [
    "then", "else", "do", "if", "!", "until", "{", "sudo", "env", "exec", "python", "python3", "-m",
    "uv",
  ]

  /// Those of a script, in their order.
  public static func all(in script: String) -> [PackageInstall] {
    guard script.holds(" install") || script.holds(" add ") || script.holds("npm ci") else {
      return []
    }
    var found: [PackageInstall] = []
    var depth = 0
    for line in script.withoutComments.replacing("\\\n", with: " ").pieces("\n") {
      for statement in line.pieces(";") {
        let first = statement.pieces(atAnyOf: " \t").first ?? ""
        if ["if", "case", "until", "while"].contains(first) { depth += 1 }
        if ["fi", "esac", "done"].contains(first) { depth = max(0, depth - 1) }
        let isConditional = depth > 0 || statement.holds("||")
        found += statement.pieces(atAnyOf: "&|()").compactMap {
          PackageInstall($0.pieces(atAnyOf: " \t\r\"'"), isConditional: isConditional)
        }
      }
    }
    return found
  }

  private init?(_ words: [Substring], isConditional: Bool) {
    let names = words.map { $0.lastPiece("/") }
    guard
      let start = names.firstIndex(where: {
        Self.ofSystem.contains($0) || Self.ofLanguages.contains($0)
      }),
      let verb = words[start...].prefix(8).firstIndex(where: ["install", "add", "ci"].contains)
    else { return nil }
    let packages = words[verb...].dropFirst().filter { !$0.hasPrefix("-") }
    let isLocal =
      words.contains(where: ["--no-index", "--offline", "--no-network"].contains)
      || !packages.isEmpty && !words.contains("-r")
        && packages.allSatisfy { $0.hasPrefix("/") || $0.hasPrefix(".") }
    command = "\(names[start]) \(words[verb])"
    needsRoot = Self.ofSystem.contains(names[start])
    downloads =
      !isLocal && words[..<start].allSatisfy { Self.prefixes.contains($0) || $0.holds("=") }
    self.isConditional = isConditional
  }
}
