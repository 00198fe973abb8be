public import Flags
public import Kubernetes
public import Text

/// One host of the cluster.
public struct Host: Sendable {
  /// The name of a host that no file or folder names.
  public static let nameless = "host"

  public let name: String
  /// The components that run on it, at most one of each program (etcd may run twice: `events`).
  public let components: [Component]
  /// The known addresses and names of the host.
  public let addresses: [String]
  /// Its Node object, when one is in the input.
  public let node: ClusterNode?
  /// Whether the host holds kubeadm's configuration of a control plane.
  public let runsKubeadmControlPlane: Bool
  /// A place that tells of the host.
  public let location: Location

  public init(
    name: String, components: [Component], addresses: [String], node: ClusterNode?,
    runsKubeadmControlPlane: Bool = false, location: Location
  ) {
    self.name = name
    self.components = components
    self.addresses = addresses
    self.node = node
    self.runsKubeadmControlPlane = runsKubeadmControlPlane
    self.location = location
  }

  public func component(_ program: Program) -> Component? {
    components.first { $0.program == program }
  }

  /// Whether an API server, controller manager or scheduler runs here, or its node says so.
  public var isControlPlane: Bool {
    node?.isControlPlane == true || runsKubeadmControlPlane
      || components.contains {
        $0.program == .kubeAPIServer || $0.program == .kubeControllerManager
          || $0.program == .kubeScheduler
      }
  }

  /// The zone that an installer's configuration puts the host in.
  var plannedZone: String?

  /// The zone, as the Node object tells it, else as it was planned.
  public var zone: String? { node?.zone ?? plannedZone }
}

/// Whether two host names are the same, or one is the other with a domain.
public func mayBeOneHost(_ one: String, _ other: String) -> Bool {
  let (one, other) = (one.lowercased() + ".", other.lowercased() + ".")
  return one.hasPrefix(other) || other.hasPrefix(one)
}
