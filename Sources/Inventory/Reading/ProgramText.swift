import Text

/// Source code in a ConfigMap or in the arguments of a container. Unlike a shell or a file of settings, a
/// program can write a credential only between quotes.
enum ProgramText {
  private static let endings: [Substring] = [
    "py", "js", "mjs", "cjs", "ts", "ps1", "rb", "go", "lua", "php", "pl", "pm", "groovy", "java",
  ]

  /// Whether the name of a file or its `#!` line tells such a language.
  static func isOne(named name: String, _ text: String) -> Bool {
    name.holds(".") && endings.contains(name.lastPiece("."))
      || text.hasPrefix("#!")
        && text.prefix { $0 != "\n" }.pieces(" ").contains(where: isInterpreter)
  }

  /// Whether the argument that follows these is a program, as after `python3 -u -c`.
  static func follows(_ arguments: [String]) -> Bool {
    ["-c", "-e"].contains(arguments.last)
      && arguments.last { !$0.hasPrefix("-") }.map { isInterpreter($0[...]) } == true
  }

  private static func isInterpreter(_ path: Substring) -> Bool {
    let name = path.lastPiece("/")
    return name.hasPrefix("python") || ["node", "ruby", "perl", "pwsh"].contains(name)
  }

  /// The assignments that stand in the strings of a program, or whose value no name of a variable
  /// resembles.
  static func literals(
    among assignments: [NamedValue], in bytes: [UInt8], _ range: Range<Int>
  ) -> [NamedValue] {
    var scanner = StringScanner(bytes: bytes, range: range)
    return assignments.sorted { $0.value.lowerBound < $1.value.lowerBound }.filter {
      let start = $0.value.lowerBound
      let word = bytes[$0.value].prefix { $0 != UInt8(ascii: ")") }
      return NamedValues.isQuote(bytes[start - 1]) || scanner.isInString(at: start)
        || scanner.isQuotedInLine(at: start)
        || LiteralCredential.looksGenerated(String(decoding: word, as: UTF8.self), shortest: 12)
    }
  }
}

/// Follows the strings and comments that the usual languages have in common, in one pass.
private struct StringScanner {
  private let bytes: [UInt8]
  private let range: Range<Int>
  /// Whether the program itself is written between double quotes, or between single ones.
  private let isEscaped: Bool
  private let isDoubled: Bool
  private var knowsComments = true
  private var at: Int
  /// What ends the string or comment at `at`; empty in code.
  private var end: ArraySlice<UInt8> = []
  private var isComment = false
  /// The last byte of code that is no blank.
  private var last: UInt8?
  private var beforeLast: UInt8?

  init(bytes: [UInt8], range: Range<Int>) {
    (self.bytes, self.range, at) = (bytes, range, range.lowerBound)
    isEscaped = bytes[..<at].last == UInt8(ascii: "\"")
    isDoubled = bytes[..<at].last == UInt8(ascii: "'")
  }

  /// The places must be asked for in their order.
  mutating func isInString(at place: Int) -> Bool {
    while at < place {
      if isDoubled, rest.starts(with: "''".utf8) { at += 1 }
      at += end.isEmpty ? readCode() : readText()
    }
    return !end.isEmpty && !isComment
  }

  /// Whether a string begins and ends around the place in its own line. This holds also where `#` or `//`
  /// is an operator, or a regular expression has a quote.
  func isQuotedInLine(at place: Int) -> Bool {
    var line = self
    line.at = NamedValues.startOfLine(at: place, in: bytes, from: range.lowerBound)
    (line.end, line.knowsComments) = ([], false)
    guard place - line.at < 200, line.isInString(at: place), line.end.count == 1 else {
      return false
    }
    return line.rest.prefix(200).prefix { $0 != UInt8(ascii: "\n") }.contains(
      where: line.end.contains)
  }

  private var rest: ArraySlice<UInt8> { bytes[at..<range.upperBound] }

  /// Both return how many bytes they have read.
  private mutating func readText() -> Int {
    let isBreak = isEscaped ? rest.starts(with: "\\n".utf8) : bytes[at] == UInt8(ascii: "\n")
    // Only a backquote begins a string of several lines alone.
    if isBreak, end.count == 1, end.first != UInt8(ascii: "`") {
      end = []
    } else if rest.starts(with: end) {
      defer { end = [] }
      return end.count
    } else if bytes[at] == UInt8(ascii: "\\"), !isComment {
      if !isEscaped { return 2 }
      if rest.starts(with: #"\\"#.utf8) { return rest.dropFirst(2).first == bytes[at] ? 4 : 3 }
    }
    return 1
  }

  private mutating func readCode() -> Int {
    let byte = bytes[at]
    defer { if byte > 0x20 { (beforeLast, last) = (last, byte) } }
    isComment = knowsComments && (byte == UInt8(ascii: "#") || rest.starts(with: "//".utf8))
    if isComment {
      // No program has this byte, so only the line ends the comment.
      end = [0]
    } else if NamedValues.isQuote(byte) || byte == UInt8(ascii: "`") {
      let quotes: [UInt8] =
        isEscaped && byte == UInt8(ascii: "\"")
        ? [byte, 0x5C, byte, 0x5C, byte]
        : Array(repeating: byte, count: isDoubled && byte == UInt8(ascii: "'") ? 5 : 3)
      let isLong = rest.starts(with: quotes)
      // PowerShell's `@"` ends at `"@`.
      end = isLong ? quotes[...] : last == UInt8(ascii: "@") ? [byte, 0x40] : [byte]
      // The documentation of a function of Python, but not the value after a key in quotes.
      isComment =
        isLong && (last ?? 0x3A) == 0x3A && bytes[..<at].suffix(2).allSatisfy { $0 <= 0x20 }
        && !NamedValues.isQuote(beforeLast ?? 0)
      return isLong ? quotes.count : 1
    } else if rest.starts(with: "<<".utf8) {
      // A here-document of Ruby, Perl or PHP ends with its name.
      let name = rest.prefix(40).drop(while: "<~-'\"".utf8.contains).prefix {
        $0 >= 0x41 && $0 <= 0x5A || $0 == UInt8(ascii: "_")
      }
      guard name.count > 1 else { return 2 }
      end = name
      return name.endIndex - at
    }
    return 1
  }
}
