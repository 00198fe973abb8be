import Engine
import Inventory
import Kubernetes
public import Text
import YAML

/// Finds the waivers that stand beside what they are about.
///
/// An annotation, on an object or its pod template, for all of its findings or those of a container:
///
///     kready.dev/waive.pods.no-host-path: "until=2027-03-31 hostPath needed for CDI (SRE-812)"
///     kready.dev/waive.pods.no-host-path.driver: …
///
/// A comment, on a line, above it, or above an object:
///
///     # kready:waive apiserver/anonymous-auth until=2027-03-31 health checks of the balancer
public enum InlineWaivers {
  private static let prefix = "kready.dev/waive."
  private static let mark: StaticString = "kready:waive"

  /// The annotations of all objects.
  static func annotations(in cluster: Cluster) -> [Waiver] {
    var found: [Waiver] = []
    for object in cluster.objects {
      for metadata in [object.metadata, object.template?.node["metadata"]] {
        for entry in metadata["annotations"].entries where entry.key.utf8.starts(with: prefix.utf8)
        {
          let parts = entry.key.dropFirst(prefix.utf8.count).pieces(".", atMost: 3)
          let remark = Remark(entry.value.text?[...] ?? "")
          found.append(
            Waiver(
              rule: parts.prefix(2).joined(separator: "/"), reason: remark.reason,
              until: remark.until,
              owner: remark.owner, location: entry.keyLocation,
              scope: .object(
                at: object.location, container: parts.count > 2 ? String(parts[2]) : nil),
              severity: remark.severity))
        }
        // A Pod is its own template.
        if object.kind == "Pod" { break }
      }
    }
    return found
  }

  /// The comments of all files.
  public static func comments(in files: [SourceFile]) -> [Waiver] { files.flatMap(comments) }

  private static func comments(in file: SourceFile) -> [Waiver] {
    let bytes = file.bytes
    // An example in a README waives nothing, and is not an unused waiver.
    if file.path.hasSuffix(".md"), bytes.holds("```") { return [] }
    var found: [Waiver] = []
    var from = 0
    while let place = bytes.firstPlace(of: mark, in: from..<bytes.count) {
      let end = bytes[place...].firstIndex(of: UInt8(ascii: "\n")) ?? bytes.count
      from = end
      let start = (bytes[..<place].lastIndex(of: UInt8(ascii: "\n")) ?? -1) + 1
      let before = bytes[start..<place].reversed().drop { $0 <= 0x20 }
      guard before.first == UInt8(ascii: "#") else { continue }
      let words = String(decoding: bytes[(place + mark.utf8CodeUnitCount)..<end], as: UTF8.self)
        .drop { $0.isWhitespace }
      let rule = words.prefix { !$0.isWhitespace }
      let remark = Remark(words.dropFirst(rule.count))
      let isAlone = before.dropFirst().allSatisfy { $0 <= 0x20 || $0 == UInt8(ascii: "#") }
      let line = file.position(at: isAlone ? content(after: end, in: bytes) : place).line
      found.append(
        Waiver(
          rule: String(rule), reason: remark.reason, until: remark.until, owner: remark.owner,
          location: file.location(at: place), scope: .line(path: file.path, number: line),
          severity: remark.severity))
    }
    return found
  }

  /// Where the next line begins that is neither blank, nor a comment, nor the mark of a document.
  /// An object that is commented out ends the search, or its waiver would go to the next object.
  private static func content(after end: Int, in bytes: [UInt8]) -> Int {
    var start = end + 1
    var (hasVersion, hasKind) = (false, false)
    while start < bytes.count {
      let next = bytes[start...].firstIndex(of: UInt8(ascii: "\n")) ?? bytes.count
      let text = bytes[start..<next].drop { $0 <= 0x20 }
      let words = text.drop { $0 <= 0x20 || $0 == UInt8(ascii: "#") }
      if words.starts(with: "apiVersion:".utf8) { hasVersion = true }
      if words.starts(with: "kind:".utf8) { hasKind = true }
      if hasVersion, hasKind { return text.startIndex }
      if let first = text.first, first != UInt8(ascii: "#"), !text.starts(with: "---".utf8) {
        return text.startIndex
      }
      start = next + 1
    }
    return min(end, bytes.count)
  }
}

/// `until=2027-03-31 owner=platform hostPath needed for CDI`
private struct Remark {
  var until: Timestamp?
  var owner: String?
  var severity: Severity?
  var reason = ""

  init(_ text: Substring) {
    var words = text.pieces(where: { $0.isWhitespace || $0 == ";" })[...]
    while let word = words.first {
      if word.hasPrefix("until="), let date = Timestamp(word.dropFirst(6)) {
        until = date
      } else if word.hasPrefix("owner=") {
        owner = String(word.dropFirst(6))
      } else if word.hasPrefix("severity="),
        let limit = Severity(rawValue: String(word.dropFirst(9)))
      {
        severity = limit
      } else {
        break
      }
      words.removeFirst()
    }
    reason = words.joined(separator: " ")
  }
}
