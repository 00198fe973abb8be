import Text

/// Makes a printable excerpt of the line with a mistake.
///
/// What cannot be read cannot be redacted by its structure. So a value is shown only where the
/// kind of its document, the keys above it and the words beside it leave no doubt that it is
/// public; else nothing is left of it but its quotes and brackets.
struct ExcerptMaker {
  private let bytes: [UInt8]
  private let place: Int
  private let line: Range<Int>

  /// More bytes than this of a line are of no help.
  private static let reach = 400
  /// Stands for a byte that is left out; no byte of UTF-8.
  private static let nothing: UInt8 = 0xFF
  /// More lines than this are not looked at for the keys above.
  private static let deepest = 2_000

  static func excerpt(at location: Location) -> Excerpt? {
    guard location.file.enclosing == nil, !location.file.bytes.isEmpty else { return nil }
    return ExcerptMaker(location).excerpt
  }

  private init(_ location: Location) {
    bytes = location.file.bytes
    place = max(0, min(location.offset, bytes.count))
    line = Self.line(around: place, in: bytes)
  }

  private var excerpt: Excerpt? {
    var text = Array(bytes[line])
    let shown = shownPrefix
    for index in text.indices where index >= shown && !staysVisible(index, in: text) {
      // One star for a character, however many bytes it has.
      text[index] = text[index] & 0xC0 == 0x80 ? Self.nothing : UInt8(ascii: "*")
    }
    maskRandomWords(&text)
    var range = max(0, place - line.lowerBound - Self.reach)..<text.count
    range = range.lowerBound..<min(range.upperBound, place - line.lowerBound + Self.reach)
    // A character is shown as a whole or not at all.
    while range.lowerBound > 0, range.count > 0, text[range.lowerBound] & 0xC0 == 0x80 {
      range = range.lowerBound + 1..<range.upperBound
    }
    let before = text[range].prefix(max(0, place - line.lowerBound - range.lowerBound))
    return Excerpt(
      line: Self.string(text[range]), offset: Self.string(before).unicodeScalars.count)
  }

  private static func string(_ bytes: ArraySlice<UInt8>) -> String {
    String(decoding: bytes.filter { $0 != nothing }, as: UTF8.self)
  }

  /// Blanks, quotes, brackets and what the mistake itself is about.
  private func staysVisible(_ index: Int, in text: [UInt8]) -> Bool {
    let byte = text[index]
    if byte <= 0x20 || line.lowerBound + index == place && byte < 0x80 && !Self.isWord(byte) {
      return true
    }
    switch byte {
    case UInt8(ascii: "\""), UInt8(ascii: "'"), UInt8(ascii: "["), UInt8(ascii: "]"),
      UInt8(ascii: "{"), UInt8(ascii: "}"), UInt8(ascii: ","):
      return true
    case UInt8(ascii: ":"): return index + 1 >= text.count || text[index + 1] <= 0x20
    default: return false
    }
  }

  /// How much of the line is shown as it is.
  private var shownPrefix: Int {
    if isMark || listsManifest && !isSecretDocument { return line.count }
    let key = Self.key(in: line, of: bytes)
    if isSecretDocument || isUnderSecretKey || isNamedSecret {
      if continuesSecret { return 0 }
      return key.map { $0.upperBound - line.lowerBound } ?? 0
    }
    let comment = bytes.firstPlace(of: " #", in: line).map { $0 + 2 - line.lowerBound }
    // A password that is not encoded hides where the login of a URL ends.
    let scheme: Int? = bytes.firstPlace(of: "://", in: line)
    let hasLogin = bytes[line].contains(UInt8(ascii: "@"))
    let login: Int? = hasLogin ? scheme.map { $0 + 3 - line.lowerBound } : nil
    return min(firstSecretWord ?? line.count, comment ?? line.count, login ?? line.count)
  }

  /// A line that version control or a template left has no value.
  private var isMark: Bool {
    let text = bytes[line].drop { $0 <= 0x20 }
    return text.starts(with: "<<<<<<<".utf8) || text.starts(with: ">>>>>>>".utf8)
      || text.starts(with: "=======".utf8) || text.starts(with: "---".utf8)
      || text.starts(with: "{{".utf8) || text.starts(with: "%YAML".utf8)
  }

  /// `- external-secret.yaml`, as in a kustomization.
  private var listsManifest: Bool {
    let words = String(decoding: bytes[line], as: UTF8.self).pieces(atAnyOf: " \t\r")
    return words.count == 2 && words[0] == "-" && words[1].isYAMLFile
      && words[1].allSatisfy { $0.isLowercase || "-_./".contains($0) }
  }

  /// Whether the document is of a kind that holds secrets, or does not tell its kind.
  private var isSecretDocument: Bool {
    var kinds: [String] = []
    var (hasTopKeys, hasTopKind) = (false, false)
    var line = firstLine
    while line.lowerBound < bytes.count {
      let isAtTop = bytes[line].first.map { $0 != UInt8(ascii: "-") && Self.isWord($0) } == true
      hasTopKeys = hasTopKeys || isAtTop
      hasTopKind = hasTopKind || bytes[line].starts(with: "kind".utf8)
      if let kind = Self.kind(in: line, of: bytes) { kinds.append(kind) }
      let next = Self.nextLine(line, in: bytes)
      if next.lowerBound <= line.lowerBound || Self.isSeparator(next, in: bytes) { break }
      line = next
    }
    // A kind deeper down may be that of a reference or of an embedded manifest.
    return kinds.isEmpty || hasTopKeys && !hasTopKind
      || kinds.contains { $0.hasSuffix("Secret") || $0.hasPrefix("Encryption") || $0 == "Config" }
  }

  private var firstLine: Range<Int> {
    var first = line
    while first.lowerBound > 0, !Self.isSeparator(first, in: bytes) {
      first = Self.previousLine(first, in: bytes)
    }
    return first
  }

  /// Whether a key that this line lies under, or its own, speaks of secrets.
  private var isUnderSecretKey: Bool {
    var depth = Int.max
    var line = self.line
    for _ in 0..<Self.deepest {
      let indent = Self.indent(of: line, in: bytes)
      if indent < depth || line == self.line {
        depth = indent
        if let key = Self.key(in: line, of: bytes), Self.mayHoldSecret(bytes[key]) { return true }
      }
      if line.lowerBound == 0 || Self.isSeparator(line, in: bytes) { return false }
      repeat {
        line = Self.previousLine(line, in: bytes)
      } while line.lowerBound > 0 && bytes[line].allSatisfy { $0 <= 0x20 }
    }
    return true
  }

  /// Whether the line lies within a value that may be secret, so that its key may be none.
  private var continuesSecret: Bool {
    var depth = Self.indent(of: line, in: bytes)
    var above = line
    for _ in 0..<Self.deepest where depth > 0 && above.lowerBound > 0 {
      above = Self.previousLine(above, in: bytes)
      guard let key = Self.key(in: above, of: bytes), key.lowerBound - above.lowerBound < depth
      else { continue }
      depth = key.lowerBound - above.lowerBound
      let value = bytes[key.upperBound..<above.upperBound].drop { $0 != UInt8(ascii: ":") }
        .dropFirst()
      if let first = value.first(where: { $0 > 0x20 }), !"#&{[".utf8.contains(first) {
        return Self.mayHoldSecret(bytes[key]) || isSecretDocument
      }
    }
    return false
  }

  /// Variables and command lines have secrets under any name.
  private static func mayHoldSecret(_ key: ArraySlice<UInt8>) -> Bool {
    speaks(key) || ["value", "args", "command"].contains { key.elementsEqual($0.utf8) }
  }

  /// Whether this is the value of a variable whose name beside it speaks of a secret.
  private var isNamedSecret: Bool {
    let neighbours = [Self.previousLine(line, in: bytes), Self.nextLine(line, in: bytes)]
    // Without a key, the line may be an item or the rest of the value above it.
    let above = Self.key(in: line, of: bytes) == nil ? Self.key(in: neighbours[0], of: bytes) : nil
    return neighbours.contains { Self.speaks(bytes[$0]) }
      || above.map { Self.mayHoldSecret(bytes[$0]) } == true
  }

  /// Where the word begins behind which the line may hold a secret.
  private var firstSecretWord: Int? {
    var start = line.lowerBound
    while start < line.upperBound {
      guard Self.isWord(bytes[start]) else {
        start += 1
        continue
      }
      var end = start
      while end < line.upperBound, Self.isWord(bytes[end]) { end += 1 }
      if Self.speaks(bytes[start..<end]) { return end - line.lowerBound }
      start = end
    }
    return nil
  }

  /// Long words of letters and digits are keys and tokens more often than names.
  private func maskRandomWords(_ text: inout [UInt8]) {
    var start = 0
    while start < text.count {
      var end = start
      while end < text.count, Self.isWord(text[end]) { end += 1 }
      let word = text[start..<end]
      let digits = word.count { $0 >= 48 && $0 <= 57 }
      if word.count >= 20, digits >= 2, digits * 10 >= word.count {
        for index in start..<end { text[index] = UInt8(ascii: "*") }
      }
      start = end + 1
    }
  }
}
