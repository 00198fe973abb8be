extension String {
  /// A script or a configuration without the comments that begin with `#` at the start of a word.
  public var withoutComments: String {
    guard hasPrefix("#") || holds("\n#") || holds(" #") || holds("\t#") else { return self }
    var kept: [UInt8] = []
    kept.reserveCapacity(utf8.count)
    var quote: UInt8?
    var isComment = false
    for byte in utf8 {
      if byte == UInt8(ascii: "\n") {
        (quote, isComment) = (nil, false)
      } else if let open = quote {
        if byte == open { quote = nil }
      } else if byte == UInt8(ascii: "\"") || byte == UInt8(ascii: "'") {
        quote = byte
      } else if byte == UInt8(ascii: "#"), kept.last ?? 0 <= 0x20 {
        isComment = true
      }
      if !isComment { kept.append(byte) }
    }
    return String(decoding: kept, as: UTF8.self)
  }
}

extension SourceFile {
  /// Whether the word occurs outside `#` comments.
  public func holdsUncommented(_ word: StaticString) -> Bool {
    bytes.holds(word) && String(decoding: bytes, as: UTF8.self).withoutComments.holds(word)
  }
}
