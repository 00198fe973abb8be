import Testing

extension CommandTests {
  @Test(arguments: [
    """
    contains datastore-endpoint in plain text
    -- k3s/config.yaml
    tls-san: [api.shop.io]
    datastore-endpoint: "mysql://k3s:⟨<password>¦/Xk29fjq81Lm⟩@tcp(db)/k3s"
    """,
    """
    contains datastore-endpoint in plain text
    -- k3s/config.yaml
    tls-san: [api.shop.io]
    datastore-endpoint: "mysql://k3s:⟨<password>¦Xk29<fjq81Lm⟩@tcp(db)/k3s"
    """,
  ])
  func aGeneratedDatastorePasswordIsReported(_ text: String) throws {
    try expectPhraseInSecondVariant(text, "--all")
  }
}
