import Reports
import Text

/// What can stand where the user presses the tab key.
///
/// The shells ask the program itself, so that they know what this version knows.
struct Completer {
  private(set) var words = Placeholder.Words()

  /// Completes the last of the arguments; the words are for what is behind its `=`, if it has one.
  init(_ arguments: [String]) throws {
    let arguments = Self.joined(arguments)
    let current = arguments.last ?? ""
    guard let name = arguments.dropLast().first else {
      words = try Placeholder.words("COMMAND") ?? words
      keep(startingWith: current)
      return
    }
    guard
      let command = Command.all.first(where: {
        $0.name.rawValue == name || $0.aliases.contains(name)
      })
    else { return }
    // Behind --flag= comes its value, and the file behind -o FORMAT=.
    let parts = current.pieces("=", keepingEmpty: true).map(String.init)
    let earlier = Earlier(arguments.dropFirst().dropLast(), command.flags)
    var flag = earlier.open
    var values = parts.count
    if flag == nil, earlier.takesFlags, current.hasPrefix("-") {
      flag = command.flags.first { $0.names.contains(parts[0]) }
      values -= 1
      if values == 0 { words.list = command.flags.map { ($0.names.last ?? "", $0.help) } }
    } else if flag == nil {
      words = try command.words(behind: earlier.count)
    }
    if let flag, values == 1 { words = try command.words(of: flag) }
    if let flag, values > 1 { words = Placeholder.Words(areFiles: flag.id == "--output") }
    let start = parts.last ?? ""
    if flag?.value == "RULE", let comma = start.lastIndex(of: ",") {
      let before = String(start[...comma])
      words.list = words.list.map { (word: before + $0.word, summary: $0.summary) }
    }
    keep(startingWith: start)
  }

  private mutating func keep(startingWith start: String) {
    words.list.removeAll { !$0.word.hasPrefix(start) }
  }

  /// bash passes `--fail-on=high` as three words.
  private static func joined(_ arguments: [String]) -> [String] {
    var words: [String] = []
    for word in arguments {
      if let last = words.last, word == "=" || last.hasSuffix("=") && last != "=" {
        words[words.count - 1] = last + word
      } else {
        words.append(word)
      }
    }
    return words
  }

  /// One line for each word, with a tab before its summary; `:files` if files can stand there too.
  var text: String {
    words.list.map { word, summary in summary.isEmpty ? "\(word)\n" : "\(word)\t\(summary)\n" }
      .joined() + (words.areFiles ? ":files\n" : "")
  }

  /// What the arguments before the current one say about it.
  private struct Earlier {
    /// The flag whose value comes next.
    private(set) var open: Flag?
    /// The number of words that are neither flags nor their values.
    private(set) var count = 0
    private(set) var takesFlags = true

    init(_ arguments: some Sequence<String>, _ flags: [Flag]) {
      for word in arguments {
        if open != nil {
          open = nil
        } else if !takesFlags || !word.hasPrefix("-") || word == "-" {
          count += 1
        } else if word == "--" {
          takesFlags = false
        } else if word.hasPrefix("--") {
          open = flags.first { $0.names.contains(word) && $0.value != nil }
        } else {
          // `-qo json`, but not `-ojson`.
          let letters = word.dropFirst()
          let first = letters.firstIndex { letter in
            flags.contains { $0.names.contains("-\(letter)") && $0.value != nil }
          }
          guard let first, letters[first...].count == 1 else { continue }
          open = flags.first { $0.names.contains("-\(letters[first])") }
        }
      }
    }
  }
}

extension Command {
  var flags: [Flag] { Flag.all.filter { $0.commands.contains(name) } }

  /// The formats of a command that writes no report of an audit.
  var pageFormats: [String]? {
    switch name {
    case .diff: ComparisonFormat.allCases.map(\.rawValue)
    case .fleet: FleetFormat.allCases.map(\.rawValue)
    case .survive: SurvivalFormat.allCases.map(\.rawValue)
    default: nil
    }
  }

  /// The arguments of the synopsis, without flags: `["CHECKLIST|FILE", "PATH…"]`.
  var arguments: [String] {
    let words = synopsis.pieces(" ").map { $0.trimming(["[", "]"]) }
    return words.prefix { !$0.hasPrefix("-") && $0 != "flags" }
  }

  fileprivate func words(behind count: Int) throws -> Placeholder.Words {
    let arguments = arguments
    guard let last = arguments.last, count < arguments.count || last.hasSuffix("…") else {
      return Placeholder.Words()
    }
    let argument = count < arguments.count ? arguments[count] : last
    return try Placeholder.words(argument.trimming(["…"])) ?? Placeholder.Words()
  }

  /// The values of a flag; the synopsis tells the formats of commands that have their own.
  fileprivate func words(of flag: Flag) throws -> Placeholder.Words {
    if flag.names.contains("-o"), let formats = pageFormats {
      return Placeholder.Words(list: formats.map { ($0, "") })
    }
    if flag.names.contains("-o"), let start = synopsis.firstRange(of: "[-o ") {
      return try Placeholder.words(String(synopsis[start.upperBound...]).trimming(["]"]))
        ?? Placeholder.Words()
    }
    return try flag.value.flatMap { try Placeholder.words($0) } ?? Placeholder.Words()
  }
}

extension StringProtocol {
  /// The text without these characters at its ends.
  fileprivate func trimming(_ characters: Set<Character>) -> String {
    var text = self[...]
    while let first = text.first, characters.contains(first) { text = text.dropFirst() }
    while let last = text.last, characters.contains(last) { text = text.dropLast() }
    return String(text)
  }
}
