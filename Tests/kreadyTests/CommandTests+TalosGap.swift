import Testing

extension CommandTests {
  @Test(arguments: ["talosctl gen config with your patches", "and the Talos machine"])
  func aTalosPatchNeedsItsMachineConfiguration(_ phrase: String) throws {
    try expectPhraseInSecondVariant(
      """
      \(phrase)
      -- patch.yaml
      ⟨{apiVersion: v1, kind: Namespace, metadata: {name: shop}}¦machine:
        time: {servers: [ntp.example.com]}
      cluster:
        proxy: {disabled: true}⟩
      """)
  }
}
