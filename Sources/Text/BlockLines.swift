/// The lines of a text that is a literal block of its file, or the whole file.
public struct BlockLines {
  private let file: SourceFile
  private var offset: Int

  /// Nil for a text that is written in another way.
  public init?(_ place: Location) {
    file = place.file
    let bytes = file.bytes
    if place.offset == 0, place.length == 0 {
      offset = 0
      return
    }
    guard bytes.indices.contains(place.offset), bytes[place.offset] == UInt8(ascii: "|"),
      let header = bytes[place.offset...].firstIndex(of: UInt8(ascii: "\n"))
    else { return nil }
    offset = header + 1
  }

  /// Where the next line stands without its indentation; if it has other text, where its first
  /// variable stands, or nil.
  public mutating func next(_ line: ArraySlice<UInt8>) -> (place: Location, isSame: Bool)? {
    let bytes = file.bytes
    guard offset < bytes.count else { return nil }
    var end = bytes.firstPlace(ofAny: "\n", in: offset..<bytes.count) ?? bytes.count
    let start = offset
    offset = end + 1
    if end > start, bytes[end - 1] == UInt8(ascii: "\r") { end -= 1 }
    guard end - start >= line.count, bytes[end - line.count..<end].elementsEqual(line) else {
      return bytes.firstPlace(of: "${", in: start..<end).map { (file.location(at: $0), false) }
    }
    return (file.location(at: end - line.count, length: line.count), true)
  }
}

extension Origins {
  /// Where each line of a text stands in its literal block; nil for a text that is written in another way.
  init?(ofLines text: [UInt8], in block: Location) {
    guard block.length > 0, var written = BlockLines(block) else { return nil }
    self.init()
    var start = 0
    while start < text.count {
      let end = text.firstPlace(ofAny: "\n", in: start..<text.count) ?? text.count
      let line = written.next(text[start..<end])
      append(start, line?.place ?? block, isVerbatim: line?.isSame ?? false)
      start = end + 1
    }
  }
}

extension Location {
  /// In a script or another text of several lines, the first of the words in the only line that has them
  /// all and is no comment; otherwise this place.
  public func narrowed(toLineWith words: [String]) -> Location {
    guard let first = words.first, hasSeveralLines else { return self }
    let bytes = file.bytes[(offset..<offset + length).clamped(to: file.bytes.indices)]
    let lines = bytes.split(separator: UInt8(ascii: "\n")).filter { line in
      line.first { $0 > 0x20 } != UInt8(ascii: "#")
        && words.allSatisfy { line.firstRange(of: Array($0.utf8)) != nil }
    }
    guard lines.count == 1, let found = lines.first?.firstRange(of: Array(first.utf8)) else {
      return self
    }
    return narrowed(to: file.location(at: found.lowerBound, length: found.count))
  }

  /// This text, but reported at one of its parts, like a text that is embedded here.
  public func narrowed(to part: Location) -> Location {
    var origins = Origins()
    origins.append(0, part)
    return SourceFile(
      path: file.path, bytes: file.bytes, enclosing: self, origins: origins, skipped: file.skipped
    ).location(at: offset, length: length)
  }

  /// The place of the whole value in the file on the disk, such as a script or an inline patch, where
  /// `outermost` is a part of it. A `#` inside that value is its content, and may precede a secret.
  var outermostValue: Location { (enclosingTexts.last ?? self).outermost }

  /// The texts in which the place is embedded, the innermost first.
  public var enclosingTexts: [Location] {
    var texts: [Location] = []
    var place = self
    while let next = place.file.enclosing ?? place.file.origins?.place(of: place) {
      if place.file.enclosing != nil { texts.append(next) }
      place = next
    }
    return texts
  }
}
