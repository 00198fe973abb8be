import Engine

/// The findings that are gone because a worse one has taken their place. They are not fixed.
struct HiddenFindings {
  /// The rules, by the subject.
  private var rules: [String: [String]] = [:]

  /// A finding in the state `baseline` was there before, so it has taken no place.
  init(by findings: [Finding]) {
    for finding in findings where finding.state != .baseline {
      guard let hidden = Self.table[finding.rule.id] else { continue }
      rules[finding.subject, default: []] += hidden
    }
  }

  func contains(_ rule: String, of subject: String) -> Bool {
    rules[subject]?.contains(rule) ?? false
  }

  /// The rules that leave out privileged containers.
  private static let ofUnprivileged = [
    "pods/no-dangerous-capabilities", "pods/no-network-capabilities", "pods/restricted-context",
    "pods/root-user", "pods/se-linux-type", "pods/unconfined-seccomp",
  ]

  /// For a rule, those that can stop reporting a subject when it reports that subject.
  static let table: [String: [String]] = [
    "network/no-database-node-ports": ["network/no-node-ports"],
    "network/valid-corefile": ["network/sound-corefile"],
    "pods/database-authentication": ["pods/no-default-passwords"],
    "pods/no-dangerous-capabilities": ["pods/no-network-capabilities"],
    "pods/no-issued-tokens": ["pods/no-secrets-in-files"],
    "pods/no-open-docker-daemon": ["pods/no-login-servers"],
    "pods/no-private-keys": ["pods/no-secrets-in-files"],
    "pods/no-privileged": ofUnprivileged,
    "pods/no-sensitive-host-paths": ["pods/no-host-paths"],
    "pods/node-parameters": ofUnprivileged,
    "pods/within-namespace-level": ["pods/restricted-context"],
    "tls/certificates-valid": ["tls/certificates-renewed"],
  ]
}
