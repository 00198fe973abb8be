import Flags
import Inventory

extension HA {
  static let agreeingAuditPolicies = Rule(
    "ha/agreeing-audit-policies",
    title: "All API servers have the same audit policy",
    problem: "API servers have different audit policies",
    severity: .medium, urgency: .other,
    why: """
      A request can reach any API server, so the audit log has gaps if only some of them record \
      it.
      """,
    fix: """
      Use the same audit policy on every API server, with a log file or a webhook on each of them.
      """,
    needs: [.apiServer],
    examples: """
      cp-{1..2}$ kube-apiserver --audit-policy-file=/audit.yaml --audit-log-path=/var/log/audit
      -- hosts/cp-1/audit.yaml --
      apiVersion: audit.k8s.io/v1
      kind: Policy
      rules: [{level: Metadata}]
      # passes: the files differ only in their format
      -- hosts/cp-2/audit.yaml --
      apiVersion: audit.k8s.io/v1
      kind: Policy
      rules:
      - level: Metadata # for all
      # fails
      -- hosts/cp-2/audit.yaml --
      ↓apiVersion: audit.k8s.io/v1
      kind: Policy
      rules: [{level: None}]
      """,
    further: """
      # fails: only one API server has a policy
      -- no hosts/cp-1/audit.yaml --
      -- no cp-{1..2}$ kube-apiserver --
      cp-1$ kube-apiserver --audit-policy-file=/audit.yaml --audit-log-path=/var/log/audit
      cp-2$ ↓kube-apiserver --audit-log-path=/var/log/audit
      # not applicable: a single API server
      -- no cp-{1..2}$ kube-apiserver --
      cp-1$ kube-apiserver --v=2
      """,
    judging: \.sharedAuditing
  ) { shared, _ in shared.verdict }
}

extension Cluster {
  fileprivate var sharedAuditing: [SharedOption] {
    shared(
      .kubeAPIServer, "the API servers",
      [
        ("audit-policy-file", .document(["Policy"])), ("audit-log-path", .presence),
        ("audit-webhook-config-file", .presence),
      ])
  }
}
