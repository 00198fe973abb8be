import Testing

extension CommandTests {
  @Test func aKeyForBrowsersIsNoCredential() throws {
    try anExcuseCoversOnlyTheFirstVariant(
      """
      contains a plain-text credential
      -- web.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: web, namespace: shop}
      data:
        AMPLITUDE_⟨API¦SECRET⟩_KEY: 7c41e09b52d8a6f3190b84d7e25c63a9
      """)
  }
}
