import Inventory
import Kubernetes

extension RBAC {
  static let noPodExec = clusterWideGrant(
    "rbac/no-pod-exec", of: .exec,
    title: "No role allows exec into pods in all namespaces",
    problem: "Role allows exec into all pods",
    severity: .medium,
    why: """
      With exec, attach or ephemeral containers, users can run commands in other teams' pods, \
      using those pods' service accounts, Secrets and network access. This leaves few traces in \
      the pod objects.
      """,
    fix: """
      Move pods/exec, pods/attach and pods/ephemeralcontainers to a role that you bind with \
      RoleBindings, only in the namespaces that need them. An operator that runs commands in its \
      pods in any namespace, as database operators do, needs the permission: waive the finding.
      """,
    aliases: [
      "clusterrolePodExecAttach", "clusterrolebindingPodExecAttach", "C-0002", "KSV-0053",
      "KSV-0054", "CKV2_K8S_2", "rolePodExecAttach", "rolebindingClusterRolePodExecAttach",
      "rolebindingRolePodExecAttach", "risky-exec-pods", "risky-attach-pods", "pods_exec",
      "pods_ephemeral_ctrs",
    ],
    examples: """
      # fails
      -- ClusterRole --
      rules:
      - ↓apiGroups: [""]
        resources: [pods, pods/exec]
        verbs: [get, create]
      -- ClusterRoleBinding --
      # passes
      -- ClusterRole --
      rules:
      - apiGroups: [""]
        resources: [pods/exec]
        verbs: [create]
      -- RoleBinding --
      # passes
      -- ClusterRole --
      rules:
      - apiGroups: [""]
        resources: [pods, pods/log]
        verbs: [get, list, watch]
      -- ClusterRoleBinding --
      # not assessed: rbac/no-cluster-wide-secrets reports this role
      -- ClusterRole --
      rules:
      - apiGroups: ["*"]
        resources: ["*"]
        verbs: [get, list]
      -- ClusterRoleBinding --
      """)
}
