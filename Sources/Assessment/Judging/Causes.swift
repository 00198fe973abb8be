/// Which failed rule explains another one, so that one fault is one problem and weighs once.
enum Causes {
  /// The rule at the root of a failed rule: itself, if nothing that failed explains it.
  static func root(of rule: String, among failed: Set<String>) -> String {
    var root = rule
    // The table has no circles, and no longer chains than this.
    for _ in 0..<4 {
      guard let cause = causes[root]?.first(where: failed.contains) else { break }
      root = cause
    }
    return root
  }

  /// The rules that explain others or are explained by them.
  static let linked = Set(causes.keys).union(causes.values.joined())

  /// The rules that explain each rule, the likeliest first.
  static let causes: [String: [String]] = [
    "etcd/quorum-size": ["ha/three-control-plane-hosts"],
    "etcd/odd-members": ["etcd/quorum-size"],
    "etcd/distinct-hosts": ["ha/three-control-plane-hosts"],
    "etcd/client-certificates": ["etcd/encrypted-clients"],
    "etcd/peer-certificates": ["etcd/encrypted-peers"],
    "ha/control-plane-across-zones": ["ha/three-control-plane-hosts"],
    "ha/spare-zone": ["ha/spare-worker"],
    "ha/odd-control-plane-hosts": ["ha/three-control-plane-hosts"],
    "ha/scheduler-and-controllers-on-two-hosts": ["ha/three-control-plane-hosts"],
    "nodes/kubelet-serving-certificate": ["tls/verified-kubelets"],
    "rbac/rbac-enabled": ["rbac/authorization-mode"],
    "tls/etcd-connection": ["etcd/encrypted-clients", "etcd/client-certificates"],
    "tls/encrypted-kubeconfigs": ["apiserver/no-insecure-port"],
    "tls/encrypted-components": ["apiserver/no-insecure-port"],
    "versions/supported-patch": ["versions/supported"],
  ]
}
