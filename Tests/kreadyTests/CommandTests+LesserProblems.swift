import Testing

extension CommandTests {
  @Test(arguments: [
    """
    Argo CD deletes the role
    -- ⟨app.txt¦app.yaml⟩
    {apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: hooks}, spec: {source: {repoURL: "https://example.com/a", path: hooks}}}
    -- hooks/kustomization.yaml
    resources: [role.yaml]
    -- hooks/role.yaml
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRole
    metadata: {name: a, annotations: {helm.sh/hook: pre-install, helm.sh/hook-delete-policy: hook-succeeded}}
    rules: [{apiGroups: [admissionregistration.k8s.io], resources: [mutatingwebhookconfigurations], verbs: [update]}]
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRoleBinding
    metadata: {name: a}
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: a}
    subjects: [{kind: ServiceAccount, name: a, namespace: shop}]
    """,
    """
    a release may replace the value
    -- shop/Chart.yaml
    {apiVersion: v2, name: shop, version: 1.0.0, dependencies: [{name: redis, version: 1.0.0, repository: "oci://example.com"}]}
    -- shop/values.yaml
    redis: {auth: {password: ⟨password¦CHANGE_ME⟩}}
    -- shop/templates/web.yaml
    containers: {{ .Values.web }}
    """,
    """
    switched off
    -- a.yaml
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: a}
    data:
      config.yml: |
        database:
          type: ⟨MySQL¦SQLite⟩
          password: root
    """,
    """
    CI jobs that run Docker
    -- a.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: runner}
    spec:
      replicas: 1
      selector: {matchLabels: {app: runner}}
      template:
        metadata: {labels: {app: runner}}
        spec: {containers: [{name: a, image: "docker:⟨28¦28-dind⟩", securityContext: {privileged: true}}]}
    """,
    """
    plain-text credential in URL
    -- a.yaml
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: a}
    data: {URL: "postgres://user:password@db.⟨example¦acme⟩.com/shop"}
    """,
  ])
  func theSurroundingsLowerAFinding(_ text: String) throws {
    try expectPhraseInSecondVariant(text, "--all")
  }
}
