import Engine

extension Rule {
  /// Whether attackers gain where it fails: all that the CIS benchmark asks for, and its like.
  var isAboutSecurity: Bool {
    if Self.aboutOperation.contains(id) { return false }
    return area == "pods" || area == "rbac" || Self.aboutSecurity.contains(id)
      || aliases.contains { $0.hasPrefix("CIS ") }
  }

  /// Rules on permissions and pods, or of the benchmark, whose failure helps no attacker.
  static let aboutOperation: Set<String> = [
    "controllers/pod-garbage-collection", "nodes/event-rate", "nodes/node-name",
    "nodes/streaming-timeout", "pods/existing-runtime-classes", "pods/node-parameters",
    "rbac/effective-rules", "rbac/leader-locks", "rbac/working-controllers", "rbac/existing-roles",
    "rbac/existing-service-accounts", "rbac/mapped-node-roles", "rbac/component-identities",
    "tls/root-ca-file", "tls/token-keys-match",
  ]

  static let aboutSecurity: Set<String> = [
    "apiserver/limited-access", "apiserver/no-insecure-port", "backup/encrypted-snapshots",
    "backup/encrypted-transfer", "backup/immutable-backups", "controllers/no-plain-ports",
    "etcd/guarded-network-state", "etcd/no-plain-loopback", "etcd/private-metrics",
    "images/live-registries", "images/repository-prefixes", "network/narrow-load-balancers",
    "network/joined-peers", "network/no-allow-all", "network/no-attack-paths",
    "network/no-external-ips",
    "network/no-metadata-access", "network/no-nginx-snippets", "network/trusted-proxies",
    "nodes/no-allowed-sysctls",
    "tls/authorities-may-sign", "tls/authorities-not-shown", "tls/encrypted-components",
    "tls/encrypted-ingresses", "tls/encrypted-kubeconfigs", "tls/encrypted-tunnels",
    "tls/encrypted-vault",
    "tls/front-proxy-names", "tls/minimum-version", "tls/no-authority-keys",
    "tls/no-embedded-passwords", "tls/no-keys-in-configurations", "tls/separate-front-proxy-ca",
    "tls/strong-keys", "tls/strong-signatures", "tls/verified-aggregated-apis",
    "tls/verified-kubeconfigs", "tls/verified-webhooks",
  ]
}
