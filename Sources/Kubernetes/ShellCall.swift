import Text
public import YAML

/// A command that gives a script to a shell, as `sh -c` and `bash -eo pipefail -c` do (POSIX, `sh`).
public struct ShellCall: Sendable {
  public let script: Node
  /// The words after the script, which it sees as `$0`, `$1` and so on.
  public let parameters: ArraySlice<Node>

  /// nil if the words start another program, or a shell that reads a file.
  public init?(_ words: ArraySlice<Node>) {
    guard Self.isShell(words.first?.text ?? "") else { return nil }
    self.init(options: words.dropFirst())
  }

  /// From the words after the name of the shell; nil if they give it no script.
  public init?(options: ArraySlice<Node>) {
    var rest = options
    var hasScript = false
    while let option = rest.first?.text, option.hasPrefix("-") || option.hasPrefix("+"),
      !option.holds(" ")
    {
      let letters = option.hasPrefix("--") ? "" : option
      hasScript = hasScript || letters.holds("c")
      // The options o and O take the next word, such as pipefail.
      rest = rest.dropFirst(letters.holds("o") || letters.holds("O") ? 2 : 1)
    }
    guard hasScript, let first = rest.first else { return nil }
    (script, parameters) = (first, rest.dropFirst())
  }

  /// Whether a program, with or without its path, is a shell.
  public static func isShell(_ program: String) -> Bool {
    program.hasSuffix("sh")
      && ["sh", "bash", "ash", "dash", "zsh", "ksh"].contains(program.lastPiece("/"))
  }
}
