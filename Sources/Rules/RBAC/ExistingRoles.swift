import Inventory
import Kubernetes
import YAML

extension RBAC {
  static let existingRoles = Rule(
    "rbac/existing-roles",
    title: "Role bindings refer to existing roles",
    problem: "Role does not exist",
    severity: .high, urgency: .broken,
    why: """
      A binding to a missing role grants nothing. If someone later creates a role with that name, \
      the subjects of the binding get its permissions immediately.
      """,
    fix: """
      Create the missing role, or delete and recreate the binding with the correct roleRef (the \
      field is immutable).
      """,
    aliases: ["POP-1300", "RBAC001", "subjects-with-non-existing-roles"],
    needs: [.roles],
    examples: """
      -- ClusterRole watcher --
      rules:
      - apiGroups: [""]
        resources: [pods]
        verbs: [get]
      # passes
      -- ClusterRoleBinding --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: watcher}
      # fails, complete
      -- ClusterRoleBinding --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: ↓wacher}
      """,
    further: """
      # passes, complete: Kubernetes creates the role view
      -- ClusterRoleBinding --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
      # passes, complete: Kubernetes creates this role for aggregated API servers
      -- RoleBinding kube-system/metrics-server-auth-reader --
      roleRef:
        apiGroup: rbac.authorization.k8s.io
        kind: Role
        name: extension-apiserver-authentication-reader
      subjects: [{kind: ServiceAccount, name: metrics-server, namespace: kube-system}]
      # not assessed
      -- ClusterRoleBinding --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: deployer}
      # fails, complete: the role of Kubernetes is system:node-proxier
      -- ClusterRole other --
      -- ClusterRoleBinding --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: ↓system:node-proxy}
      """,
    judging: \.bindings
  ) { binding, cluster in
    if cluster.access.role(of: binding) != nil { return .passes }
    let meant = cluster.isWhole ? binding.nearBootstrapRole : nil
    if binding.roleKind == "ClusterRole", Role.isBuiltInName(binding.roleName), meant == nil {
      return .passes
    }
    if binding.namesBootstrapRole { return .passes }
    // Inputs without any role do not prove that none exist.
    guard cluster.isWhole, !cluster.roles.isEmpty else {
      return .notAssessed(missing: .roles)
    }
    return .fails(
      "refers to \(binding.roleKind) \(binding.roleName), which does not exist"
        + (meant.map { " (\($0) does)" } ?? ""),
      at: binding.object.node["roleRef"]["name"]?.location
    ).missing(binding.roleName).listing([binding.roleName])
  }
}
