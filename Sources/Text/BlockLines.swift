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
  /// In a script or another text of several lines, the first of the words in the first line that has them
  /// all and is no comment; otherwise this place.
  public func narrowed(toLineWith words: [String]) -> Location {
    guard let first = words.first, hasSeveralLines else { return self }
    let bytes = file.bytes[(offset..<offset + length).clamped(to: file.bytes.indices)]
    for line in bytes.split(separator: UInt8(ascii: "\n")) {
      guard line.first(where: { $0 > 0x20 }) != UInt8(ascii: "#"),
        let found = line.firstRange(of: Array(first.utf8)),
        words.allSatisfy({ line.firstRange(of: Array($0.utf8)) != nil })
      else { continue }
      return file.location(at: found.lowerBound, length: found.count)
    }
    return self
  }

  /// The offset of the line that begins the literal or folded block with this place, as `patch: |-`
  /// does. Only the 64 KB before the place are read.
  public var startOfBlock: Int? {
    let end = min(max(offset, 0), file.bytes.count)
    let lines = file.bytes[..<end].suffix(65_536)
      .split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
    var depth = lines.last?.prefix { $0 == 0x20 }.count ?? 0
    for line in lines.dropLast().reversed() where depth > 0 {
      let text = line.drop { $0 == 0x20 }
      guard line.count - text.count < depth, let first = text.first, first > 0x20,
        first != UInt8(ascii: "#")
      else { continue }
      depth = line.count - text.count
      let words = String(decoding: text, as: UTF8.self).withoutComments.pieces(atAnyOf: " \t\r")
      if let last = words.last, ["|", "|-", "|+", ">", ">-", ">+"].contains(last),
        let before = words.dropLast().last, before == "-" || before.hasSuffix(":")
      {
        return line.startIndex
      }
    }
    return nil
  }
}
