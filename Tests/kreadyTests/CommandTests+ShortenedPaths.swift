import Testing

extension CommandTests {
  @Test func aShortenedPathNamesTheApplication() throws {
    try expectPhraseInSecondVariant(
      """
      1 storefront/overlays/production/values.yaml:
      -- clusters/applications/customer-facing/storefront/overlays/production/kustomization.yaml
      resources: [shop.yaml]
      helmCharts: [{name: web, repo: "https://charts.example.com", version: 1.0.0, valuesFile: values.yaml}]
      -- clusters/applications/customer-facing/storefront/overlays/production/shop.yaml
      {apiVersion: v1, kind: Namespace, metadata: {name: shop}}
      -- clusters/applications/customer-facing/storefront/overlays/production/values.yaml
      securityContext:⟨¦ {}⟩
        runAsUser: 1000
      """)
  }
}
