import Testing

extension CommandTests {
  @Test func aSecondFixComesWithItsMessage() throws {
    try expectPhraseInSecondVariant(
      """
      → shop/Pod/web has the unknown field
      -- all.yaml
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: {name: reader, namespace: bank}
      spec: {rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: web, namespace: shop}
      spec: {containers: [{name: a, image: "web:1", ⟨command¦comand⟩: [serve]}]}
      """)
  }
}
