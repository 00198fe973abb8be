import Flags
import Inventory
import Kubernetes

extension RBAC {
  static let noNodeProxy = clusterWideGrant(
    "rbac/no-node-proxy", of: .nodeProxy, .namedNodeProxy,
    title: "Only the API server can use the kubelet API",
    problem: "Role grants access to the kubelet API",
    severity: .medium,
    why: """
      With nodes/proxy, even the get verb is enough to run commands in any pod through the kubelet \
      API. These commands bypass admission control and the audit log. Monitoring that connects \
      directly to the kubelets needs only nodes/metrics for /metrics, and nodes/stats for \
      /stats/summary.
      """,
    fix: fixOfNodeProxy(minor: nil),
    aliases: [
      "CIS 5.1.10", "C-0279", "KSV-0047", "restrict-clusterrole-nodesproxy", "nodes_proxy",
      "RBAC005", "CKV2_K8S_2",
    ],
    examples: """
      # fails
      -- ClusterRole --
      rules:
      - ↓apiGroups: [""]
        resources: [nodes, nodes/proxy]
        verbs: [get, list, watch]
      -- ClusterRoleBinding --
      # passes
      -- ClusterRole --
      rules:
      - apiGroups: [""]
        resources: [nodes/metrics, nodes/stats]
        verbs: [get]
      -- ClusterRoleBinding --
      # fails: it reaches every pod on that node
      -- ClusterRole --
      rules: [↓{apiGroups: [""], resources: [nodes/proxy], resourceNames: [w-1], verbs: [get]}]
      -- ClusterRoleBinding --
      # passes: the API server itself needs the kubelet API
      -- ClusterRole --
      rules:
      - apiGroups: [""]
        resources: [nodes/proxy, nodes/stats, nodes/log]
        verbs: ["*"]
      -- ClusterRoleBinding --
      subjects: [{kind: User, name: kube-apiserver}]
      """,
    exempting: isAPIServer,
    mending: { role, rule, cluster in
      role.rules.contains { $0.covers("clusterroles") && $0.allows("create") }
        ? fixForOperators
        : fixOfNodeProxy(minor: cluster.version?.minor).adding(
          rule.resources.contains("*") ? noteOnWildcard : nil)
    }
  )

  /// Nobody can create a role with a permission that they do not have.
  private static let fixForOperators: Fix = """
    This role can create other roles. Its operator may grant nodes/proxy in them, and would then \
    fail without it. Upgrade to a release that does not need it, or waive the finding.
    """

  @Sendable private static func isAPIServer(_ binding: Binding) -> Bool {
    binding.subjects.allSatisfy { $0.kind == "User" && apiServerUsers.contains($0.name) }
  }

  /// The user names in the client certificate of the API server for kubelets, by installer.
  private static let apiServerUsers = [
    "kube-apiserver", "kube-apiserver-kubelet-client", "kubernetes", "system:kube-apiserver",
    "apiserver-kubelet-client", "kubelet-api",
  ]
}
