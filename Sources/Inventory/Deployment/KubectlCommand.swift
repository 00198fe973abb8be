import Kustomize
import Text

/// A command of a script or a text that applies or deletes objects.
struct KubectlCommand {
  let words: [Substring]
  /// The words of the command that runs kustomize earlier in its pipe.
  let source: [Substring]
  /// The folder of its file, and that of the last `cd`.
  let folders: [String]
  /// The number of headings above it.
  let section: Int
  /// The files that it names with `-f`, or that it gets through `<` or `cat`, as they are written.
  let files: [Substring]
  /// Whether a script runs it with kubectl: it is no comment, and is not only printed.
  let isRun: Bool

  var deletes: Bool { words.contains("delete") && !isTrial }
  var applies: Bool { !words.contains("delete") && !isTrial }
  private var isTrial: Bool { words.contains { $0.hasPrefix("--dry-run") } }
  var choosesCluster: Bool {
    words.contains { $0.hasPrefix("--context") || $0.hasPrefix("--kubeconfig") }
  }

  func values(of flags: [Substring]) -> [Substring] { Self.values(of: flags, in: words) }

  private static func values(of flags: [Substring], in words: [Substring]) -> [Substring] {
    zip(words, words.dropFirst()).filter { flags.contains($0.0) }.map(\.1)
  }

  func paths(_ written: [Substring]) -> [String] {
    written.flatMap { path in
      (folders + tops(of: path)).compactMap { TreePath.join($0, String(path)) }
    }
  }

  /// A text in `infra/gitops` that names `infra/gitops/base` means it from the folder above `infra`.
  private func tops(of path: Substring) -> [String] {
    guard let own = folders.first, path.holds("/"), !path.hasPrefix("/") else { return [] }
    return TreePath.folders(above: own).prefix(8).filter {
      TreePath.join($0, String(path))?.hasPrefix(own + "/") == true
    }
  }

  /// Each command of a pipe keeps the files read so far, so without a limit memory grows quadratically.
  private static let mostFilesOfPipe = 8

  static func all(in file: SourceFile, of tree: InputTree) -> [KubectlCommand] {
    let own = TreePath.parent(tree.path(of: file))
    var current = own
    var found: [KubectlCommand] = []
    // By a file that the script writes, those that it is made from.
    var origins: [Substring: [Substring]] = [:]
    for pipe in Pipe.all(in: file) where Pipe.mayMatter(pipe.text) {
      var source: [Substring] = []
      var read: [Substring] = []
      for command in pipe.text.pieces("|") {
        // The full stop of a sentence is not a path.
        let text =
          command.holds("`.")
          ? command.replacing("-k`.", with: "-k").replacing("-f`.", with: "-f")[...] : command
        let words = text.pieces(atAnyOf: " `\"';")
        read = Array((read + values(of: ["<", "cat"], in: words)).suffix(mostFilesOfPipe))
        for target in values(of: [">"], in: words) { origins[target] = read }
        if let path = words.drop(while: { $0 != "cd" }).dropFirst().first {
          current = TreePath.join(own, String(path)) ?? own
        }
        if words.contains(where: { $0 == "apply" || $0 == "create" || $0 == "delete" }) {
          let named = values(of: ["-f", "--filename"], in: words)
          let before = words.prefix { !$0.lowercased().holds("kubectl") }
          found.append(
            KubectlCommand(
              words: words, source: words.contains { $0.hasPrefix("-f") } ? source : [],
              folders: [own, current], section: pipe.section,
              files: read + named.flatMap { [$0] + origins[$0, default: []] },
              isRun: !pipe.isComment && before.count < words.count && !before.contains("echo")))
          source = []
        } else if words.contains("kustomize"), !pipe.isComment {
          // Comments often tell how to apply a folder, but a pipe in them is switched off.
          source = words
        }
      }
    }
    return found
  }
}

/// One command of a script or a text, or several that `|` joins.
private struct Pipe {
  let text: Substring
  let isComment: Bool
  /// The number of headings above it.
  let section: Int

  /// Whether it may apply something, or change what a later command applies.
  static func mayMatter(_ text: Substring) -> Bool {
    ["apply", "create", "delete", "cd", ">"].contains(where: text.holds)
  }

  static func all(in file: SourceFile) -> [Pipe] {
    let isText = file.path.hasSuffix(".md")
    var (section, isFenced) = (0, false)
    var pipes: [Pipe] = []
    var start: [Substring] = []
    for line in Instructions.commands(in: file) {
      if line.holds("```"), line.drop(while: \.isWhitespace).hasPrefix("```") { isFenced.toggle() }
      if isText, !isFenced, line.hasPrefix("#") { section += 1 }
      guard !start.isEmpty || line.holds("|") || mayMatter(line) else { continue }
      let words = line.pieces(atAnyOf: " \t\r")
      // `#12` is the number of an issue.
      let code = words.prefix { !$0.hasPrefix("#") || $0.dropFirst().first?.isNumber == true }
      start += code
      if code.last == "|" { continue }
      for (part, isComment) in [(start[...], false), (words[code.count...], true)] {
        let parts = split(part.joined(separator: " "), isText: isText)
        for (before, text) in zip([""] + parts, parts) where !(isText && forbids(before)) {
          pipes.append(Pipe(text: text, isComment: isComment, section: section))
        }
      }
      start = []
    }
    return pipes
  }

  /// Whether the words before a command in a text say not to run it.
  private static func forbids(_ text: Substring) -> Bool {
    let words = text.suffix(24).lowercased().pieces { !$0.isLetter }
    let end =
      " " + words.dropLast(["run", "use"].contains(words.last) ? 1 : 0).joined(separator: " ")
    return [" never", " do not", " don t"].contains(where: end.hasSuffix)
  }

  /// Texts put each command between backticks. Between quotes, as in a script for sed, `;` ends none.
  private static func split(_ line: String, isText: Bool) -> [Substring] {
    var quote: UInt8?
    var isPrinted = false
    var bytes = Array(line.replacing("&&", with: "\n").replacing("||", with: "\n").utf8)
    for index in bytes.indices {
      let byte = bytes[index]
      if isText && byte == UInt8(ascii: "`") || quote == nil && byte == UInt8(ascii: ";") {
        (bytes[index], quote) = (UInt8(ascii: "\n"), nil)
      } else if byte == quote {
        quote = nil
      } else if quote == nil, byte == UInt8(ascii: "'") || byte == UInt8(ascii: "\"") {
        quote = byte
        isPrinted = bytes[..<index].suffix(8).firstRange(of: Array("echo ".utf8)) != nil
      } else if quote != nil, isPrinted, byte == UInt8(ascii: "\n") || byte == UInt8(ascii: "|") {
        bytes[index] = UInt8(ascii: " ")
      }
    }
    return String(decoding: bytes, as: UTF8.self).pieces("\n")
  }
}
