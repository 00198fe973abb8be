import Testing

extension CommandTests {
  @Test func kialiSignsNothingWithoutALogin() throws {
    try anExcuseCoversOnlyTheFirstVariant(
      """
      sets signing_key to a well-known default
      -- kiali.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: kiali, namespace: mesh}
      data:
        config.yaml: |
          auth:
            strategy: ⟨anonymous¦openid⟩
          login_token:
            signing_key: changeme
      """)
  }
}
