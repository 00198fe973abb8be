public import Engine
import Text

/// One thing to fix: the findings of one rule, with what they cause.
public struct Problem: Sendable {
  public let rule: Rule
  /// In the order of the report, at least one.
  public let findings: [Finding]
  /// Failed rules that this one explains.
  public let effects: [Rule]

  public var severity: Severity { rule.severity }
  /// The hosts on which it stands.
  public var hosts: [String] {
    var hosts: [String] = []
    for finding in findings {
      if let host = finding.host, !hosts.contains(host) { hosts.append(host) }
    }
    return hosts
  }

  /// The problems behind the findings, in the order in which they hurt.
  public static func list(_ findings: [Finding]) -> [Problem] {
    var order: [Rule] = []
    var groups: [String: [Finding]] = [:]
    for finding in findings {
      if groups[finding.rule.group] == nil { order.append(finding.rule) }
      groups[finding.rule.group, default: []].append(finding)
    }
    let failed = Set(groups.keys)
    var effects: [String: [Rule]] = [:]
    var roots: [Rule] = []
    for rule in order {
      let root = Causes.root(of: rule.id, among: failed)
      // Nothing hides behind what is less severe.
      let isHidden = order.contains { $0.group == root && $0.severity >= rule.severity }
      if root == rule.id || !isHidden {
        roots.append(rule)
      } else {
        effects[root, default: []].append(rule)
      }
    }
    let urgencies = roots.map(\.urgency)
    let ranked = roots.enumerated().sorted { a, b in
      if a.element.severity != b.element.severity {
        return a.element.severity > b.element.severity
      }
      // Other rules miss the object that a lost `---` swallows.
      let places = [a, b].map { $0.element.id == "input/separated-documents" ? -1 : $0.offset }
      return (urgencies[a.offset], places[0]) < (urgencies[b.offset], places[1])
    }
    return ranked.map { _, rule in
      Problem(rule: rule, findings: groups[rule.group] ?? [], effects: effects[rule.group] ?? [])
    }
  }
}

/// When a problem hurts.
public enum Urgency: Int, Sendable, Comparable {
  /// A key or a token is in the repository, and so is known even before anything is deployed.
  case leaked
  /// The next restart of a pod loses its data, and the fixes of most other problems restart it.
  case volatile
  /// Something does not start, now or after the next restart, or is rejected.
  case broken
  /// It breaks on a date that is known.
  case dated
  /// One failure loses data for good.
  case irreversible
  /// One failure takes something down.
  case fragile
  /// Somebody gets in.
  case open
  case other

  public static func < (a: Urgency, b: Urgency) -> Bool { a.rawValue < b.rawValue }
}

extension Rule {
  /// By the area, but for single rules.
  var urgency: Urgency {
    if Self.leaked.contains(id) { return .leaked }
    if Self.volatile.contains(id) { return .volatile }
    if Self.broken.contains(id) { return .broken }
    if Self.dated.contains(id) { return .dated }
    if Self.irreversible.contains(id) { return .irreversible }
    if Self.precautions.contains(id) { return .other }
    switch area {
    case "objects", "input", "images", "quotas": return .broken
    case "ha", "etcd", "workloads", "disruption", "backup", "storage": return .fragile
    case "tls", "apiserver", "rbac", "pods", "network", "nodes": return .open
    default: return .other
    }
  }

  private static let leaked: Set<String> = [
    "pods/no-issued-tokens", "pods/no-private-keys", "pods/no-stray-secrets",
    "tls/no-committed-keys", "tls/no-committed-key-files", "tls/no-keys-in-configurations",
  ]
  private static let volatile: Set<String> = [
    "storage/mounted-data-directories", "storage/durable-chart-databases",
  ]
  private static let broken: Set<String> = [
    "apiserver/mounted-files", "apiserver/secure-port", "apiserver/valid-encryption-configuration",
    "etcd/answering-members", "etcd/no-alarms", "etcd/agreed-leader", "network/separate-ranges",
    "tls/certificates-valid", "ha/valid-leader-election", "workloads/answered-probes",
    "nodes/own-identity", "network/services-match", "network/ingress-classes",
    "rbac/existing-service-accounts", "versions/known-admission-plugins",
    "versions/known-feature-gates",
    "versions/known-flags", "versions/served-apis", "versions/valid-options",
    "workloads/probe-ports", "workloads/restart-policy", "workloads/cron-schedule",
    "workloads/matching-selector", "workloads/ending-init-containers", "etcd/listeners",
    "apiserver/enabled-apis", "network/effective-policy-rules", "rbac/leader-locks",
    "storage/existing-nodes", "workloads/ending-jobs", "workloads/joined-replicas",
    "workloads/writable-directories",
    "ha/working-balancer", "ha/working-probes",
    "network/allowed-calls", "network/announced-addresses", "network/called-ports",
    "network/called-services", "network/cluster-dns-address", "network/cluster-domain",
    "network/dns-allowed", "network/ingress-backends", "network/internal-traffic",
    "network/listening-addresses", "network/named-ports", "network/no-dns-loop",
    "network/reachable-api-server", "network/reachable-dns", "network/reachable-load-balancers",
    "network/route-backends", "network/route-parents", "network/valid-corefile",
    "nodes/allocatable-resources", "nodes/ip-forwarding", "nodes/no-swap-at-boot",
    "nodes/reachable-kubelet", "nodes/runtime-configuration", "nodes/single-static-pods",
    "nodes/static-pod-path", "nodes/unique-names", "observability/valid-rules",
    "rbac/working-controllers", "storage/matching-volumes", "tls/suitable-issuers",
  ]
  private static let dated: Set<String> = [
    "tls/certificates-expiring", "tls/certificates-renewed", "versions/next-apis",
    "versions/supported", "versions/supported-add-ons", "versions/current-custom-apis",
    "versions/starts-after-upgrade", "images/supported-bases", "images/updated-registries",
  ]
  private static let irreversible: Set<String> = [
    "backup/database-backups", "backup/database-schedules", "backup/volumes-covered",
  ]
  /// Unlike the other rules of their areas, these mostly find risks, and not what is broken already.
  private static let precautions: Set<String> = [
    "quotas/requests", "quotas/memory-limits", "quotas/every-namespace", "quotas/default-limits",
    "quotas/storage-quota", "quotas/sum-of-quotas", "quotas/memory-volumes",
    "quotas/plausible-requests", "quotas/cpu-for-requests", "images/pinned-tags",
    "images/fixed-tags",
    "images/pull-policy", "images/released-builds",
  ]
}
