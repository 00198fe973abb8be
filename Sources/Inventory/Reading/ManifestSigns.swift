import Text
import YAML

/// Tells whether a file that cannot be read is meant for Kubernetes. If in doubt, it is not: a
/// foreign file that is reported costs more trust than a broken manifest that is only counted.
enum ManifestSigns {
  /// Whether one of the documents, or the text around one of the mistakes, has `apiVersion` and
  /// `kind` at its root; or whether the file is a Chart.yaml or the configuration of an installer.
  static func areIn(_ stream: Stream, of file: SourceFile) -> Bool {
    guard mayBeManifest(file.path) else { return false }
    if isKustomization(file.path) { return true }
    let isChart = file.path.lastPiece("/") == "Chart.yaml" && file.bytes.holds("apiVersion: v")
    if isChart || InstallerDocuments.isRecognisable(file) {
      // Templates of Jinja and ERB.
      if file.bytes.holds("{# ") || file.bytes.holds("<%") { return false }
      return !stream.errors.contains { isAcceptedByAnsible(at: $0.location) }
    }
    // A command to paste into a shell.
    if ["cat <<", "kubectl "].contains(where: { file.bytes.starts(with: $0.utf8) }) {
      return false
    }
    if stream.documents.contains(where: { $0["apiVersion"] != nil && $0["kind"] != nil }) {
      return true
    }
    return stream.errors.contains { error in
      let bytes = error.location.file.bytes
      return areIn(document(around: error.location.offset, in: bytes))
    }
  }

  /// Whether an error may be one that Ansible's parser accepts: `\/`, or a URL with a query in brackets.
  private static func isAcceptedByAnsible(at place: Location) -> Bool {
    let bytes = place.file.bytes
    let line = Array(
      bytes[ExcerptMaker.line(around: max(0, min(place.offset, bytes.count)), in: bytes)])
    return place.path.holds("group_vars/") && (line.holds("\\/") || line.holds("?"))
  }

  /// By its name: YAML and JSON, kubeconfigs, and files without an ending, such as `<stdin>`.
  static func mayBeManifest(_ path: String) -> Bool {
    let name = path.lastPiece("/")
    guard let dot = name.lastIndex(of: ".") else { return true }
    return ["yaml", "yml", "json", "conf"].contains(name[dot...].dropFirst().lowercased())
  }

  static func isKustomization(_ path: String) -> Bool {
    let name = path.lastPiece("/")
    return ["kustomization.yaml", "kustomization.yml", "Kustomization"].contains(name)
  }

  /// The text between the separators before and after the place.
  static func document(around offset: Int, in bytes: [UInt8]) -> ArraySlice<UInt8> {
    let separator = Array("\n---".utf8)
    let offset = max(0, min(offset, bytes.count))
    var start = offset
    while start > 0, !bytes[start...].starts(with: separator) { start -= 1 }
    let end = bytes[offset...].dropFirst().firstRange(of: separator)?.lowerBound ?? bytes.count
    return bytes[start..<max(start, end)]
  }

  /// Whether the text has both keys at its root, whatever else is wrong with it.
  static func areIn(_ text: ArraySlice<UInt8>) -> Bool {
    let text = text.dropFirst(text.starts(with: [0xEF, 0xBB, 0xBF]) ? 3 : 0)
    var start = text.drop { $0 <= 0x20 }
    if opensMapping(start) { return areInBrackets(text) }
    // KYAML has a separator, and often comments, before the brace.
    while start.starts(with: "#".utf8) || start.starts(with: "---".utf8) {
      start = start.drop { $0 != 0x0A }.drop { $0 <= 0x20 }
    }
    if opensMapping(start), areInBrackets(start) { return true }
    if areIndented(text, from: start.startIndex) { return true }
    var (hasVersion, hasKind, hasMetadata) = (false, false, false)
    var isIndented = false
    var next = text.startIndex
    while next < text.endIndex {
      var line = text[next...]
      if line.first == UInt8(ascii: "\"") { line = line.dropFirst() }
      hasVersion = hasVersion || isKey("apiVersion", at: line)
      hasKind = hasKind || isKey("kind", at: line)
      hasMetadata = hasMetadata || isKey("metadata", at: line)
      // The mistake may be the indentation of one of the two.
      if !hasMetadata, line.first == 0x20 || line.first == 0x09 {
        let rest = line.drop { $0 == 0x20 || $0 == 0x09 }
        isIndented = isIndented || isKey("apiVersion", at: rest) || isKey("kind", at: rest)
      }
      if hasVersion && hasKind || hasMetadata && isIndented && (hasVersion || hasKind) {
        return true
      }
      next = text[next...].firstIndex(of: UInt8(ascii: "\n")).map { $0 + 1 } ?? text.endIndex
    }
    return false
  }

  /// Whether a whole object is indented. A reference to an object has no `metadata`.
  private static func areIndented(_ text: ArraySlice<UInt8>, from start: Int) -> Bool {
    let keys: [StaticString] = ["apiVersion", "kind", "metadata"]
    let lineStart: Int = text[..<start].lastIndex(of: 0x0A).map { $0 + 1 } ?? text.startIndex
    let margin: ArraySlice<UInt8> = text[lineStart..<start]
    guard !margin.isEmpty, keys.contains(where: { isKey($0, at: text[start...]) }) else {
      return false
    }
    let lines: [ArraySlice<UInt8>] = text.split(separator: UInt8(ascii: "\n"))
    return keys.allSatisfy { key in
      lines.contains { $0.starts(with: margin) && isKey(key, at: $0.dropFirst(margin.count)) }
    }
  }

  /// Two braces are a template's.
  private static func opensMapping(_ text: ArraySlice<UInt8>) -> Bool {
    text.starts(with: "{".utf8) && !text.starts(with: "{{".utf8)
  }

  private static func isKey(_ key: StaticString, at text: ArraySlice<UInt8>) -> Bool {
    guard key.withUTF8Buffer({ text.starts(with: $0) }) else { return false }
    // The colon may be what is missing.
    let next = text.dropFirst(key.utf8CodeUnitCount).first ?? UInt8(ascii: "\n")
    return next <= 0x20 || next == UInt8(ascii: ":") || next == UInt8(ascii: "\"")
  }

  /// The same for JSON: `apiVersion` in the outermost brackets, `kind` there or in an item.
  private static func areInBrackets(_ text: ArraySlice<UInt8>) -> Bool {
    guard Array(text).holds("kind") else { return false }
    var depth = 0
    var isQuoted = false
    var index = text.startIndex
    while index < text.endIndex {
      switch text[index] {
      case UInt8(ascii: "\\") where isQuoted: index += 1
      case UInt8(ascii: "\""): isQuoted.toggle()
      case UInt8(ascii: "{") where !isQuoted, UInt8(ascii: "[") where !isQuoted: depth += 1
      case UInt8(ascii: "}") where !isQuoted, UInt8(ascii: "]") where !isQuoted: depth -= 1
      case UInt8(ascii: "a") where depth == 1 && isKey("apiVersion", at: text[index...]):
        return true
      default: break
      }
      index += 1
    }
    return false
  }
}
