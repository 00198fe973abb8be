import Text

/// A container image reference: `registry/repository:tag@digest`.
///
/// Grammar of github.com/distribution/reference: the first part is a registry when it has a
/// dot, a colon or is `localhost`; otherwise the image comes from docker.io.
public final class ImageReference: Sendable {
  public let text: String
  /// The host, which is `docker.io` under each name of Docker Hub.
  public let registry: String
  public let repository: String
  public let tag: String?
  public let digest: String?
  /// The repository of the project that made the image, where a mirror has another name for it:
  /// `cilium/cilium` of `rancher/mirrored-cilium-cilium`.
  public let upstream: String
  /// The last part of that: `etcd` of `registry.k8s.io/etcd`.
  public let baseName: String

  public convenience init(_ text: String) { self.init(text, ofContainer: nil) }

  /// The image of a container, whose name tells the program where the image is a placeholder.
  init(_ text: String, ofContainer container: String?) {
    self.text = text
    var rest = Substring(text)
    if let at = rest.utf8.firstIndex(of: UInt8(ascii: "@")) {
      digest = String(rest[at...].dropFirst())
      rest = rest[..<at]
    } else {
      digest = nil
    }
    if let colon = rest.utf8.lastIndex(of: UInt8(ascii: ":")),
      !rest[colon...].utf8.contains(UInt8(ascii: "/"))
    {
      tag = String(rest[colon...].dropFirst())
      rest = rest[..<colon]
    } else {
      tag = nil
    }
    if let slash = rest.utf8.firstIndex(of: UInt8(ascii: "/")), Self.isRegistry(rest[..<slash]) {
      let host = String(rest[..<slash])
      registry = Self.namesOfDockerHub.contains(host) ? "docker.io" : host
      repository = String(rest[slash...].dropFirst())
    } else {
      registry = "docker.io"
      repository = String(rest)
    }
    if let container, !container.isEmpty, hasPlaceholder(repository) {
      upstream = container
      baseName = container
      return
    }
    upstream = Self.upstream(of: repository)
    baseName = String(upstream.lastPiece("/"))
  }

  /// The name of an official image of Docker Hub, or of its copy in a mirror.
  public var officialName: String? {
    guard let folder = repository.pieces("/").dropLast().last else {
      return registry == "docker.io" || registry == "mirror.gcr.io" ? repository : nil
    }
    return folder == "library" || folder == "docker.io" ? baseName : nil
  }

  /// Whether it is that official image, or has its name at the top of another registry.
  public func resemblesOfficial(_ name: String) -> Bool {
    repository == name || officialName == name
  }

  /// Whether the text begins with a registry.
  public var namesRegistry: Bool { text.holds("/") && Self.isRegistry(text.prefix { $0 != "/" }) }

  private static let namesOfDockerHub = [
    "index.docker.io", "registry-1.docker.io", "registry.hub.docker.com",
  ]

  private static func isRegistry(_ part: Substring) -> Bool {
    part == "localhost"
      || part.utf8.contains { $0 == UInt8(ascii: ".") || $0 == UInt8(ascii: ":") }
  }

  /// Mirrors have one folder for all, so they join the names of the project and of the image.
  private static func upstream(of repository: String) -> String {
    let slash = repository.utf8.lastIndex(of: UInt8(ascii: "/"))
    var name = slash.map { repository[$0...].dropFirst() } ?? repository[...]
    let isMirrored = name.hasPrefix("mirrored-")
    let isHardened = name.hasPrefix("hardened-")
    if isMirrored || isHardened { name = name.dropFirst(9) }
    // RKE2's own builds.
    if isHardened, name.hasPrefix("k8s-") { name = name.dropFirst(4) }
    if isHardened, name == "cluster-autoscaler" { name = "cluster-proportional-autoscaler" }
    // `coredns-coredns`
    let half = name.utf8.count / 2
    if name.utf8.count % 2 == 1, name.utf8.count > 2,
      name.utf8.prefix(half).elementsEqual(name.utf8.suffix(half)),
      name.utf8.dropFirst(half).first == UInt8(ascii: "-")
    {
      return "\(name.prefix(half))/\(name.suffix(half))"
    }
    for project in isMirrored ? projects : projects.suffix(2) where name.hasPrefix(project + "-") {
      return "\(project)/\(name.dropFirst(project.count + 1))"
    }
    return isMirrored || isHardened ? String(name) : repository
  }

  /// Longer names first. Only images of the last two are told by their names everywhere.
  private static let projects = [
    "prometheus-operator", "prometheus-adapter", "prometheus", "kube-state-metrics",
    "ingress-nginx",
    "sig-storage", "longhornio", "coredns", "cilium", "flannel", "fluent", "grafana", "istio",
    "kiwigrid", "library", "calico", "metallb",
  ]
}
