// Texts are looked for by their bytes. The standard library compares characters, which takes longer
// and tells nothing more, with the engine of its regular expressions, which fills 1.5 MB.

extension Substring {
  /// Whether the bytes of `word` stand somewhere in the text.
  @inline(never) @_semantics("optimize.no.crossmodule")
  public func holds(_ word: StaticString) -> Bool {
    var text = self
    return text.withUTF8 { bytes in
      word.withUTF8Buffer { search(bytes, bytes.indices, for: $0) != nil }
    }
  }

  /// Whether another text stands somewhere in this one.
  @inline(never) @_semantics("optimize.no.crossmodule")
  public func contains(_ word: String) -> Bool { firstPlace(of: word, from: 0) != nil }

  /// Where another text first stands in this one.
  @inline(never) @_semantics("optimize.no.crossmodule")
  public func firstRange(of word: String) -> Range<Index>? {
    firstPlace(of: word, from: 0).map { range(at: $0, of: word) }
  }

  /// Where another text stands in this one, from the first place to the last.
  @inline(never) @_semantics("optimize.no.crossmodule")
  public func ranges(of word: String) -> [Range<Index>] {
    var (ranges, start) = ([Range<Index>](), 0)
    while !word.isEmpty, let place = firstPlace(of: word, from: start) {
      ranges.append(range(at: place, of: word))
      start = place + word.utf8.count
    }
    return ranges
  }

  private func range(at place: Int, of word: String) -> Range<Index> {
    let start = utf8.index(startIndex, offsetBy: place)
    return start..<utf8.index(start, offsetBy: word.utf8.count)
  }

  /// Whether the text begins with the bytes of another.
  public func hasPrefix(_ word: String) -> Bool { hasBytes(of: word, at: 0) }

  /// Whether the text ends with the bytes of another.
  public func hasSuffix(_ word: String) -> Bool {
    hasBytes(of: word, at: utf8.count - word.utf8.count)
  }

  private func hasBytes(of word: String, at start: Int) -> Bool {
    var (text, word) = (self, word)
    return start >= 0
      && text.withUTF8 { bytes in word.withUTF8 { bytes[start...].starts(with: $0) } }
  }

  private func firstPlace(of word: String, from start: Int) -> Int? {
    var (text, word) = (self, word)
    return text.withUTF8 { bytes in
      word.withUTF8 { search(bytes, start..<bytes.count, for: $0) }
    }
  }
}

extension Substring {
  /// As that of `String`. The one of the standard library links its regular expressions, a megabyte.
  public func replacing(_ word: String, with other: String) -> String {
    String(self).replacing(word, with: other)
  }
}

extension String {
  /// As that of `Substring`, without making one first.
  @inline(never) @_semantics("optimize.no.crossmodule")
  public func holds(_ word: StaticString) -> Bool {
    var text = self
    return text.withUTF8 { bytes in
      word.withUTF8Buffer { search(bytes, bytes.indices, for: $0) != nil }
    }
  }

  /// As that of `Substring`.
  @inline(never) @_semantics("optimize.no.crossmodule")
  public func contains(_ word: String) -> Bool { self[...].contains(word) }

  /// As that of `Substring`.
  @inline(never) @_semantics("optimize.no.crossmodule")
  public func firstRange(of word: String) -> Range<Index>? { self[...].firstRange(of: word) }

  /// As that of `Substring`.
  @inline(never) @_semantics("optimize.no.crossmodule")
  public func ranges(of word: String) -> [Range<Index>] { self[...].ranges(of: word) }

  /// The text with another one in every place of a word.
  public func replacing(_ word: String, with other: String) -> String {
    var (text, end) = ("", startIndex)
    for range in ranges(of: word) {
      text += self[end..<range.lowerBound]
      text += other
      end = range.upperBound
    }
    return text + self[end...]
  }
}

extension [String] {
  /// Whether one of the texts is the word. With this, a list of literals is a constant, and not made of
  /// substrings at each call.
  @inline(never) @_semantics("optimize.no.crossmodule")
  public func contains(_ word: Substring) -> Bool {
    for text in self where text.utf8.count == word.utf8.count && word.hasPrefix(text) {
      return true
    }
    return false
  }
}

extension [UInt8] {
  /// Whether the bytes of `word` stand somewhere in the text.
  public func holds(_ word: StaticString) -> Bool { firstPlace(of: word, in: indices) != nil }

  /// Where the bytes of `word` first stand in a part of the text.
  public func firstPlace(of word: StaticString, in range: Range<Int>) -> Int? {
    withUnsafeBufferPointer { bytes in
      word.withUTF8Buffer { search(bytes, range.clamped(to: bytes.indices), for: $0) }
    }
  }

  /// The first place of any of some bytes in a part of the text.
  @inline(never) @_semantics("optimize.no.crossmodule")
  public func firstPlace(ofAny signs: StaticString, in range: Range<Int>) -> Int? {
    withUnsafeBufferPointer { bytes in
      signs.withUTF8Buffer { signs in
        let range = range.clamped(to: bytes.indices)
        var at = range.lowerBound
        while at &+ ByteBlock.scalarCount <= range.upperBound {
          let block = ByteBlock(bytes, at: at)
          var found = SIMDMask<SIMD16<Int8>>()
          for sign in signs { found .|= block.matches(sign) }
          if found.hasAny { return at &+ found.lanes.trailingZeroBitCount / 8 }
          at &+= ByteBlock.scalarCount
        }
        return (at..<range.upperBound).first { signs.contains(bytes[$0]) }
      }
    }
  }

  /// The first place from `start` on where one of the pairs of bytes stands: `"--:/"` is two pairs.
  public func firstPlace(ofPairs pairs: StaticString, from start: Int) -> Int? {
    withUnsafeBufferPointer { bytes in
      pairs.withUTF8Buffer { pairs in
        let each = 0..<pairs.count / 2
        var at = Swift.max(0, start)
        while at &+ ByteBlock.scalarCount < bytes.count {
          let (heads, tails) = (ByteBlock(bytes, at: at), ByteBlock(bytes, at: at &+ 1))
          var found = SIMDMask<SIMD16<Int8>>()
          for pair in each {
            found .|= heads.matches(pairs[2 &* pair]) .& tails.matches(pairs[2 &* pair &+ 1])
          }
          if found.hasAny { break }
          at &+= ByteBlock.scalarCount
        }
        while at &+ 1 < bytes.count {
          for pair in each
          where bytes[at] == pairs[2 &* pair] && bytes[at &+ 1] == pairs[2 &* pair &+ 1] {
            return at
          }
          at &+= 1
        }
        return nil
      }
    }
  }
}

extension RandomAccessCollection<UInt8> where Index == Int {
  /// Where other bytes first stand in these.
  public func firstRange(of word: [UInt8]) -> Range<Int>? {
    let place = withContiguousStorageIfAvailable { bytes in
      word.withUnsafeBufferPointer { search(bytes, bytes.indices, for: $0) }
    }
    return (place ?? nil).map { startIndex + $0..<startIndex + $0 + word.count }
  }
}

/// Looks at many places at once for the first and the last byte of the word that is no space.
private func search(
  _ bytes: UnsafeBufferPointer<UInt8>, _ range: Range<Int>, for word: UnsafeBufferPointer<UInt8>
) -> Int? {
  if word.isEmpty { return range.lowerBound }
  // Spaces match all over indented text.
  var (head, tail) = (0, word.count - 1)
  while head < tail, word[head] == UInt8(ascii: " ") { head += 1 }
  while head < tail, word[tail] == UInt8(ascii: " ") { tail -= 1 }
  let (first, last, toFirst, toLast) = (word[head], word[tail], head, tail)
  func stands(at start: Int) -> Bool {
    var index = 0
    while index < word.count, bytes[start &+ index] == word[index] { index &+= 1 }
    return index == word.count
  }
  let end = range.upperBound - (word.count - 1)
  var start = range.lowerBound
  let step = ByteBlock.scalarCount
  @inline(__always) func candidates(at start: Int) -> SIMDMask<SIMD16<Int8>> {
    ByteBlock(bytes, at: start &+ toFirst).matches(first)
      .& ByteBlock(bytes, at: start &+ toLast).matches(last)
  }
  while start &+ step <= end {
    if start &+ 4 &* step <= end,
      !(candidates(at: start) .| candidates(at: start &+ step)
        .| candidates(at: start &+ 2 &* step) .| candidates(at: start &+ 3 &* step)).hasAny
    {
      start &+= 4 &* step
      continue
    }
    for _ in 0..<4 where start &+ step <= end {
      var lanes = candidates(at: start).lanes
      while lanes != 0 {
        let at = start &+ lanes.trailingZeroBitCount / 8
        if stands(at: at) { return at }
        lanes &= lanes &- 1
      }
      start &+= step
    }
  }
  while start < end {
    if bytes[start &+ toFirst] == first, stands(at: start) { return start }
    start &+= 1
  }
  return nil
}
