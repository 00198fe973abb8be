import Text

/// The punctuation of JSON (RFC 8259), which YAML is more lenient about.
enum JSONPunctuation {
  /// The line of the first comma that is missing or too many; nil if there is none, or if the text has
  /// comments or placeholders, and so is not read as JSON.
  static func mistake(in text: String) -> (line: Int, words: String)? {
    var (line, last, found) = (1, UInt8(0), (line: Int, words: String)?.none)
    var (isInString, isEscaped) = (false, false)
    var lineOfLast = 1
    for byte in text.utf8 {
      if byte == 0x0A { line += 1 }
      if isInString {
        isInString = isEscaped || byte != UInt8(ascii: "\"")
        isEscaped = !isEscaped && byte == UInt8(ascii: "\\")
        continue
      }
      if byte <= 0x20 { continue }
      guard "{}[],:\"+-.0123456789Eaeflnrstu".utf8.contains(byte),
        last != 0 || "{[".utf8.contains(byte), !(byte == last && byte == UInt8(ascii: "{"))
      else { return nil }
      if last == UInt8(ascii: ","), "}]".utf8.contains(byte) {
        found = found ?? (lineOfLast, "a trailing comma")
      } else if byte == UInt8(ascii: "\""), last != 0, !"{[,:".utf8.contains(last),
        line > lineOfLast
      {
        found = found ?? (lineOfLast, "a missing comma")
      }
      isInString = byte == UInt8(ascii: "\"")
      (last, lineOfLast) = (byte, line)
    }
    return found
  }
}
