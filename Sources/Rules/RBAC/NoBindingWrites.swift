import Inventory
import Kubernetes

extension RBAC {
  static let noBindingWrites = clusterWideGrant(
    "rbac/no-binding-writes", of: .bindings,
    title: "Permission to change role bindings is limited to those who need it",
    problem: "Role can change role bindings",
    severity: .low,
    why: """
      Anyone with this role can permanently grant all of its permissions to others, and can remove \
      other users' access. Together with bind or escalate, it gives full control of the cluster.
      """,
    fix: """
      Move only this permission to a separate role, and leave the rule's other resources in place. \
      Grant the new role with RoleBindings in the namespaces that the application manages, or list \
      the bindings in its resourceNames. A cluster-wide controller must keep the permission, so \
      let only administrators create pods in its namespace.
      """,
    aliases: [
      "risky-create-rolebinding-*",
      "KSV-0051", "KSV-0052", "KSV-0055", "CKV2_K8S_1", "risky-create-rolebinding-role",
      "risky-create-rolebinding-clusterrole", "risky-create-clusterrolebinding",
      "subjects-with-rbac-management", "bind_roles",
    ],
    inNamespaces: true,
    examples: """
      -- ClusterRole --
      rules:
      - ↓apiGroups: [rbac.authorization.k8s.io]
        resources: [clusterrolebindings]
        verbs: [create, delete]
      # passes
      -- ClusterRole --
      rules:
      - apiGroups: [rbac.authorization.k8s.io]
        resources: [rolebindings]
        verbs: [get, list, watch]
      -- ClusterRoleBinding --
      # passes: a RoleBinding grants nothing on ClusterRoleBindings
      -- RoleBinding --
      # fails: in the namespace of the binding
      -- ClusterRole --
      rules:
      - ↓apiGroups: [rbac.authorization.k8s.io]
        resources: [clusterrolebindings, rolebindings]
        verbs: [create]
      -- RoleBinding --
      # fails
      -- ClusterRoleBinding --
      # not applicable: Actions Runner Controller makes a binding for each listener
      -- no ClusterRole --
      -- Role runners-gha-rs-manager --
      metadata.labels: {app.kubernetes.io/part-of: gha-rs, app.kubernetes.io/component: manager-role}
      rules: [{apiGroups: [rbac.authorization.k8s.io], resources: [rolebindings], verbs: [create]}]
      -- RoleBinding --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: runners-gha-rs-manager}
      subjects: [{kind: ServiceAccount, name: arc-gha-rs-controller, namespace: arc}]
      """)
}
