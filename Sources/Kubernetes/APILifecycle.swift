import Text

/// When Kubernetes stops serving an API version of a kind.
public struct APILifecycle: Sendable {
  /// The minor version of Kubernetes 1 that deprecated it, if known.
  public let deprecated: Int?
  /// The first minor version of Kubernetes 1 without it; may be in the future.
  public let removed: Int
  /// `batch/v1 CronJob`, or empty if there is no replacement.
  public let replacement: String

  /// nil if no removal is known, and for kinds that are not part of Kubernetes.
  public static func of(_ apiVersion: String, _ kind: String) -> APILifecycle? {
    // Most inputs have only stable versions, of which few kinds were ever removed.
    (isStable(apiVersion[...]) ? stable : unstable)["\(apiVersion)\t\(kind)"]
  }

  /// As above, with a replacement that the minor version still serves.
  public static func of(_ apiVersion: String, _ kind: String, on minor: Int) -> APILifecycle? {
    guard let life = of(apiVersion, kind) else { return nil }
    var replacement = life.replacement
    // Longer chains there are not.
    for _ in 0..<5 {
      let parts = replacement.pieces(" ").map(String.init)
      guard parts.count == 2, let next = of(parts[0], parts[1]), next.removed <= minor else {
        break
      }
      replacement = next.replacement
    }
    return APILifecycle(
      deprecated: life.deprecated, removed: life.removed, replacement: replacement)
  }

  private static func isStable(_ apiVersion: Substring) -> Bool {
    !apiVersion.holds("beta") && !apiVersion.holds("alpha")
  }

  private static let stable = table(ofStable: true)
  private static let unstable = table(ofStable: false)

  private static func table(ofStable: Bool) -> [String: APILifecycle] {
    var table: [String: APILifecycle] = [:]
    for line in "\(apiLifecycleTable)".pieces("\n") {
      guard let tab = line.utf8.firstIndex(of: 0x09), isStable(line[..<tab]) == ofStable else {
        continue
      }
      let cells = line.pieces("\t", keepingEmpty: true).map(String.init)
      guard cells.count == 5, let removed = Int(cells[3]) else { continue }
      table["\(cells[0])\t\(cells[1])"] = APILifecycle(
        deprecated: Int(cells[2]), removed: removed, replacement: cells[4])
    }
    return table
  }
}
