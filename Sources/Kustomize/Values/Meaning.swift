import Text

extension Scalar {
  /// What kustomize's YAML library (go.yaml.in/yaml/v3, `resolve.go`) makes of a scalar.
  enum Meaning: Equatable {
    case null
    case bool(Bool)
    case integer(Int64)
    /// Above `Int64.max`.
    case unsigned(UInt64)
    case float(Double)
    /// A date, in the form of RFC 3339.
    case time(String)
    case string
  }

  var meaning: Meaning {
    guard form == .plain, let first = text.utf8.first else {
      return form == .plain ? .null : .string
    }
    if first > UInt8(ascii: "9"), text.utf8.count > 5 { return .string }
    switch first {
    case UInt8(ascii: "~"), UInt8(ascii: "n"), UInt8(ascii: "N"):
      return ["~", "null", "Null", "NULL"].contains(text) ? .null : .string
    case UInt8(ascii: "t"), UInt8(ascii: "T"):
      return ["true", "True", "TRUE"].contains(text) ? .bool(true) : .string
    case UInt8(ascii: "f"), UInt8(ascii: "F"):
      return ["false", "False", "FALSE"].contains(text) ? .bool(false) : .string
    case UInt8(ascii: "0")...UInt8(ascii: "9"), UInt8(ascii: "-"), UInt8(ascii: "+"),
      UInt8(ascii: "."):
      return Self.number(text)
    default: return .string
    }
  }

  private static func number(_ text: String) -> Meaning {
    // Most are ports and counts. A leading zero or a sign may change the base.
    if text.utf8.first ?? 0 > UInt8(ascii: "0"), let value = Int64(text) { return .integer(value) }
    if let time = Timestamp3339(text)?.text { return .time(time) }
    let digits = text.utf8.filter { $0 != UInt8(ascii: "_") }
    let plain = String(decoding: digits, as: UTF8.self)
    if let value = integer(plain) { return value }
    if isDecimal(digits), let value = Double(plain), value.isFinite { return .float(value) }
    return .string
  }

  /// As Go's `ParseInt` with base 0, and the octal numbers of YAML 1.2.
  private static func integer(_ text: String) -> Meaning? {
    var rest = text[...]
    let isNegative = rest.hasPrefix("-")
    if isNegative || rest.hasPrefix("+") { rest = rest.dropFirst() }
    var radix = 10
    for (prefix, base) in [("0x", 16), ("0X", 16), ("0b", 2), ("0B", 2), ("0o", 8), ("0O", 8)]
    where rest.hasPrefix(prefix) {
      radix = base
      rest = rest.dropFirst(2)
      break
    }
    if radix == 10, rest.hasPrefix("0"), rest.utf8.count > 1 { radix = 8 }
    guard let first = rest.utf8.first, first != UInt8(ascii: "+"), first != UInt8(ascii: "-")
    else { return nil }
    if let value = Int64((isNegative ? "-" : "") + rest, radix: radix) { return .integer(value) }
    return isNegative ? nil : UInt64(rest, radix: radix).map { .unsigned($0) }
  }

  /// `[-+]?(\.[0-9]+|[0-9]+(\.[0-9]*)?)([eE][-+]?[0-9]+)?`
  private static func isDecimal(_ text: [UInt8]) -> Bool {
    var rest = text[...]
    func takeDigits() -> Int {
      let count = rest.prefix { (UInt8(ascii: "0")...UInt8(ascii: "9")).contains($0) }.count
      rest = rest.dropFirst(count)
      return count
    }
    func take(_ bytes: UInt8...) -> Bool {
      guard let first = rest.first, bytes.contains(first) else { return false }
      rest = rest.dropFirst()
      return true
    }
    _ = take(UInt8(ascii: "-"), UInt8(ascii: "+"))
    let whole = takeDigits()
    let hasPoint = take(UInt8(ascii: "."))
    let fraction = hasPoint ? takeDigits() : 0
    if whole == 0, fraction == 0 { return false }
    if take(UInt8(ascii: "e"), UInt8(ascii: "E")) {
      _ = take(UInt8(ascii: "-"), UInt8(ascii: "+"))
      if takeDigits() == 0 { return false }
    }
    return rest.isEmpty
  }
}

/// A date or time as YAML writes it, in the form that JSON gets: `2024-01-02T00:00:00Z`.
private struct Timestamp3339 {
  let text: String

  init?(_ written: String) {
    var rest = Array(written.utf8)[...]
    guard rest.count >= 8, let year = Self.number(&rest, 4...4), Self.take(&rest, "-"),
      let month = Self.number(&rest, 1...2), Self.take(&rest, "-"),
      let day = Self.number(&rest, 1...2), (1...12).contains(month), (1...31).contains(day)
    else { return nil }
    let date = "\(Self.padded(year, 4))-\(Self.padded(month, 2))-\(Self.padded(day, 2))"
    if rest.isEmpty {
      text = "\(date)T00:00:00Z"
      return
    }
    let hasLetter = Self.take(&rest, "T") || Self.take(&rest, "t")
    guard hasLetter || Self.take(&rest, " "), let hour = Self.number(&rest, 1...2),
      Self.take(&rest, ":"), let minute = Self.number(&rest, 1...2), Self.take(&rest, ":"),
      let second = Self.number(&rest, 1...2), hour < 24, minute < 60, second < 60
    else { return nil }
    var fraction = ""
    if Self.take(&rest, ".") {
      let digits = rest.prefix { (UInt8(ascii: "0")...UInt8(ascii: "9")).contains($0) }
      guard !digits.isEmpty else { return nil }
      rest = rest.dropFirst(digits.count)
      fraction = String(decoding: digits.prefix(9), as: UTF8.self)
      while fraction.last == "0" { fraction.removeLast() }
      if !fraction.isEmpty { fraction = ".\(fraction)" }
    }
    var zone = String(decoding: rest, as: UTF8.self)
    if zone.isEmpty, !hasLetter { zone = "Z" }
    guard zone == "Z" || Self.isOffset(rest) else { return nil }
    if zone == "+00:00" { zone = "Z" }
    let time = [hour, minute, second].map { Self.padded($0, 2) }.joined(separator: ":")
    text = "\(date)T\(time)\(fraction)\(zone)"
  }

  private static func take(_ rest: inout ArraySlice<UInt8>, _ byte: Character) -> Bool {
    guard rest.first == byte.asciiValue else { return false }
    rest = rest.dropFirst()
    return true
  }

  private static func number(_ rest: inout ArraySlice<UInt8>, _ width: ClosedRange<Int>) -> Int? {
    let digits = rest.prefix { (UInt8(ascii: "0")...UInt8(ascii: "9")).contains($0) }
    guard width.contains(digits.count) else { return nil }
    rest = rest.dropFirst(digits.count)
    return Int(String(decoding: digits, as: UTF8.self))
  }

  private static func isOffset(_ zone: ArraySlice<UInt8>) -> Bool {
    var rest = zone
    guard take(&rest, "+") || take(&rest, "-") else { return false }
    return number(&rest, 2...2) != nil && take(&rest, ":") && number(&rest, 2...2) != nil
      && rest.isEmpty
  }

  private static func padded(_ number: Int, _ width: Int) -> String {
    let text = String(number)
    return String(repeating: "0", count: max(0, width - text.utf8.count)) + text
  }
}
