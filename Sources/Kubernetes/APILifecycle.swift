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
    // Most inputs ask for a few kinds, so only the row that is found is read.
    let key = "\(apiVersion)\t\(kind)\t"
    var (low, high) = (0, rows.count)
    while low < high {
      let middle = (low + high) / 2
      if rows[middle] < key { low = middle + 1 } else { high = middle }
    }
    guard low < rows.count, rows[low].hasPrefix(key) else { return nil }
    let cells = rows[low].pieces("\t", keepingEmpty: true).map(String.init)
    guard cells.count == 5, let removed = Int(cells[3]) else { return nil }
    return APILifecycle(deprecated: Int(cells[2]), removed: removed, replacement: cells[4])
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

  private static let rows = apiLifecycleTable.description.pieces("\n").map(String.init).sorted()
}
