import Text
import YAML

/// Writes objects as YAML that every reader takes alike, and remembers where each value is from.
struct Writer {
  /// Whether the keys of mappings are sorted, as kubectl prints them.
  let sortsKeys: Bool
  private(set) var bytes: [UInt8] = []
  private(set) var origins = Origins()

  init(sortsKeys: Bool) { self.sortsKeys = sortsKeys }

  /// Adds a document.
  mutating func write(_ object: Value) {
    if !bytes.isEmpty { put("---\n") }
    write(object, indent: 0, isInline: false)
  }

  private mutating func put(_ text: StaticString) {
    text.withUTF8Buffer { bytes.append(contentsOf: $0) }
  }

  private mutating func note(_ place: Location) { origins.append(bytes.count, place) }

  private mutating func pad(_ indent: Int) {
    bytes.append(contentsOf: repeatElement(UInt8(ascii: " "), count: indent))
  }

  /// Writes a value and a line break; `isInline` where its first line is begun already.
  private mutating func write(_ value: Value, indent: Int, isInline: Bool) {
    switch value.content {
    case .null, .scalar:
      note(value.place)
      scalar(value, indent: indent)
    case .mapping(let fields) where fields.isEmpty:
      note(value.place)
      put("{}\n")
    case .list(let items) where items.isEmpty:
      note(value.place)
      put("[]\n")
    case .mapping(let fields):
      let fields =
        sortsKeys ? fields.sorted { $0.key.utf8.lexicographicallyPrecedes($1.key.utf8) } : fields
      for (index, field) in fields.enumerated() {
        if index > 0 || !isInline { pad(indent) }
        note(field.keyPlace)
        text(field.key, isKey: true)
        bytes.append(UInt8(ascii: ":"))
        entry(field.value, indent: indent)
      }
    case .list(let items):
      for (index, item) in items.enumerated() {
        if index > 0 || !isInline { pad(indent) }
        note(index == 0 ? value.place : item.place)
        put("- ")
        write(item, indent: indent + 2, isInline: true)
      }
    }
  }

  private mutating func entry(_ value: Value, indent: Int) {
    switch value.content {
    case .mapping(let fields) where !fields.isEmpty:
      bytes.append(UInt8(ascii: "\n"))
      write(value, indent: indent + 2, isInline: false)
    case .list(let items) where !items.isEmpty:
      bytes.append(UInt8(ascii: "\n"))
      write(value, indent: indent, isInline: false)
    default:
      bytes.append(UInt8(ascii: " "))
      write(value, indent: indent, isInline: true)
    }
  }

  private mutating func scalar(_ value: Value, indent: Int) {
    guard case .scalar(let scalar) = value.content else { return put("null\n") }
    switch scalar.meaning {
    case .null: put("null")
    case .bool(let value): put(value ? "true" : "false")
    case .integer(let value): bytes.append(contentsOf: String(value).utf8)
    case .unsigned(let value): bytes.append(contentsOf: String(value).utf8)
    case .float(let value): bytes.append(contentsOf: jsonText(value).utf8)
    case .time(let time): text(time, isKey: false)
    case .string where Self.isBlock(scalar.text):
      return block(scalar.text, from: value.place, indent: indent + 2)
    case .string: text(scalar.text, isKey: false)
    }
    bytes.append(UInt8(ascii: "\n"))
  }

  /// Whether a text reads best, and reads back the same, as a literal block.
  private static func isBlock(_ text: String) -> Bool {
    guard text.holds("\n"), let first = text.utf8.first,
      first != UInt8(ascii: " "), first != UInt8(ascii: "\n"), first != UInt8(ascii: "\t")
    else { return false }
    var text = text
    let isPrintable = text.withUTF8 { bytes in
      bytes.allSatisfy { $0 &- 0x20 < 0x5F || $0 == UInt8(ascii: "\n") }
    }
    if isPrintable { return true }
    return text.unicodeScalars.allSatisfy { scalar in
      scalar == "\n" || scalar == "\t"
        || (scalar.value >= 0x20 && !(0x7F...0x9F).contains(scalar.value)
          && !scalar.isInvisible && scalar.value != 0x2028 && scalar.value != 0x2029)
    }
  }

  private mutating func block(_ text: String, from place: Location, indent: Int) {
    let utf8 = Array(text.utf8)
    var end = utf8.count
    while end > 0, utf8[end - 1] == UInt8(ascii: "\n") { end -= 1 }
    switch utf8.count - end {
    case 0: put("|-\n")
    case 1: put("|\n")
    default: put("|+\n")
    }
    var source = BlockLines(place)
    var start = 0
    while start <= end {
      let line = utf8[start..<(utf8.firstPlace(ofAny: "\n", in: start..<end) ?? end)]
      start = line.endIndex + 1
      let written = source?.next(line)
      if !line.isEmpty {
        pad(indent)
        if let written { origins.append(bytes.count, written.place, isVerbatim: written.isSame) }
        bytes.append(contentsOf: line)
      }
      bytes.append(UInt8(ascii: "\n"))
    }
    if utf8.count - end > 1 {
      bytes.append(contentsOf: repeatElement(UInt8(ascii: "\n"), count: utf8.count - end - 1))
    }
  }

  /// A string, in quotes unless each reader takes it for one.
  private mutating func text(_ text: String, isKey: Bool) {
    if PlainText.isSafe(text) {
      var text = text
      text.withUTF8 { bytes.append(contentsOf: $0) }
    } else {
      JSONText.append(text, to: &bytes)
    }
  }
}

/// Which strings need no quotes.
private enum PlainText {
  /// Letters, digits and a few signs; nothing that YAML 1.1 or 1.2 could take for a number, a date,
  /// a truth value or syntax.
  static func isSafe(_ text: String) -> Bool {
    var text = text
    return text.withUTF8(isSafe)
  }

  private static func isSafe(_ utf8: UnsafeBufferPointer<UInt8>) -> Bool {
    guard let first = utf8.first, isLetter(first) || first == UInt8(ascii: "/") else {
      return false
    }
    if utf8.count <= 5, words.contains(String(decoding: utf8, as: UTF8.self).lowercased()) {
      return false
    }
    var last = first
    for byte in utf8 {
      switch byte {
      case UInt8(ascii: "a")...UInt8(ascii: "z"): break
      case UInt8(ascii: ":"), UInt8(ascii: "#"), UInt8(ascii: " "):
        // A colon or a number sign has a meaning beside a blank.
        if last == UInt8(ascii: " ") || (last == UInt8(ascii: ":") && byte == UInt8(ascii: " ")) {
          return false
        }
      case UInt8(ascii: "0")...UInt8(ascii: "9"), UInt8(ascii: "-"), UInt8(ascii: "_"),
        UInt8(ascii: "."), UInt8(ascii: "/"), UInt8(ascii: "@"), UInt8(ascii: "="),
        UInt8(ascii: "+"), UInt8(ascii: ","), UInt8(ascii: "("), UInt8(ascii: ")"),
        UInt8(ascii: "$"), UInt8(ascii: "*"), UInt8(ascii: "%"), UInt8(ascii: ";"):
        break
      default: if !isLetter(byte) { return false }
      }
      last = byte
    }
    return last != UInt8(ascii: ":") && last != UInt8(ascii: " ")
  }

  private static func isLetter(_ byte: UInt8) -> Bool {
    (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(byte | 0x20) && byte & 0x40 != 0
  }

  private static let words: Set<String> = [
    "y", "n", "yes", "no", "on", "off", "true", "false", "null",
  ]
}
