import Testing

extension CommandTests {
  @Test(arguments: [
    """
    has a plain-text value for datastore-endpoint
    -- k3s/config.yaml
    tls-san: [api.shop.io]
    datastore-endpoint: "mysql://k3s:⟨<password>¦/Xk29fjq81Lm⟩@tcp(db)/k3s"
    """,
    """
    has a plain-text value for datastore-endpoint
    -- k3s/config.yaml
    tls-san: [api.shop.io]
    datastore-endpoint: "mysql://k3s:⟨<password>¦Xk29<fjq81Lm⟩@tcp(db)/k3s"
    """,
  ])
  func aGeneratedDatastorePasswordIsReported(_ text: String) throws {
    try expectPhraseInSecondVariant(text, "--all")
  }
}
