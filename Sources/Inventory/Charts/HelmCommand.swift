import Text

/// A command of a script, a Makefile, a workflow or a text that runs Helm.
struct HelmCommand {
  /// From `helm` on, without quotes.
  let words: [Substring]
  let place: Location
  /// The last heading of a text, or target of a Makefile, above it.
  let section: String
  /// The argument of the last `cd` in its section.
  let folder: Substring?

  /// Without those that are comments or are only printed.
  static func all(in file: SourceFile) -> [HelmCommand] {
    let isText = file.path.hasSuffix(".md")
    var found: [HelmCommand] = []
    var (section, isFenced) = ("", false)
    var folder: Substring?
    var line: [UInt8] = []
    var start: Int?
    for bytes in file.bytes.split(separator: UInt8(ascii: "\n")) {
      line += bytes.filter { $0 != UInt8(ascii: "\r") }
      start = start ?? bytes.firstIndex { $0 > 0x20 }
      if line.last == UInt8(ascii: "\\") {
        line[line.count - 1] = 0x20
        continue
      }
      if line.holds("```") { isFenced.toggle() }
      let name = line.prefix { $0 > 0x20 }
      if isText
        ? !isFenced && name.first == UInt8(ascii: "#")
        : file.path.hasSuffix("Makefile") && name.last == UInt8(ascii: ":")
      {
        (section, folder) = (String(decoding: isText ? line[...] : name, as: UTF8.self), nil)
      }
      for words in line.holds("helm") || line.holds("cd ") ? split(line, isText: isText) : [] {
        if words.dropLast().last == "cd" { folder = words.last }
        guard let index = words.firstIndex(where: { $0 == "helm" || $0 == "@helm" }),
          !words[..<index].contains(where: { $0.hasSuffix("echo") })
        else { continue }
        found.append(
          HelmCommand(
            words: Array(words[index...]), place: file.location(at: start ?? 0), section: section,
            folder: folder))
      }
      (line, start) = ([], nil)
    }
    return found
  }

  /// The words of each command in a line. What stands in quotes, `$(…)` or `${{ … }}` is one word.
  private static func split(_ line: [UInt8], isText: Bool) -> [[Substring]] {
    var commands: [[Substring]] = [[]]
    var word: [UInt8] = []
    var quote: UInt8?
    var depth = 0
    for byte in line + [0x0A] {
      let isOpen = quote != nil || depth > 0
      // Texts put each command between backticks.
      let isEnd = byte == 0x0A || isText && byte == UInt8(ascii: "`")
      if isEnd || !isOpen && (byte <= 0x20 || ";|&>".utf8.contains(byte)) {
        if !word.isEmpty {
          commands[commands.count - 1].append(String(decoding: word, as: UTF8.self)[...])
        }
        if byte > 0x20 { commands.append([]) }
        (word, quote, depth) = ([], nil, 0)
      } else if !isOpen, word.isEmpty, byte == UInt8(ascii: "#") {
        break
      } else if byte == quote {
        quote = nil
      } else if quote == nil, byte == UInt8(ascii: "\"") || byte == UInt8(ascii: "'") {
        quote = byte
      } else {
        if quote == nil, "({".utf8.contains(byte), depth > 0 || word.last == UInt8(ascii: "$") {
          depth += 1
        }
        if quote == nil, ")}".utf8.contains(byte), depth > 0 { depth -= 1 }
        word.append(byte)
      }
    }
    return commands
  }

  /// The arguments, and the flags with their values. An unknown flag is taken to have one, since that
  /// may be a password. https://helm.sh/docs/helm/helm_upgrade/
  var parsed: (arguments: [Substring], flags: [(name: Substring, value: Substring)]) {
    var arguments: [Substring] = []
    var flags: [(name: Substring, value: Substring)] = []
    var rest = words.dropFirst()
    while let word = rest.popFirst() {
      let name = word.prefix { $0 != "=" }
      if !word.hasPrefix("-") {
        arguments.append(word)
      } else if name != word || Self.switches.contains(name) || rest.first?.hasPrefix("--") == true
      {
        flags.append((name, word.dropFirst(name.count + 1)))
      } else {
        flags.append((name, rest.popFirst() ?? ""))
      }
    }
    return (arguments, flags)
  }

  private static let switches = Set(
    """
    -i --install -g --generate-name --create-namespace --wait --wait-for-jobs --atomic --debug \
    --force --devel --cleanup-on-fail --reuse-values --reset-values --reset-then-reuse-values \
    --no-hooks --skip-crds --dependency-update --replace --rollback-on-failure --take-ownership \
    --dry-run --force-update
    """.pieces(" "))
}
