import Flags
public import Inventory
import Kubernetes
import Text

extension Versions {
  static let skew = Rule(
    "versions/skew",
    title: "Component versions are within the supported skew",
    problem: "Unsupported version skew",
    severity: .high,
    why: """
      Outside the supported version skew, components silently drop fields and nodes may fail. \
      Kubelets may be up to three minor versions older than the API server, and other \
      control-plane components up to one. No component may be newer than the API server.
      """,
    fix: """
      Upgrade the API servers first, then kube-controller-manager and kube-scheduler, then the \
      kubelets and kube-proxy, one minor version at a time, to its newest patch release. Drain each \
      node before you upgrade its kubelet. Before each step, remove the flags and feature gates that \
      the next version no longer supports.
      """,
    aliases: ["K8S001", "K8S011", "KubeletVersion", "KubernetesVersion", "version skew"],
    examples: """
      -- Pod kube-system/kube-apiserver --
      spec.containers:
      - name: kube-apiserver
        image: registry.k8s.io/kube-apiserver:v1.36.4
        command: [kube-apiserver]
      # passes
      -- Node --
      status.nodeInfo.kubeletVersion: v1.33.13
      # fails
      -- Node --
      status.nodeInfo.kubeletVersion: ↓v1.32.13
      """,
    further: """
      # fails
      -- Pod kube-system/kube-apiserver --
      spec.containers:
      - name: kube-apiserver
        image: registry.k8s.io/kube-apiserver:v1.35.7
        command: [kube-apiserver]
      -- Node --
      status.nodeInfo.kubeletVersion: ↓v1.36.4
      # fails
      -- Pod kube-system/kube-apiserver --
      spec.containers:
      - name: kube-apiserver
        image: registry.k8s.io/kube-apiserver:v1.34.10
        command: [kube-apiserver]
      -- hosts/cp-2/etc/kubernetes/manifests/kube-apiserver.yaml --
      apiVersion: v1
      kind: Pod
      metadata: {name: kube-apiserver, namespace: kube-system}
      spec:
        containers:
        - name: kube-apiserver
          image: registry.k8s.io/kube-apiserver:v1.36.4
          command:
          - ↓kube-apiserver
          - --secure-port=6443
      # passes: during an upgrade, a controller manager matches the API server on its host
      -- Pod kube-system/kube-apiserver --
      spec.containers:
      - name: kube-apiserver
        image: registry.k8s.io/kube-apiserver:v1.35.7
        command: [kube-apiserver]
      -- hosts/cp-1/etc/kubernetes/manifests/kube-apiserver.yaml --
      apiVersion: v1
      kind: Pod
      metadata: {name: kube-apiserver, namespace: kube-system}
      spec:
        containers:
        - name: kube-apiserver
          image: registry.k8s.io/kube-apiserver:v1.36.4
          command: [kube-apiserver]
      -- hosts/cp-1/etc/kubernetes/manifests/kube-controller-manager.yaml --
      apiVersion: v1
      kind: Pod
      metadata: {name: kube-controller-manager, namespace: kube-system}
      spec:
        containers:
        - name: kube-controller-manager
          image: registry.k8s.io/kube-controller-manager:v1.36.4
          command: [kube-controller-manager, --leader-elect=true]
      # fails
      -- Pod kube-system/kube-apiserver --
      spec.containers:
      - name: kube-apiserver
        image: registry.k8s.io/kube-apiserver:v1.35.7
        command: [kube-apiserver]
      -- Pod kube-system/kube-controller-manager --
      spec.containers:
      - name: kube-controller-manager
        image: registry.k8s.io/kube-controller-manager:v1.36.4
        command: [↓kube-controller-manager, --leader-elect=true]
      # fails
      -- Pod kube-system/kube-controller-manager --
      spec.containers:
      - name: kube-controller-manager
        image: registry.k8s.io/kube-controller-manager:v1.34.10
        command: [↓kube-controller-manager, --leader-elect=true]
      # passes
      -- Pod kube-system/kube-controller-manager --
      spec.containers:
      - name: kube-controller-manager
        image: registry.k8s.io/kube-controller-manager:v1.35.7
        command: [kube-controller-manager, --leader-elect=true]
      # fails
      -- Node --
      status.nodeInfo.kubeletVersion: ↓v1.24.17
      -- DaemonSet kube-system/kube-proxy --
      spec.selector: {matchLabels: {k8s-app: kube-proxy}}
      spec.template:
        metadata: {labels: {k8s-app: kube-proxy}}
        spec:
          containers:
          - name: kube-proxy
            image: registry.k8s.io/kube-proxy:v1.28.15
            command:
            - ↓/usr/local/bin/kube-proxy
            - --config=/var/lib/kube-proxy/config.conf
      # fails: no API server suits both kubelets
      -- no Pod kube-system/kube-apiserver --
      -- Node w-0 --
      status.nodeInfo.kubeletVersion: v1.35.7
      -- Node --
      status.nodeInfo.kubeletVersion: ↓v1.31.14
      # not assessed
      -- no Pod kube-system/kube-apiserver --
      -- Node --
      status.nodeInfo.kubeletVersion: v1.33.13
      """,
    judging: \.comparedParts
  ) { compared, _ in
    let part = compared.part
    guard let oldest = compared.oldest, let newest = compared.newest else {
      return compared.kubelets.lazy.compactMap { apart(part, from: $0) }.first
        ?? .notAssessed(missing: .apiServer)
    }
    if part.isAPIServer {
      guard minors(part.version, over: oldest.version) > 1 else { return .passes }
      return .fails(
        "runs \(part.version), but another API server runs \(oldest.version)",
        related: [Related("other API server", at: oldest.location)])
    }
    let related = [Related("API server", at: oldest.location)]
    if minors(part.version, over: oldest.version) > 0 {
      return .fails(
        "runs \(part.version), which is newer than the API server (\(oldest.version))",
        related: related)
    }
    let behind = minors(newest.version, over: part.version)
    let allowed = allowance(part)
    if behind <= allowed {
      return compared.kubelets.lazy.compactMap { apart(part, from: $0) }.first ?? .passes
    }
    return .fails(
      "runs \(part.version), \(behind) minor versions older than the API server "
        + "(\(newest.version))",
      related: [Related("API server", at: newest.location)], fix: fixForOlder)
  }

  private static let fixForOlder: Fix = """
    Upgrade this component, one minor version at a time and to its newest patch release, before \
    you upgrade the API servers again. For a kubelet, drain its node first. Before each step, remove \
    the flags, feature gates and configuration versions that the next release no longer supports. \
    With an in-tree cloud provider, first move to the cloud-controller-manager.
    """

  /// The finding if kube-proxy is further apart from the kubelet on its node than allowed, or a
  /// kubelet from another one.
  private static func apart(_ part: VersionedPart, from kubelet: VersionedPart) -> Verdict? {
    let distance = abs(minors(part.version, over: kubelet.version))
    guard distance > min(allowance(part), allowance(kubelet)) else { return nil }
    return .fails(
      "runs \(part.version), \(distance) minor versions away from "
        + "\(part.isKubelet ? "another" : "the") kubelet (\(kubelet.version))",
      related: [Related("kubelet", at: kubelet.location)])
  }

  private static func minors(_ version: Version, over other: Version) -> Int {
    version.major == other.major ? version.minor - other.minor : 100
  }

  /// How many minor versions older it may be by the version skew policy: three for kubelet and
  /// kube-proxy, two before 1.25.
  private static func allowance(_ part: VersionedPart) -> Int {
    guard part.isKubelet || part.part.is(.kubeProxy) else { return 1 }
    return part.version < Version(major: 1, minor: 25) ? 2 : 3
  }
}

extension VersionedPart: Subject {
  public var hostName: String? { host }
}

/// A component or node, with the oldest and newest API server that it may connect to.
struct ComparedPart: Subject {
  let part: VersionedPart
  let oldest: VersionedPart?
  let newest: VersionedPart?
  /// The kubelets on the nodes of a kube-proxy; for a kubelet without a known API server the newest
  /// one, because the API server is not older.
  let kubelets: [VersionedPart]

  var title: String { part.title }
  var location: Location { part.location }
  var hostName: String? { part.host }
}

extension Cluster {
  fileprivate var comparedParts: [ComparedPart] {
    let parts = versionedParts
    let servers = parts.filter(\.isAPIServer)
    let oldest = servers.min { $0.version < $1.version }
    let newest = servers.max { $0.version < $1.version }
    let kubelets = parts.filter(\.isKubelet)
    let latest = kubelets.max { $0.version < $1.version }.map { [$0] } ?? []
    return parts.map { part in
      // Other control-plane components connect to the API server on their host, if it has one.
      let own = part.isAPIServer || part.isKubelet ? nil : servers.first { $0.host == part.host }
      let onSameNode =
        part.part.is(.kubeProxy)
        ? kubelets.filter { part.host == nil || $0.host == part.host }
        : part.isKubelet && servers.isEmpty ? latest : []
      return ComparedPart(
        part: part, oldest: own ?? oldest, newest: own ?? newest, kubelets: onSameNode)
    }
  }
}
