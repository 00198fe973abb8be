import Kubernetes
import Text
public import YAML

/// Reads documents that stand as a string in another document, as in a ConfigMap.
enum EmbeddedDocument {
  /// The documents in the string, with their file.
  ///
  /// A literal block is read as a part of its file, so that every place is exact. Any other string is read
  /// on its own, and its places are reported as the place of the string.
  static func read(_ node: Node) -> [(node: Node, file: SourceFile)] {
    guard let file = file(of: node) else { return [] }
    let stream = Stream(reading: file)
    let clean = Redaction.cleaned(file, documents: stream.documents)
    let documents = clean === file ? stream.documents : Stream(reading: clean).documents
    return documents.map { ($0, clean) }
  }

  /// The string as a file, with its secrets; nil for any other node.
  static func file(of node: Node) -> SourceFile? {
    guard node.kind == .string else { return nil }
    return inPlace(node)
      ?? node.string.map {
        SourceFile(path: node.location.path, bytes: Array($0.utf8), enclosing: node.location)
      }
  }

  /// The lines of a literal block as a file; nil for any other string.
  static func inPlace(_ node: Node) -> SourceFile? {
    let location = node.location
    let bytes = location.file.bytes
    let (end, overflow) = location.offset.addingReportingOverflow(location.length)
    guard location.file.enclosing == nil, !overflow, location.offset >= 0, end <= bytes.count,
      location.offset < end, bytes[location.offset] == UInt8(ascii: "|"),
      let header = bytes[location.offset..<end].firstIndex(of: 0x0A)
    else { return nil }
    return only((header + 1)..<end, of: location.file)
  }

  /// Some indented lines as a file of documents.
  static func only(_ body: Range<Int>, of file: SourceFile) -> SourceFile {
    let part = file.part(body)
    var bytes = part.bytes
    separate(&bytes)
    return part.holding(bytes)
  }

  /// Moves each `---` of the string to the first column, where it separates documents.
  private static func separate(_ bytes: inout [UInt8]) {
    var indent: Int?
    var start = 0
    while start < bytes.count {
      let end = bytes.firstPlace(of: "\n", in: start..<bytes.count) ?? bytes.count
      defer { start = end + 1 }
      guard let first = bytes[start..<end].firstIndex(where: { $0 != 0x20 }) else { continue }
      let own = indent ?? first - start
      indent = own
      let line = bytes[first..<end]
      guard first - start == own, own > 0, line.starts(with: "---".utf8),
        line.count == 3 || line[first + 3] <= 0x20
      else { continue }
      for index in first..<first + 3 { bytes[index] = 0x20 }
      for index in start..<start + 3 { bytes[index] = UInt8(ascii: "-") }
    }
  }
}

extension Node {
  /// The documents that are written in this string, such as a file in a ConfigMap.
  public var embeddedDocuments: [Node] { EmbeddedDocument.read(self).map(\.node) }
}
