// `split` compares characters, which takes many times longer than comparing bytes, and the compiler
// makes a copy of it for each caller.

extension StringProtocol {
  /// The parts between the places of one ASCII character. With `atMost`, the last part is the rest.
  @inlinable public func pieces(
    _ sign: Unicode.Scalar, atMost most: Int = .max, keepingEmpty: Bool = false
  ) -> [Substring] {
    Substring(self).cut(at: ASCIISet(sign), most, keepingEmpty)
  }

  /// The parts between any of some ASCII characters, without the empty ones.
  @inlinable public func pieces(atAnyOf signs: StaticString) -> [Substring] {
    Substring(self).cut(at: ASCIISet(anyOf: signs), .max, false)
  }

  /// The parts between the characters of a class, without the empty ones.
  @inlinable public func pieces(where isSeparator: (Character) -> Bool) -> [Substring] {
    Substring(self).cut(where: isSeparator)
  }

  /// The last of `pieces(sign)`, such as the name in a path; empty if there is none.
  @inlinable public func lastPiece(_ sign: Unicode.Scalar) -> Substring {
    Substring(self).tail(after: ASCIISet(sign))
  }

  /// The parts before, between and after the places of a word.
  public func pieces(around word: String) -> [SubSequence] {
    let places = ranges(of: word)
    let starts = [startIndex] + places.map(\.upperBound)
    return zip(starts, places.map(\.lowerBound) + [endIndex]).map { self[$0..<$1] }
  }
}

/// ASCII characters, one bit each.
@usableFromInline struct ASCIISet {
  private var low: UInt64 = 0
  private var high: UInt64 = 0

  @usableFromInline init(_ sign: Unicode.Scalar) { insert(UInt8(ascii: sign)) }

  @usableFromInline init(anyOf signs: StaticString) {
    signs.withUTF8Buffer { for byte in $0 { insert(byte) } }
  }

  private mutating func insert(_ byte: UInt8) {
    if byte < 64 { low |= 1 << byte } else { high |= 1 << (byte - 64) }
  }

  func contains(_ byte: UInt8) -> Bool { byte < 128 && (byte < 64 ? low : high) &>> byte & 1 == 1 }
}

extension Substring {
  @usableFromInline @inline(never) @_semantics("optimize.no.crossmodule")
  func cut(where isSeparator: (Character) -> Bool) -> [Substring] {
    var text = self
    let parts = text.withUTF8 { bytes -> [Substring]? in
      // Otherwise, one character can have several bytes.
      guard bytes.allSatisfy({ $0 < 0x80 && $0 != UInt8(ascii: "\r") }) else { return nil }
      var parts: [Substring] = []
      var start = 0
      for at in bytes.indices where isSeparator(Character(Unicode.Scalar(bytes[at]))) {
        if start < at { parts.append(part(start..<at)) }
        start = at + 1
      }
      if start < bytes.count { parts.append(part(start..<bytes.count)) }
      return parts
    }
    return parts ?? split(whereSeparator: isSeparator)
  }

  @usableFromInline func cut(at signs: ASCIISet, _ most: Int, _ keepsEmpty: Bool) -> [Substring] {
    var text = self
    return text.withUTF8 { bytes in
      var parts: [Substring] = []
      parts.reserveCapacity(4)
      var start = 0
      for at in bytes.indices where signs.contains(bytes[at]) {
        if parts.count + 1 >= most { break }
        if keepsEmpty || start < at { parts.append(part(start..<at)) }
        start = at + 1
      }
      if keepsEmpty || start < bytes.count { parts.append(part(start..<bytes.count)) }
      return parts
    }
  }

  @usableFromInline func tail(after signs: ASCIISet) -> Substring {
    var text = self
    return text.withUTF8 { bytes in
      guard let last = bytes.lastIndex(where: { !signs.contains($0) }) else { return "" }
      let start = bytes[..<last].lastIndex(where: signs.contains).map { $0 + 1 } ?? 0
      return part(start..<last + 1)
    }
  }

  @usableFromInline func beforeLastSlash() -> Substring {
    var text = self
    return text.withUTF8 { $0.lastIndex(of: UInt8(ascii: "/")) }.map { part(0..<$0) } ?? ""
  }

  private func part(_ bytes: Range<Int>) -> Substring {
    if bytes.count == utf8.count { return self }
    let start = base.utf8.index(startIndex, offsetBy: bytes.lowerBound)
    return base[start..<base.utf8.index(start, offsetBy: bytes.count)]
  }
}

extension ArraySlice<Substring> {
  /// As that of the standard library, which appends each part through protocols.
  public func joined(separator: String) -> String {
    var bytes: [UInt8] = []
    var separator = separator
    for index in indices {
      if index > startIndex { separator.withUTF8 { bytes += $0 } }
      var part = self[index]
      part.withUTF8 { bytes += $0 }
    }
    return String(decoding: bytes, as: UTF8.self)
  }
}

extension [Substring] {
  /// As that of a slice.
  public func joined(separator: String) -> String { self[...].joined(separator: separator) }
}

extension StringProtocol where SubSequence == Substring {
  /// Of a path, what comes before its last slash; empty if it has none.
  @inlinable public var folder: Substring { self[...].beforeLastSlash() }

  /// Whether the path has one of the two extensions of YAML.
  @inlinable public var isYAMLFile: Bool {
    self[...].hasSuffix(".yaml") || self[...].hasSuffix(".yml")
  }
}

extension String {
  /// The absolute path without `/./`, repeated slashes and a slash at its end.
  public var plainPath: String { "/" + namesInPath.joined(separator: "/") }

  /// Whether the path is that of the folder, or of something in it.
  public func isInside(_ folder: String) -> Bool { namesInPath.starts(with: folder.namesInPath) }

  private var namesInPath: [Substring] { pieces("/").filter { $0 != "." } }
}
