import Testing

/// k3s exposes etcd's metrics at the address of the node.
extension CommandTests {
  @Test(arguments: [
    """
    at port 2381 of the host
    -- k3s/config.yaml
    cluster-init: true
    tls-san: [api.shop.io]
    etcd-expose-metrics: true
    ⟨node-ip: 10.0.0.2¦⟩
    """
  ])
  func anUnknownAddressIsDescribed(_ text: String) throws {
    try expectPhraseInSecondVariant(text, "--all")
  }
}
