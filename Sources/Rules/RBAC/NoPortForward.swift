import Inventory
import Kubernetes

extension RBAC {
  static let noPortForward = clusterWideGrant(
    "rbac/no-port-forward", of: .portForward,
    title: "No role allows port-forward to pods in all namespaces",
    problem: "Role allows port-forward to all pods",
    severity: .low,
    why: """
      Port forwarding reaches ports that listen only on localhost in the pod. It also bypasses \
      NetworkPolicies, because the traffic comes from the kubelet.
      """,
    fix: "Grant pods/portforward with RoleBindings, only in the namespaces that need it.",
    aliases: [
      "C-0063", "RBAC006",
    ],
    examples: """
      -- ClusterRole --
      rules:
      - ↓apiGroups: [""]
        resources: [pods/portforward]
        verbs: [create]
      # passes
      -- ClusterRole --
      rules:
      - apiGroups: [""]
        resources: [pods, pods/log]
        verbs: [get, list]
      -- ClusterRoleBinding --
      # passes
      -- RoleBinding --
      # fails
      -- ClusterRoleBinding --
      # not assessed: rbac/no-cluster-wide-secrets reports this role
      -- ClusterRole --
      rules: [{apiGroups: [""], resources: ["*"], verbs: [get]}]
      -- ClusterRoleBinding --
      """)
}
