/// Writes JSON, with members in the order of the calls and an indentation of two spaces.
public struct JSONWriter {
  /// The text, and spaces behind it, so that indenting is only counting.
  private var bytes: [UInt8] = []
  private var depth = 0
  /// Whether the open object or array has nothing in it yet.
  private var isFirst = true
  private var isOnOneLine = false

  public init() {}

  /// Made in parts, because one character beyond ASCII makes the check of a whole part slow.
  public var text: String {
    var (text, start) = ("", 0)
    text.reserveCapacity(size)
    while start < size {
      var end = min(size, start + 2048)
      while end < size, UTF8.isContinuation(bytes[end]) { end += 1 }
      text += String(decoding: bytes[start..<end], as: UTF8.self)
      start = end
    }
    return text
  }

  /// The size of the text in bytes.
  public private(set) var size = 0

  public mutating func object(_ key: String? = nil, _ body: (inout JSONWriter) -> Void) {
    nest("{", "}", key, body)
  }

  /// An object on one line, for long lists.
  public mutating func row(_ body: (inout JSONWriter) -> Void) {
    open()
    isOnOneLine = true
    body(&self)
    close()
    isOnOneLine = false
  }

  public mutating func array(_ key: String? = nil, _ body: (inout JSONWriter) -> Void) {
    nest("[", "]", key, body)
  }

  public mutating func array(_ key: String, _ strings: some Sequence<String>) {
    array(key) { writer in
      for string in strings { writer.string(nil, string) }
    }
  }

  public mutating func string(_ key: String?, _ value: String?) {
    next(key)
    if let value { quote(value) } else { append("null") }
  }

  public mutating func number(_ key: String?, _ value: Int?) {
    next(key)
    guard let value else { return append("null") }
    if (0...9).contains(value) {
      put(Unicode.Scalar(UInt8(0x30 + value)))
    } else {
      append(String(value))
    }
  }

  public mutating func bool(_ key: String?, _ value: Bool) {
    next(key)
    append(value ? "true" : "false")
  }

  private mutating func nest(
    _ open: Unicode.Scalar, _ close: Unicode.Scalar, _ key: String?,
    _ body: (inout JSONWriter) -> Void
  ) {
    self.open(key, open)
    body(&self)
    self.close(close)
  }

  /// Begins an object, whose members follow until `close`.
  public mutating func open(_ key: String? = nil, _ sign: Unicode.Scalar = "{") {
    next(key)
    put(sign)
    depth += 1
    isFirst = true
  }

  public mutating func close(_ sign: Unicode.Scalar = "}") {
    depth -= 1
    if !isFirst, !isOnOneLine { put("\n", spaces: 2 * depth) }
    isFirst = false
    put(sign)
  }

  private mutating func next(_ key: String?) {
    if depth > 0 {
      if !isFirst { put(",", spaces: isOnOneLine ? 1 : 0) }
      if !isOnOneLine { put("\n", spaces: 2 * depth) }
      isFirst = false
    }
    if let key {
      quote(key)
      put(":", spaces: 1)
    }
  }

  /// Lengthens the text by so many spaces, and returns the place of the first.
  @inline(__always) private mutating func extend(by count: Int) -> Int {
    size += count
    if size > bytes.count { grow() }
    return size - count
  }

  private static let spaces = [UInt8](repeating: 0x20, count: 1024)

  @inline(never) private mutating func grow() {
    // Reserved pages cost nothing until they are written, and most reports then need no copy.
    if size > 1 << 12, bytes.capacity < 1 << 20 { bytes.reserveCapacity(1 << 20) }
    while bytes.count < size { bytes += Self.spaces }
  }

  @inline(__always) private mutating func put(_ sign: Unicode.Scalar, spaces: Int = 0) {
    bytes[extend(by: 1 + spaces)] = UInt8(ascii: sign)
  }

  private mutating func copy(_ run: Slice<UnsafeBufferPointer<UInt8>>) {
    let start = extend(by: run.count)
    bytes.withUnsafeMutableBytes {
      UnsafeMutableRawBufferPointer(rebasing: $0[start...])
        .copyMemory(from: UnsafeRawBufferPointer(UnsafeBufferPointer(rebasing: run)))
    }
  }

  private mutating func append(_ text: String) {
    var text = text
    text.withUTF8 { copy($0[...]) }
  }

  /// Escapes a string as in RFC 8259, section 7, and also invisible and control characters.
  private mutating func quote(_ value: String) {
    var value = value
    value.withUTF8 { text in
      if Self.firstToEscape(in: text, from: 0) == nil { return quote(plain: text) }
      put("\"")
      // Runs of plain characters are copied whole.
      var start = 0
      while let at = Self.firstToEscape(in: text, from: start) {
        copy(text[start..<at])
        start = at + Self.length(from: text[at])
        escape(text[at..<start])
      }
      copy(text[start...])
      put("\"")
    }
  }

  @inline(__always) private mutating func quote(plain text: UnsafeBufferPointer<UInt8>) {
    let start = extend(by: text.count + 2)
    bytes.withUnsafeMutableBufferPointer { all in
      guard let place = all.baseAddress?.advanced(by: start) else { return }
      (place[0], place[text.count + 1]) = (UInt8(ascii: "\""), UInt8(ascii: "\""))
      if let first = text.baseAddress { (place + 1).update(from: first, count: text.count) }
    }
  }

  private static func firstToEscape(in text: UnsafeBufferPointer<UInt8>, from start: Int) -> Int? {
    var at = start
    while at &+ ByteBlock.scalarCount <= text.count {
      let block = ByteBlock(text, at: at)
      let outside = (block .< ByteBlock(repeating: 0x20)) .| (block .> ByteBlock(repeating: 0x7E))
      if (outside .| block.matches(0x22) .| block.matches(0x5C)).hasAny { break }
      at &+= ByteBlock.scalarCount
    }
    while at < text.count, isPlain(text[at]) { at &+= 1 }
    return at < text.count ? at : nil
  }

  private static func isPlain(_ byte: UInt8) -> Bool {
    byte >= 0x20 && byte < 0x7F && byte != UInt8(ascii: "\"") && byte != UInt8(ascii: "\\")
  }

  /// How many bytes the character has that begins with `first`.
  private static func length(from first: UInt8) -> Int {
    max(1, (~first).leadingZeroBitCount)
  }

  /// Writes one character that is not plain.
  private mutating func escape(_ character: Slice<UnsafeBufferPointer<UInt8>>) {
    for scalar in String(decoding: character, as: UTF8.self).unicodeScalars {
      switch scalar {
      case "\"": append("\\\"")
      case "\\": append("\\\\")
      case "\n": append("\\n")
      case "\r": append("\\r")
      case "\t": append("\\t")
      default:
        switch scalar.properties.generalCategory {
        case .control, .format, .lineSeparator, .paragraphSeparator, .privateUse, .unassigned:
          for unit in String(scalar).utf16 {
            let digits = String(unit, radix: 16)
            append("\\u" + String(repeating: "0", count: 4 - digits.count) + digits)
          }
        default: copy(character)
        }
      }
    }
  }
}
