import Testing

extension CommandTests {
  @Test(arguments: [
    "⟨https://10.0.0.5:2379,https://10.0.0.6:2379¦mysql://k3s:Xk29fjq81Lm@tcp(db:3306)/k3s⟩",
    "postgres://k3s⟨¦:Xk2@9f:jq/81Lm⟩@db:5432/k3s",
    "postgres://k3s:⟨${DB_PASSWORD}¦Xk29fjq81Lm⟩@db/k3s",
    "postgres://db/k3s?⟨sslmode=require¦password=Xk29fjq81Lm⟩",
  ])
  func aDatastoreIsASecretOnlyWithItsPassword(_ endpoint: String) throws {
    try expectPhraseInSecondVariant(
      """
      has a plain-text value for datastore-endpoint
      -- k3s/config.yaml
      tls-san: [api.shop.io]
      write-kubeconfig-mode: "0600"
      datastore-endpoint: "\(endpoint)"
      """)
  }
}
