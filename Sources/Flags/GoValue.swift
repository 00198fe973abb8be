import Text

/// Values of flags as the Go packages `strconv`, `time` and pflag read them.
public enum GoValue {
  /// `strconv.ParseBool`: `yes` and `on` are not booleans.
  public static func bool(_ text: String) -> Bool? {
    switch text {
    case "1", "t", "T", "TRUE", "true", "True": true
    case "0", "f", "F", "FALSE", "false", "False": false
    default: nil
    }
  }

  /// What an argument sets a boolean flag to, as `--flag` or `--flag=0`; nil for other arguments.
  public static func bool(of flag: String, in argument: String?) -> Bool? {
    if argument == flag { return true }
    guard let argument, argument.hasPrefix(flag + "=") else { return nil }
    return bool(String(argument.dropFirst(flag.count + 1)))
  }

  /// An integer: decimal, or with Go's prefixes `0x`, `0o`, `0b`.
  public static func int(_ text: String) -> Int? {
    var digits = Array(text.utf8)[...]
    var sign = ""
    if let first = digits.first, first == UInt8(ascii: "-") || first == UInt8(ascii: "+") {
      sign = first == UInt8(ascii: "-") ? "-" : ""
      digits = digits.dropFirst()
    }
    guard let first = digits.first, first >= 0x30, first <= 0x39 else { return nil }
    // `1_000`
    if digits.last != UInt8(ascii: "_") { digits.removeAll { $0 == UInt8(ascii: "_") } }
    var radix = 10
    if first == 0x30, digits.count > 2, let mark = digits.dropFirst().first {
      switch mark | 0x20 {
      case UInt8(ascii: "x"): radix = 16
      case UInt8(ascii: "o"): radix = 8
      case UInt8(ascii: "b"): radix = 2
      default: break
      }
      if radix != 10 { digits = digits.dropFirst(2) }
    }
    guard let first = digits.first, first != UInt8(ascii: "-"), first != UInt8(ascii: "+") else {
      return nil
    }
    return Int(sign + String(decoding: digits, as: UTF8.self), radix: radix)
  }

  /// `time.ParseDuration`: `1h30m`, `300ms`, `-1.5h`, `0`.
  public static func seconds(_ text: String) -> Double? {
    let isNegative = text.hasPrefix("-")
    let plain = isNegative || text.hasPrefix("+") ? String(text.dropFirst()) : text
    // A duration is 64 bits of nanoseconds.
    guard let nanoseconds = GoDuration.nanoseconds(plain), nanoseconds <= Int64.max else {
      return nil
    }
    return Double(nanoseconds) / (isNegative ? -1e9 : 1e9)
  }

  /// The values of a pflag string slice: a line of CSV in which spaces count and quotes group.
  public static func list(_ line: String) -> [String] {
    // A block of YAML ends with a line break, which ends the record.
    let text = line.utf8.last == UInt8(ascii: "\n") ? String(line.dropLast()) : line
    if text.isEmpty { return [] }
    if !text.holds("\"") { return text.pieces(",", keepingEmpty: true).map(String.init) }
    let quote = UInt8(ascii: "\"")
    var items: [String] = []
    var item: [UInt8] = []
    var quoted = false
    var atStart = true
    var rest = Array(text.utf8)[...]
    while let byte = rest.popFirst() {
      if quoted {
        if byte != quote {
          item.append(byte)
        } else if rest.first == quote {
          item.append(quote)
          rest = rest.dropFirst()
        } else {
          quoted = false
        }
      } else if byte == quote, atStart {
        quoted = true
      } else if byte == UInt8(ascii: ",") {
        items.append(String(decoding: item, as: UTF8.self))
        item = []
        atStart = true
        continue
      } else {
        item.append(byte)
      }
      atStart = false
    }
    items.append(String(decoding: item, as: UTF8.self))
    return items
  }

  /// The pairs of a map flag: `a=1,b=2`, or `memory.available<100Mi` for evictions.
  public static func pairs(_ text: String) -> [(key: String, value: String)] {
    var pairs: [(key: String, value: String)] = []
    for part in text.utf8.split(separator: UInt8(ascii: ",")) {
      let separator = part.firstIndex { $0 == UInt8(ascii: "=") || $0 == UInt8(ascii: "<") }
      let key = trimmed(separator.map { part[..<$0] } ?? part)
      guard !key.isEmpty else { continue }
      let value = separator.map { trimmed(part[part.index(after: $0)...]) } ?? ""
      pairs.append((key, value))
    }
    return pairs
  }

  static func trimmed(_ part: Substring.UTF8View) -> String {
    var bytes = Array(part)[...]
    while let first = bytes.first, first == 0x20 || first == 0x09 { bytes = bytes.dropFirst() }
    while let last = bytes.last, last == 0x20 || last == 0x09 { bytes = bytes.dropLast() }
    return String(decoding: bytes, as: UTF8.self)
  }

  /// The pairs of `--feature-gates`, where `kube:Name` is the same as `Name` (KEP-4330).
  public static func gates(_ text: String) -> [(key: String, value: String)] {
    var gates = pairs(text)
    for index in gates.indices where gates[index].key.hasPrefix("kube:") {
      gates[index].key = String(gates[index].key.dropFirst("kube:".count))
    }
    return gates
  }
}
