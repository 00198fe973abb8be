import Testing

extension CommandTests {
  @Test func aPartialOfAChartIsNoManifest() throws {
    try expectPhraseInSecondVariant(
      """
      Deployment/web
      -- shop/Chart.yaml
      {apiVersion: v2, name: shop, version: 0.1.0}
      -- shop/templates/⟨_web¦web⟩.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: web, image: "web:1.4"}]}
      """, "--all")
  }
}
