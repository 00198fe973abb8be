extension Location {
  /// The comment beside or above the place, when it says why the value is as it is: `replicas: 1  # Do
  /// not scale up`. Comments that only name a field, and values that are commented out, say nothing.
  public var reason: String? {
    let place = outermostValue
    let bytes = place.file.bytes
    let end = place.offset + place.length
    guard place.offset >= 0, place.offset <= end, end <= bytes.count,
      !bytes[place.offset..<end].contains(Self.lineFeed)
    else { return nil }
    let comment =
      Self.beside(end, in: bytes) ?? Self.above(place.offset, in: bytes)
      ?? Self.aboveContext(of: place.offset, in: bytes)
      ?? Self.aboveObject(of: place.offset, in: bytes)
    guard let comment, !Self.asksForMore(comment, than: bytes[place.offset..<end]) else {
      return nil
    }
    return Self.shortened(comment)
  }

  /// The comment at the end of the line of the place, whatever it says.
  public var commentBeside: String? {
    let place = outermostValue
    let end = place.offset + place.length
    guard place.offset >= 0, place.offset <= end, end <= place.file.bytes.count,
      !place.hasSeveralLines, let comment = Self.comment(after: end, in: place.file.bytes)
    else { return nil }
    return String(decoding: comment, as: UTF8.self)
  }

  /// The key of a value that is in the line of its key: `host` for `- host: HOST`.
  public var keyBefore: String? {
    let place = outermostValue
    let bytes = place.file.bytes
    guard place.offset >= 0, place.offset <= bytes.count,
      let start = Self.lineFeed(before: place.offset, in: bytes)
    else { return nil }
    let words = String(decoding: bytes[start..<place.offset], as: UTF8.self).pieces(
      atAnyOf: " \n{\"'")
    return words.last.flatMap { $0.hasSuffix(":") ? String($0.dropLast()) : nil }
  }

  /// The comment in the line above a password, or above the line of its user, whatever it says.
  public var commentAboveLogin: Substring? {
    let place = outermostValue
    let bytes = place.file.bytes
    guard place.offset >= 0, place.offset <= bytes.count else { return nil }
    let before = bytes[max(0, place.offset - Self.longest * 3)..<place.offset]
    let lines = String(decoding: before, as: UTF8.self).pieces("\n", keepingEmpty: true)
    let above = lines.dropLast().suffix(2).last { $0.holds("#") || !$0.holds("user") }
    return above?.drop { $0 == " " }.hasPrefix("#") == true ? above : nil
  }

  /// `Should be at least 2 in production` speaks against the value 1, not for it.
  private static func asksForMore(_ comment: String, than value: ArraySlice<UInt8>) -> Bool {
    guard let number = Int(String(decoding: value, as: UTF8.self)) else { return false }
    return comment.lowercased().pieces(around: "be at least ").dropFirst().contains { rest in
      let least = Int(rest.prefix(while: \.isNumber)) ?? number
      return least > number
    }
  }

  /// People explain root, privileges and profiles above the securityContext that has them.
  private static func aboveContext(of offset: Int, in bytes: [UInt8]) -> String? {
    let lines = bytes[max(0, offset - longest * 2)..<offset].split(separator: lineFeed)
    func depth(_ line: ArraySlice<UInt8>) -> Int { line.prefix { $0 == 0x20 }.count }
    guard let own = lines.last, var parent = lines.last(where: { depth($0) < depth(own) })
    else { return nil }
    var signs: [StaticString] = ["root", "privileg"]
    if parent.reversed().starts(with: "Profile:".utf8.reversed()) {
      signs = ["unconfined", "denie", "block", "crash"]
      let inner = depth(parent)
      parent = lines.last { depth($0) < inner } ?? parent
    }
    guard parent.dropFirst(depth(parent)).starts(with: "securityContext:".utf8),
      let comment = above(parent.startIndex, in: bytes)
    else { return nil }
    return signs.contains(where: comment.lowercased().holds) ? comment : nil
  }

  /// People explain the number of replicas above the object.
  private static func aboveObject(of offset: Int, in bytes: [UInt8]) -> String? {
    let lines = bytes[max(0, offset - longest * 4)..<offset].split(separator: lineFeed)
    guard lines.last?.starts(with: "  replicas:".utf8) == true,
      let first = lines.last(where: { $0.starts(with: firstField) || $0.starts(with: "---".utf8) }),
      first.starts(with: firstField),
      let comment = above(first.startIndex, in: bytes, isOfObject: true)
    else { return nil }
    return ["one replica", "single replica"].contains(where: comment.lowercased().holds)
      ? comment : nil
  }

  private static let lineFeed = UInt8(ascii: "\n")
  private static let sign = UInt8(ascii: "#")
  /// A comment above it is about the whole object, as one above `- hostname:` is about the machine.
  private static let firstField = "apiVersion:".utf8
  /// More than this is no remark on one value.
  private static let mostLines = 4
  private static let longest = 160

  private static func beside(_ end: Int, in bytes: [UInt8]) -> String? {
    comment(after: end, in: bytes).flatMap { checked($0) }
  }

  private static func comment(after end: Int, in bytes: [UInt8]) -> ArraySlice<UInt8>? {
    let line = bytes[end...].prefix(longest * 2).prefix { $0 != lineFeed }
    let start = line.indices.first { index in
      bytes[index] == sign && index > end && bytes[index - 1] <= 0x20
    }
    return start.map { line[$0...] }
  }

  private static func above(_ offset: Int, in bytes: [UInt8], isOfObject: Bool = false) -> String? {
    guard var end = lineFeed(before: offset, in: bytes),
      isOfObject || !bytes[(end + 1)...].starts(with: firstField),
      !bytes[(end + 1)...].drop(while: { $0 == 0x20 }).starts(with: "- hostname:".utf8)
    else { return nil }
    var text: [UInt8] = []
    // What the nearest lines say, from the start of a sentence if one is near.
    var whole: [UInt8] = []
    for count in 1...mostLines * 2 {
      guard end > 0 else { break }
      guard let before = lineFeed(before: end, in: bytes) else { break }
      let start = before == 0 && bytes[0] != lineFeed ? 0 : before + 1
      let line = bytes[start..<end].drop { $0 <= 0x20 }
      guard line.first == sign else { break }
      // A waiver gives a reason to the report, not to whoever fixes what is open again.
      let words = line.drop { $0 == sign }
      // What stands above YAML that is commented out is about that.
      if !text.isEmpty, isCode(words) { break }
      if !words.drop(while: { $0 == 0x20 }).starts(with: "kready:".utf8) {
        text = Array(words) + (isBetweenSentences(words, text) ? ".".utf8 : "".utf8) + text
      }
      end = max(0, start - 1)
      let isStart = text.first { $0 > 0x20 }.map { (0x41...0x5A).contains($0) } ?? false
      if count <= mostLines || isStart { whole = text }
      if count >= mostLines, isStart { break }
    }
    return whole.isEmpty ? nil : checked(whole[...])
  }

  /// Whether a line lacks its full stop: the next one begins with a word that only starts sentences.
  private static func isBetweenSentences(_ line: ArraySlice<UInt8>, _ next: [UInt8]) -> Bool {
    guard let last = line.last, last == UInt8(ascii: ")") || (0x61...0x7A).contains(last) else {
      return false
    }
    let start = next.drop { $0 == 0x20 }
    return ["The ", "This ", "It ", "We ", "NOTE", "Note:", "WARNING"].contains {
      start.starts(with: $0.utf8)
    }
  }

  /// Whether it looks like `- name: A`, or like an indented `value: b`; `ref: URL` is part of a remark.
  private static func isCode(_ comment: ArraySlice<UInt8>) -> Bool {
    let words = String(decoding: comment, as: UTF8.self).pieces(" ")
    let pair = words.drop { $0 == "-" }
    return pair.count == 2 && pair.first?.hasSuffix(":") == true && pair.last?.holds("://") != true
      && (pair.count < words.count || comment.starts(with: "  ".utf8))
  }

  /// The end of the line before, or the start of the file; nil if it is too far away for a remark.
  private static func lineFeed(before offset: Int, in bytes: [UInt8]) -> Int? {
    let start = max(0, offset - longest * 4)
    return bytes[start..<offset].lastIndex(of: lineFeed) ?? (start == 0 ? 0 : nil)
  }

  private static func checked(_ comment: ArraySlice<UInt8>) -> String? {
    let text = String(decoding: comment.drop { $0 == sign || $0 <= 0x20 }, as: UTF8.self)
    // `read-only` is no warning.
    let words = text.lowercased().split { !$0.isLetter && $0 != "'" && $0 != "-" }
    if ["only 1", "only one"].contains(
      text.lowercased().pieces(atAnyOf: " .!\r").joined(separator: " "))
    {
      return text
    }
    let isDecision = ["One pod. ", "One replica. ", "Single replica: "].contains(
      where: text.hasPrefix)
    guard words.count > 2, isDecision || words.contains(where: { reasons.contains(String($0)) }),
      !text.hasPrefix("kready:"),
      // helm-docs takes such a comment for the description of a value.
      !text.hasPrefix("-- ")
    else { return nil }
    return text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
  }

  private static func shortened(_ line: String) -> String {
    if line.count <= longest { return line }
    let start = line.prefix(longest)
    return "\(start[..<(start.lastIndex(of: " ") ?? start.endIndex)]) …"
  }

  /// Words with which people give reasons and warnings.
  private static let reasons: Set<String> = [
    "because", "since", "must", "mustn't", "not", "don't", "never", "only", "cannot", "can't",
    "need", "needs", "needed", "require", "requires", "required", "otherwise", "avoid", "breaks",
    "conflict", "conflicts", "unsupported", "singleton", "intentional", "intentionally",
    "deliberately", "purpose", "so", "access", "would", "twice", "able",
    // French, German, Spanish and Portuguese.
    "parce", "seul", "seule", "weil", "nur", "porque", "apenas",
  ]
}
