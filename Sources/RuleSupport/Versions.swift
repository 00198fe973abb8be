public import Flags
public import Inventory
public import Kubernetes
public import Text
import YAML

/// The days on which the releases of some products reach end of life. They are written as text,
/// which compiles faster than tuples.
public struct ReleaseEnds: Sendable {
  /// By their product. An audit asks for few of them, so they are not taken apart before.
  private let lines: [Substring: [Substring]]

  /// Each line has a product and some of its releases: `node: 18=2025-04-30 20=2026-04-30`.
  public init(_ table: String) {
    lines = Dictionary(grouping: table.pieces("\n")) { $0.pieces(":").first ?? "" }
  }

  /// In the order of the table; nil for a product that it does not have.
  public subscript(product: String) -> [(release: String, end: String)]? {
    lines[product[...]]?.flatMap { $0.lastPiece(":").pieces(" ") }.map { pair in
      (String(pair.pieces("=").first ?? ""), String(pair.lastPiece("=")))
    }
  }
}

/// A program with what is known of its version: in a container, or named by a custom resource or a URL.
public struct Versioned<Value: Sendable>: Subject {
  public let title: String
  public let location: Location
  public var apiObject: Object?
  public var containerName: String?
  public var isPartial: Bool
  /// Where the version is set.
  public var place: Location?
  public let value: Value
  public var isRemote: Bool

  public init(
    title: String, location: Location, apiObject: Object? = nil, containerName: String? = nil,
    isPartial: Bool = false, place: Location? = nil, value: Value, isRemote: Bool = false
  ) {
    self.title = title
    self.location = location
    self.apiObject = apiObject
    self.containerName = containerName
    self.isPartial = isPartial
    self.place = place
    self.value = value
    self.isRemote = isRemote
  }

  /// The start of a message. The title of a remote one already has the name.
  public func runs(_ name: String, _ version: Version) -> String {
    isRemote ? "installs version \(version)" : "runs \(name) \(version)"
  }
}

extension ImageReference {
  /// Tags that each build of a branch takes over.
  public static let movingTags: Set<String> = [
    "latest", "main", "master", "head", "trunk", "dev", "devel", "develop", "development", "edge",
    "nightly", "daily", "canary", "snapshot", "unstable", "next", "testing", "alpha", "beta",
  ]
}

extension Cluster {
  /// The minor version of the cluster; if unknown, the oldest one that is supported today.
  public var servedMinor: Int {
    if let version = self.version { return version.minor }
    let supported = Releases.kubernetes.all.first { release in
      release.endOfLife.map { now <= $0 } ?? false
    }
    return supported?.version.minor ?? Releases.kubernetes.newest?.minor ?? 0
  }

  /// Whether the Kubernetes version of the cluster no longer has the volume type.
  public func isGone(volume kind: String) -> Bool {
    Cluster.volumeEnds[kind].map { $0 <= servedMinor } ?? false
  }

  /// The minor versions that removed the volume plugins without CSI migration.
  ///
  /// kubernetes/website `concepts/storage/persistent-volumes.md` (photonPersistentDisk) and
  /// `volumes.md` (glusterfs, cephfs, rbd); the changelogs of 1.22 (scaleIO) and 1.25 (flocker,
  /// quobyte, storageos); `pkg/features/kube_features.go` of 1.36, which locks GitRepoVolumeDriver
  /// to off.
  public static let volumeEnds: [String: Int] = [
    "photonPersistentDisk": 15, "scaleIO": 22, "scaleio": 22, "flocker": 25, "quobyte": 25,
    "storageos": 25, "glusterfs": 26, "cephfs": 31, "rbd": 31, "gitRepo": 36,
  ]
}

extension Object {
  /// Whether it belongs to an API group of Kubernetes itself.
  public static func isOfKubernetes(_ object: Object, in _: Cluster) -> Bool {
    !object.group.contains(".") || object.group.hasSuffix(".k8s.io")
  }
}

extension Versioned {
  public init(_ use: WorkloadContainer, _ value: Value) {
    self.init(
      title: use.title, location: use.location, apiObject: use.apiObject,
      containerName: use.containerName, isPartial: use.isPartial,
      place: use.container.imageLocation, value: value)
  }
}
