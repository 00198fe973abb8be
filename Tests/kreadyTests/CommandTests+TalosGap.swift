import Testing

extension CommandTests {
  @Test func aTalosPatchNeedsItsMachineConfiguration() throws {
    try expectPhraseInSecondVariant(
      """
      talosctl gen config with your patches
      -- patch.yaml
      ⟨{apiVersion: v1, kind: Namespace, metadata: {name: shop}}¦machine:
        time: {servers: [ntp.example.com]}
      cluster:
        proxy: {disabled: true}⟩
      """)
  }
}
