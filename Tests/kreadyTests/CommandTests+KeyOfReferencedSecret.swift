import Testing

extension CommandTests {
  @Test func theKeyOfAReferencedSecretIsNoCredential() throws {
    try expectPhraseInSecondVariant(
      """
      has a plain-text value for apiKeySecretKey
      -- shop.yaml
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: shop}
      spec:
        chart: {spec: {chart: shop}}
        values: {⟨apiKeySecretRef¦account⟩: shop, apiKeySecretKey: Xk29fjq81Lm}
      """, "--all")
  }
}
