import Text

/// The body of the PEM private key whose first line begins at `start`.
func privateKeyBody(_ bytes: [UInt8], from start: Int) -> Range<Int>? {
  guard matches(bytes, start, "-----BEGIN ") else { return nil }
  let label = "PRIVATE KEY-----" as StaticString
  // The longest label, `ENCRYPTED PRIVATE KEY`, ends well within 40 bytes.
  guard
    let found = (start..<min(start + 40, bytes.count)).first(where: { matches(bytes, $0, label) })
  else { return nil }
  let first = found + label.utf8CodeUnitCount
  var at = first
  // A text that only names the first line of a key, as a pattern or a comment does, has no body.
  let next = bytes[first...].first { $0 != 0x20 }
  let isOnlyNamed = next.map("\"'`.".utf8.contains) ?? false
  while at < bytes.count, !matches(bytes, at, "-----END ") {
    if isOnlyNamed, at - first > 8192 { return nil }
    if matches(bytes, at, "-----BEGIN ") { break }
    at += 1
  }
  if !matches(bytes, at, "-----END ") { return cutKeyBody(bytes, first..<at) }
  // A script may have the first and the last line in two variables.
  let words = bytes[first..<at].split { !Redaction.isBase64($0) }
  if isOnlyNamed, words.allSatisfy({ $0.count < 16 }) { return nil }
  // Something may stand in the place of the key.
  let marks: [StaticString] = ["FAKE", "<", "...", "$", "{", "%s", "*", "["]
  let isStandIn = at - first < 64 && marks.contains(where: Array(bytes[first..<at]).holds)
  return isStandIn ? nil : first..<at
}

/// What there is of a key without a last line: the long words of Base64 that follow its first line.
/// What comes after them belongs to the file.
private func cutKeyBody(_ bytes: [UInt8], _ range: Range<Int>) -> Range<Int>? {
  var (at, end) = (range.lowerBound, range.lowerBound)
  while at < range.upperBound {
    if matches(bytes, at, "\\n") || matches(bytes, at, "\\r") {
      at += 2
    } else if matches(bytes, at, "Proc-Type:") || matches(bytes, at, "DEK-Info:") {
      at =
        bytes[at..<range.upperBound].firstIndex(where: "\n\\\"'".utf8.contains) ?? range.upperBound
    } else if bytes[at] <= 0x20 || "#.".utf8.contains(bytes[at]) {
      at += 1
    } else {
      let word = bytes[at..<range.upperBound].prefix(while: Redaction.isBase64)
      // A word before a colon is the name of a field.
      if word.count < 16 || matches(bytes, word.endIndex, ":") { break }
      (at, end) = (word.endIndex, word.endIndex)
    }
  }
  return end > range.lowerBound ? range.lowerBound..<end : nil
}

/// The parts of a key around the signs that begin comments, without which the file would read otherwise.
func withoutCommentSigns(_ body: Range<Int>, in bytes: [UInt8]) -> [Range<Int>] {
  bytes[body].split(separator: UInt8(ascii: "#")).map(\.indices)
}

/// Whether the base64 text is a PEM file that begins with a private key.
func isEncodedPrivateKey(_ text: ArraySlice<UInt8>) -> Bool {
  // Whole groups of four characters, enough for the longest label.
  let head = text.prefix(min(text.count / 4 * 4, 64))
  guard let decoded = Base64.decode(head) else { return false }
  return String(decoding: decoded, as: UTF8.self).contains("PRIVATE KEY")
}
