public import Certificates
public import Text

/// A kubeconfig, without its secrets.
public struct Kubeconfig: Sendable {
  /// How to reach one cluster.
  public struct Cluster: Sendable {
    public let name: String
    public let server: String
    public let serverLocation: Location
    public let skipsVerification: Location?
    public let hasAuthority: Bool
    /// The path of the CA file, if the CAs are not embedded.
    public let authorityFile: String?
    /// The embedded CAs.
    public let authorities: [Certificate]
    /// Whether `tls-server-name` is verified instead of the host of `server`.
    var hasServerName = false

    public init(
      name: String, server: String, serverLocation: Location, skipsVerification: Location?,
      hasAuthority: Bool, authorityFile: String? = nil, authorities: [Certificate] = []
    ) {
      self.name = name
      self.server = server
      self.serverLocation = serverLocation
      self.skipsVerification = skipsVerification
      self.hasAuthority = hasAuthority
      self.authorityFile = authorityFile
      self.authorities = authorities
    }
  }

  /// The credentials of one user.
  public struct User: Sendable {
    public let name: String
    public let location: Location
    public let certificates: [Certificate]
    public let certificateLocation: Location?
    /// The place of an embedded private key, whose text was dropped.
    public internal(set) var key: Location?
    /// The place of an inline token, whose text was dropped.
    public let token: Location?
    /// The place of an inline password, whose text was dropped.
    public let password: Location?
    public let usesPlugin: Bool
    /// The path of the certificate's file, when it is not embedded.
    public let certificateFile: String?
    /// The path of the file that holds the token.
    public let tokenFile: String?

    public init(
      name: String, location: Location, certificates: [Certificate],
      certificateLocation: Location?, token: Location?, password: Location?, usesPlugin: Bool,
      certificateFile: String? = nil, tokenFile: String? = nil
    ) {
      self.name = name
      self.location = location
      self.certificates = certificates
      self.certificateLocation = certificateLocation
      self.token = token
      self.password = password
      self.usesPlugin = usesPlugin
      self.certificateFile = certificateFile
      self.tokenFile = tokenFile
    }
  }

  /// Something that kubectl cannot decode.
  public struct Problem: Sendable {
    public let message: String
    public let location: Location
  }

  public let host: String?
  public let clusters: [Cluster]
  public let users: [User]
  /// The names of the cluster and the user of the context in use, when the file has one.
  public let current: (cluster: String, user: String)?
  public let location: Location
  public internal(set) var problems: [Problem] = []
  /// Whether `[...]` stands for its clusters or users, as in documentation.
  public internal(set) var isAbridged = false
  /// Whether it has a private key, and its file is part of a Git repository.
  public internal(set) var isCommitted = false
  /// The ConfigMap that the kubeconfig stands in.
  var mounted: MountedFile?
  /// The Secret that the kubeconfig stands in, with the key.
  var secret: MountedFile?

  public init(
    host: String?, clusters: [Cluster], users: [User], current: (cluster: String, user: String)?,
    location: Location
  ) {
    self.host = host
    self.clusters = clusters
    self.users = users
    self.current = current
    self.location = location
  }

  /// The cluster in use: that of the current context, else the only one.
  public var cluster: Cluster? {
    if let current { return clusters.first { $0.name == current.cluster } }
    return clusters.count == 1 ? clusters.first : nil
  }

  /// Whether it has a name that kubeadm uses only on the hosts of the control plane.
  public var isOfControlPlane: Bool {
    fileName == "scheduler.conf" || fileName == "controller-manager.conf"
  }

  /// The user in use: that of the current context, else the only one.
  public var user: User? {
    if let current { return users.first { $0.name == current.user } }
    return users.count == 1 ? users.first : nil
  }

  /// A unique key in the input.
  public var key: String { "\(location.path):\(location.absoluteOffset)" }

  public var fileName: String {
    if let mounted { return "\(mounted.key) of ConfigMap \(mounted.map)" }
    if let secret { return "\(secret.key) of Secret \(secret.map)" }
    return String(location.path.lastPiece("/"))
  }
}

extension Kubeconfig {
  /// Whether it is in a ConfigMap or Secret for one program, which is not a component of Kubernetes.
  public var isOfApplication: Bool {
    guard let name = (mounted ?? secret)?.map else { return false }
    let names = name + users.map(\.name).joined()
    let others: [StaticString] = [
      "kube-", "cluster-info", "admin", "kubelet", "scheduler", "controller-manager",
    ]
    return !others.contains(where: names.holds)
      && users.allSatisfy { $0.administratorGroup == nil }
  }

  /// Whether the file is for the cluster of the host that it comes from.
  public var isOfThisCluster: Bool {
    let names = ["admin.conf", "super-admin.conf", "kubelet.conf", "kubelet.kubeconfig"]
    return host != nil && clusters.count == 1
      && (names.contains(fileName) || fileName.hasSuffix(".conf"))
  }
}

extension Kubeconfig.User {
  /// The group in its embedded certificate that may do anything in the cluster.
  public var administratorGroup: String? {
    certificates.first?.subject.organizations.first(
      where: ["system:masters", "kubeadm:cluster-admins"].contains)
  }
}
