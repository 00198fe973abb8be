import Testing

extension CommandTests {
  @Test func aWildcardInTheCoreGroupIsNotEveryResource() throws {
    try expectPhraseInSecondVariant(
      """
      every verb on every core resource
      -- web.yaml
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: web, namespace: shop}
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: {name: web}
      rules: [{apiGroups: ["⟨*¦⟩"], resources: ["*"], verbs: ["*"]}]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: web}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: web}
      subjects: [{kind: ServiceAccount, name: web, namespace: shop}]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: web, namespace: shop}
      spec: {type: LoadBalancer, selector: {app: web}, ports: [{port: 80}]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: web, namespace: shop, labels: {app: web}}
      spec: {serviceAccountName: web, containers: [{name: web, image: "web:1"}]}
      """, "--all")
  }
}
