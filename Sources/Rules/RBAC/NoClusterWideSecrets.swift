import Inventory
import Kubernetes

extension RBAC {
  static let noClusterWideSecrets = clusterWideGrant(
    "rbac/no-cluster-wide-secrets", of: .secrets,
    title: "No role reads Secrets in all namespaces",
    problem: "Role can read all Secrets",
    severity: .medium,
    why: """
      Anyone with this role can read every password, key and token in the cluster, and can use the \
      tokens to get more permissions. The verbs list and watch return the content of Secrets, too.
      """,
    fix: """
      If this is a controller that serves all namespaces, keep the permission, let only \
      administrators create pods in its namespace, and waive the finding. Otherwise, first limit \
      the application to its namespaces. Then move Secret access to a separate role, and bind it \
      with a RoleBinding in each of those namespaces. Keep these out of a kustomization that sets \
      namespace, which would move them.
      """,
    aliases: [
      "CIS 5.1.2", "access-to-secrets", "C-0015", "C-0186", "KSV-0041", "KSV-0113",
      "CKV2_K8S_5", "restrict-secret-role-verbs", "risky-get-secrets", "risky-list-secrets",
      "risky-any-verb-secrets", "list_secrets", "rbac_limit_secrets_access",
    ],
    traits: [.design],
    examples: """
      -- ClusterRole --
      rules:
      - ↓apiGroups: [""]
        resources: [pods, secrets]
        verbs: [get, list]
      # passes
      -- RoleBinding --
      # passes
      -- ClusterRole --
      rules:
      - apiGroups: [""]
        resources: [configmaps]
        verbs: [get, list, watch]
      -- ClusterRoleBinding --
      # passes
      -- ClusterRole --
      rules:
      - apiGroups: [""]
        resources: [secrets]
        resourceNames: [registry]
        verbs: [get]
      -- ClusterRoleBinding --
      # passes, complete
      # fails
      -- ClusterRoleBinding --
      # passes: this operator writes Secrets for the Prometheus objects of all namespaces
      -- ClusterRole prometheus-operator --
      rules:
      - apiGroups: [""]
        resources: [secrets]
        verbs: ["*"]
      -- ClusterRoleBinding --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: prometheus-operator}
      # not assessed
      # passes: Flux does not work without it
      -- no ClusterRole --
      -- ClusterRole crd-controller --
      rules: [{apiGroups: [""], resources: [secrets], verbs: [list]}]
      -- ClusterRoleBinding --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: crd-controller}
      subjects: [{kind: ServiceAccount, name: source-controller, namespace: shop}]
      # fails: others have the role of Flux
      -- no ClusterRole --
      -- ClusterRole crd-controller --
      rules: [↓{apiGroups: [""], resources: [secrets], verbs: [list]}]
      -- ClusterRoleBinding --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: crd-controller}
      subjects: [{kind: Group, name: developers}]
      """,
    exempting: { $0.isOfFluxControllers },
    exemptingRoles: { role in needing.contains(where: role.object.name.hasSuffix) },
    mending: { role, rule, _ in
      if rule.resources.contains("*") { return fixForWildcard }
      if role.object.name.hasSuffix("kube-state-metrics") { return fixForStateMetrics }
      return rule.verbs == ["get"] ? fixForGet : nil
    })

  /// The roles of operators that manage Secrets in every namespace, by the ends of their names.
  private static let needing = [
    "prometheus-operator", "external-secrets-controller", "cert-manager-controller-certificates",
    "cert-manager-controller-issuers", "cert-manager-controller-clusterissuers",
    "cert-manager-controller-challenges", "cert-manager-controller-orders",
    "cert-manager-cainjector", "secrets-unsealer",
  ]

  // kube-state-metrics, docs/developer/cli-arguments.md: the default of --resources has `secrets`.
  private static let fixForStateMetrics: Fix = """
    Remove secrets from the role, and start kube-state-metrics with a --resources list that omits \
    secrets. You lose only the kube_secret_* metrics.
    """

  private static let fixForWildcard: Fix = """
    RBAC cannot exclude secrets from "*". Replace "*" with the resources that are used, without \
    secrets; the view ClusterRole reads most namespaced resources, but no Secrets. If a controller \
    needs all Secrets, let only administrators create pods in its namespace, and waive the finding.
    """

  private static let fixForGet: Fix = """
    Move secrets from this rule to a separate rule, with resourceNames for the Secrets that the \
    application reads. Or move it to a separate role, and grant that role with RoleBindings in the \
    namespaces of those Secrets.
    """
}
