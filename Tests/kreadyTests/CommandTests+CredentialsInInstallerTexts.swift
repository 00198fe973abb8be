import Testing

extension CommandTests {
  @Test func aCredentialInATextOfAnInstallerIsNamed() throws {
    try expectPhraseInSecondVariant(
      """
      has a plain-text value for adminPassword
      -- k0s.yaml
      apiVersion: k0s.k0sproject.io/v1beta1
      kind: ClusterConfig
      metadata: {name: k0s}
      spec:
        extensions:
          helm:
            charts:
            - name: shop
              values: |
                ⟨replicas: 2¦adminPassword: Xk29fjq81Lm⟩
      """, "--all")
  }
}
