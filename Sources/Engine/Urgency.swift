/// When a problem hurts. Reports list the problems of one severity in this order.
public enum Urgency: Int, Sendable, Comparable {
  /// A key or a token is in the repository, and so is known even before anything is deployed.
  case leaked
  /// The next restart of a pod loses its data, and the fixes of most other problems restart it.
  case volatile
  /// It cannot be built or applied, so nothing else about it matters yet.
  case rejected
  /// Something does not start or connect, now or after the next restart.
  case broken
  /// It breaks on a date that is known.
  case dated
  /// One failure loses data for good.
  case irreversible
  /// One failure takes something down.
  case fragile
  /// Anyone who can connect gets in, without a vulnerability or a stolen credential.
  case unguarded
  /// Somebody gets in.
  case open
  case other

  /// That of most rules in an area.
  init(area: String) {
    switch area {
    case "objects", "input", "images", "quotas": self = .broken
    case "ha", "etcd", "workloads", "disruption", "backup", "storage": self = .fragile
    case "tls", "apiserver", "rbac", "pods", "network", "nodes": self = .open
    default: self = .other
    }
  }

  /// Whether it does not work as it stands, and is not merely a risk.
  public var isBroken: Bool { self == .rejected || self == .broken }

  public static func < (a: Urgency, b: Urgency) -> Bool { a.rawValue < b.rawValue }
}
