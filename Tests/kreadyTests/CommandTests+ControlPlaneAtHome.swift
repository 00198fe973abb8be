import Testing

extension CommandTests {
  @Test func oneControlPlaneHostIsNotCriticalInAHomeLab() throws {
    try expectPhraseInSecondVariant(
      """
      critical
      -- README.md
      # ⟨homelab¦Shop⟩
      -- talconfig.yaml
      clusterName: main
      endpoint: https://10.0.0.1:6443
      nodes: [{hostname: cp-1, ipAddress: 10.0.0.1, controlPlane: true, installDisk: /dev/sda}]
      """)
  }
}
