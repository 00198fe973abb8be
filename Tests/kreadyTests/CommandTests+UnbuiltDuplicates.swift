import Testing

extension CommandTests {
  /// The namespace of the overlay gives both objects the same identity.
  @Test func aRejectedOverlayDeploysNoDuplicate() throws {
    let text = """
      one kustomization includes both
      -- kustomization.yaml
      namespace: shop
      resources: [mail, wiki]
      -- mail/kustomization.yaml
      resources: [a.yaml]
      -- mail/a.yaml
      {apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: mail}, data: {app: mail}}
      -- wiki/kustomization.yaml
      resources: [a.yaml]
      -- wiki/a.yaml
      {apiVersion: v1, kind: ConfigMap, metadata: {name: ⟨b¦a⟩, namespace: wiki}, data: {app: wiki}}
      """
    try expectPhraseInSecondVariant(text, "--all")
  }
}
