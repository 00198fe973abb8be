import Inventory
import Kubernetes

extension RBAC {
  static let noSettingsWrites = clusterWideGrant(
    "rbac/no-settings-writes", of: .settings,
    title: "No role changes ConfigMaps in all namespaces",
    problem: "Role can change all ConfigMaps",
    severity: .low,
    why: """
      Anyone who can write ConfigMaps in kube-system can redirect cluster DNS and change the \
      configuration of kube-proxy. On Amazon EKS, they can also make themselves an administrator \
      (aws-auth).
      """,
    fix: """
      If the application is an operator that writes ConfigMaps in any namespace, waive the \
      finding. Otherwise, grant update and patch on configmaps with a Role in each namespace that \
      it writes to. Then remove only these verbs on configmaps from this rule, and keep the rule's \
      other resources and verbs. Use Leases for leader election.
      """,
    aliases: [
      "C-0037", "KSV-0049", "KSV-0115", "eks_modify_aws_auth",
    ],
    examples: """
      -- ClusterRole --
      rules:
      - ↓apiGroups: [""]
        resources: [configmaps]
        verbs: [get, update]
      # passes
      -- ClusterRole --
      rules:
      - apiGroups: [""]
        resources: [configmaps]
        verbs: [get, list, watch, create]
      -- ClusterRoleBinding --
      # passes
      -- ClusterRole --
      rules:
      - apiGroups: [""]
        resources: [configmaps]
        resourceNames: [leader]
        verbs: [update]
      -- ClusterRoleBinding --
      # passes
      -- RoleBinding --
      # fails
      -- ClusterRoleBinding --
      # passes: it is part of Flux
      -- no ClusterRole --
      -- ClusterRole crd-controller --
      rules: [{apiGroups: [""], resources: [configmaps], verbs: [update]}]
      -- ClusterRoleBinding --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: crd-controller}
      subjects: [{kind: ServiceAccount, name: source-controller, namespace: shop}]
      """, exempting: { $0.isOfFluxControllers })
}
