import Inventory
import Kubernetes

extension RBAC {
  static let noPodCreation = clusterWideGrant(
    "rbac/no-pod-creation", of: .podCreation,
    title: "Permission to create pods is limited to those who need it",
    problem: "Role can create pods",
    severity: .low,
    why: """
      Anyone who can create pods in a namespace can use all of its service accounts and Secrets. \
      In kube-system, this includes the controllers' service accounts.
      """,
    fix: """
      Move only this permission to a separate role, and grant that role with RoleBindings where \
      the application has to create workloads. Leave the rule's other resources and verbs in \
      place. A cluster-wide controller must keep the permission, so let only administrators \
      create pods in its namespace.
      """,
    aliases: [
      "risky-create-*", "risky-update-*",
      "CIS 5.1.4", "access-to-create-pods", "C-0188", "KSV-0048", "modify_pods",
      "assign_sa", "rbac_pod_creation_access", "risky-create-pods",
      "risky-create-deployments", "risky-create-daemonsets", "risky-create-statefulsets",
      "risky-create-replicasets", "risky-create-replicationcontrollers",
      "risky-create-jobs", "risky-create-cronjobs", "risky-update-pods",
    ],
    inNamespaces: true,
    examples: """
      -- ClusterRole --
      rules:
      - ↓apiGroups: [apps]
        resources: [deployments, daemonsets]
        verbs: [get, create]
      # passes
      -- ClusterRole --
      rules:
      - apiGroups: [apps]
        resources: [deployments]
        verbs: [get, list, watch, update, patch]
      -- ClusterRoleBinding --
      # fails: all resources of the group include its workloads
      -- ClusterRole --
      rules:
      - ↓apiGroups: [apps]
        resources: ["*"]
        verbs: ["*"]
      -- ClusterRoleBinding --
      # fails: in the namespace of the binding
      -- RoleBinding --
      # fails
      -- ClusterRoleBinding --
      # fails
      -- no ClusterRole --
      -- Role builder --
      rules:
      - ↓apiGroups: [""]
        resources: [pods]
        verbs: [get, create, delete]
      -- RoleBinding --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: builder}
      """)
}
