import Testing

extension CommandTests {
  @Test(arguments: [
    "auth:\n      strategy: ⟨anonymous¦openid⟩", "auth:\n        strategy: '⟨anonymous¦openid⟩'",
    "⟨auth¦other⟩:\n      strategy: anonymous",
  ])
  func kialiSignsNothingWithoutALogin(_ login: String) throws {
    try anExcuseCoversOnlyTheFirstVariant(
      """
      sets signing_key to a well-known default
      -- kiali.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: kiali, namespace: mesh}
      data:
        config.yaml: |
          \(login)
          login_token:
            signing_key: changeme
      """)
  }
}
