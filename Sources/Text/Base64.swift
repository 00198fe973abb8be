/// Base 64 as Kubernetes writes it (RFC 4648, section 4), with line breaks allowed.
public enum Base64 {
  /// The bytes that `text` stands for; nil when it is not base 64.
  public static func decode(_ text: some Sequence<UInt8>) -> [UInt8]? { decode(bytes: Array(text)) }

  private static func decode(bytes text: [UInt8]) -> [UInt8]? {
    var out: [UInt8] = []
    var bits: UInt32 = 0
    var count = 0
    var padding = 0
    for byte in text {
      let value: UInt32
      switch byte {
      case UInt8(ascii: "A")...UInt8(ascii: "Z"): value = UInt32(byte) - 65
      case UInt8(ascii: "a")...UInt8(ascii: "z"): value = UInt32(byte) - 97 + 26
      case UInt8(ascii: "0")...UInt8(ascii: "9"): value = UInt32(byte) - 48 + 52
      case UInt8(ascii: "+"): value = 62
      case UInt8(ascii: "/"): value = 63
      case UInt8(ascii: "="):
        padding += 1
        continue
      case 0x20, 0x09, 0x0A, 0x0D: continue
      default: return nil
      }
      if padding > 0 { return nil }
      bits = bits << 6 | value
      count += 1
      if count == 4 {
        out.append(UInt8(truncatingIfNeeded: bits >> 16))
        out.append(UInt8(truncatingIfNeeded: bits >> 8))
        out.append(UInt8(truncatingIfNeeded: bits))
        bits = 0
        count = 0
      }
    }
    switch (count, padding) {
    case (0, 0): break
    case (2, 2), (2, 0): out.append(UInt8(truncatingIfNeeded: bits >> 4))
    case (3, 1), (3, 0):
      out.append(UInt8(truncatingIfNeeded: bits >> 10))
      out.append(UInt8(truncatingIfNeeded: bits >> 2))
    default: return nil
    }
    return out
  }

  /// Whether Go's `encoding/base64` takes the text: with all of its padding, and no blanks but line
  /// breaks.
  public static func isPadded(_ text: some Sequence<UInt8>) -> Bool { decodePadded(text) != nil }

  /// The bytes of such a text; nil for any other.
  public static func decodePadded(_ text: some Sequence<UInt8>) -> [UInt8]? {
    let text = text.filter { $0 != 0x0A && $0 != 0x0D }
    return text.count % 4 == 0 && !text.contains(0x20) && !text.contains(0x09)
      ? decode(bytes: text) : nil
  }

  /// The bytes as base 64 without line breaks.
  public static func encode(_ bytes: [UInt8]) -> [UInt8] {
    let digits = Array("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/".utf8)
    var out: [UInt8] = []
    out.reserveCapacity((bytes.count + 2) / 3 * 4)
    for start in stride(from: 0, to: bytes.count, by: 3) {
      let part = bytes[start..<min(start + 3, bytes.count)]
      var bits = part.reduce(UInt32(0)) { $0 << 8 | UInt32($1) }
      bits <<= UInt32(8 * (3 - part.count))
      for index in 0..<4 {
        let digit = Int(bits >> UInt32(18 - 6 * index) & 63)
        out.append(index <= part.count ? digits[digit] : UInt8(ascii: "="))
      }
    }
    return out
  }
}
