import Inventory
import Kubernetes

extension RBAC {
  static let noMassDeletion = clusterWideGrant(
    "rbac/no-mass-deletion", of: .deletion,
    title: "No role deletes arbitrary namespaces, volumes or CustomResourceDefinitions",
    problem: "Role can delete cluster-wide resources",
    severity: .low,
    why: """
      One request to delete a namespace, CustomResourceDefinition or PersistentVolume can destroy \
      all data in it, without confirmation. A single bug in an application with this role can \
      cause that.
      """,
    fix: """
      If the application deletes such objects as part of its work, as operators do with objects \
      they create, keep the delete verb and waive the finding. Otherwise, remove delete and \
      deletecollection on these resources. If the role has all verbs (*), list those that the \
      application uses instead.
      """,
    aliases: [
      "risky-any-resource-delete*",
      "C-0007", "KSV-0042", "RBAC011", "risky-any-resource-delete",
      "risky-any-resource-deletecollection",
    ],
    examples: """
      -- ClusterRole --
      rules:
      - ↓apiGroups: [""]
        resources: [namespaces]
        verbs: [list, delete]
      # passes
      -- ClusterRole --
      rules:
      - apiGroups: [""]
        resources: [pods, configmaps]
        verbs: [get, delete]
      -- ClusterRoleBinding --
      # passes
      -- RoleBinding --
      # fails: the wildcard includes namespaces
      -- ClusterRole --
      rules:
      - ↓apiGroups: ["*"]
        resources: ["*"]
        verbs: [delete]
      -- ClusterRoleBinding --
      # fails
      -- ClusterRoleBinding --
      """,
    exemptingRoles: deletesVolumesOnly
  )

  /// Storage provisioners delete the volumes that they created.
  @Sendable private static func deletesVolumesOnly(_ role: Role) -> Bool {
    provisions(role)
      && !role.rules.contains { rule in
        !rule.granted(["delete", "deletecollection"]).isEmpty
          && (rule.covers("namespaces")
            || rule.covers("customresourcedefinitions", in: "apiextensions.k8s.io"))
      }
  }
}
