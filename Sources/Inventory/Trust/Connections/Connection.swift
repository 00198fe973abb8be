public import Text

/// One kind of control plane connection on one host, and how it is protected.
///
///     client ── encrypted? ── server verified, by which CA? ── client known, by what? ── server
public struct Connection: Sendable {
  /// The client and the server.
  public enum Hop: String, Sendable, CaseIterable {
    case etcdPeer = "etcd-peer"
    /// The client listener of etcd.
    case etcdClient = "etcd-client"
    case apiServerToEtcd = "apiserver-to-etcd"
    /// The listener of the API server.
    case clientToAPIServer = "client-to-apiserver"
    case apiServerToKubelet = "apiserver-to-kubelet"
    /// The listener of the kubelet.
    case clientToKubelet = "client-to-kubelet"
    case kubeletToAPIServer = "kubelet-to-apiserver"
    case controllerManagerToAPIServer = "controller-manager-to-apiserver"
    case schedulerToAPIServer = "scheduler-to-apiserver"
    case kubeProxyToAPIServer = "kube-proxy-to-apiserver"
    /// A kubeconfig that no component is known to use.
    case kubeconfigToAPIServer = "kubeconfig-to-apiserver"
    case aggregatedAPI = "aggregated-api"
    case webhook
    case konnectivity

    /// A short title for tables.
    public var title: String {
      switch self {
      case .etcdPeer: "etcd → etcd"
      case .etcdClient: "clients → etcd"
      case .apiServerToEtcd: "API server → etcd"
      case .clientToAPIServer: "clients → API server"
      case .apiServerToKubelet: "API server → kubelet"
      case .clientToKubelet: "clients → kubelet"
      case .kubeletToAPIServer: "kubelet → API server"
      case .controllerManagerToAPIServer: "controllers → API server"
      case .schedulerToAPIServer: "scheduler → API server"
      case .kubeProxyToAPIServer: "kube-proxy → API server"
      case .kubeconfigToAPIServer: "kubeconfig → API server"
      case .aggregatedAPI: "API server → APIService"
      case .webhook: "API server → webhook"
      case .konnectivity: "API server → tunnel"
      }
    }
  }

  /// The answer to one question, and the place that decides it.
  public struct Answer: Sendable {
    public enum Value: String, Sendable, CaseIterable {
      case yes, no
      case notKnown = "not-known"
    }

    public let value: Value
    /// The reason as part of a sentence: "against the CA /etc/ca.crt (CN=kubernetes)".
    public let words: String
    /// The same in a word or two, for tables: "ca.crt".
    public let short: String
    /// The option or field that decides it.
    public let location: Location?
    /// The missing input that would decide it.
    public let missing: Missing?
    /// Whether a `no` is correct, such as on a local socket.
    public let isExpected: Bool

    public var isWrong: Bool { value == .no && !isExpected }

    public static func yes(_ words: String, short: String = "", at location: Location?) -> Answer {
      Answer(
        value: .yes, words: words, short: short, location: location, missing: nil,
        isExpected: true)
    }

    public static func no(_ words: String, at location: Location?, isExpected: Bool = false)
      -> Answer
    {
      Answer(
        value: .no, words: words, short: "", location: location, missing: nil,
        isExpected: isExpected)
    }

    public static func notKnown(_ what: String, of host: String = "") -> Answer {
      Answer(
        value: .notKnown, words: "", short: "", location: nil,
        missing: Missing(what: what, host: host), isExpected: false)
    }

    /// A missing input, such as `/etc/kubernetes/scheduler.conf` on a host.
    public struct Missing: Sendable, CustomStringConvertible {
      public let what: String
      /// Empty if it does not belong to a host.
      public let host: String

      public var description: String { host.isEmpty ? what : "\(what) on \(host)" }
    }
  }

  public let hop: Hop
  /// The host whose configuration this is; nil for API objects.
  public let host: String?
  /// The component or file with this configuration: `kube-apiserver on cp-1`, `admin.conf`.
  public let title: String
  /// The URLs or the Service of the server.
  public let peers: [String]
  /// Whether it stays on the host.
  public let isLoopback: Bool
  public let encrypted: Answer
  public let serverVerified: Answer
  public let clientAuthenticated: Answer
  public let location: Location

  public var answers: [Answer] { [encrypted, serverVerified, clientAuthenticated] }

  /// Whether any of the three answers is wrong.
  public var isWrong: Bool { answers.contains(where: \.isWrong) }
}

extension TrustFacts {
  /// The connections of some kinds.
  public func connections(_ hops: Connection.Hop...) -> [Connection] {
    cluster.connections.filter { hops.contains($0.hop) }
  }

  /// The connection of one kind that a component opens or accepts.
  public func connection(_ hop: Connection.Hop, of component: Component) -> Connection? {
    let (rows, place) = (cluster.connections, component.location)
    // By index, because a row is expensive to copy.
    for index in rows.indices where rows[index].hop == hop {
      let own = rows[index].location
      if own.file === place.file, own.offset == place.offset { return rows[index] }
    }
    return nil
  }
}
