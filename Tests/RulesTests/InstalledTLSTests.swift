import Testing
import Text

/// An installer's configuration that names no host.
@Suite struct InstalledTLSTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    tls/minimum-version partial
    apiVersion: kubeadm.k8s.io/v1beta3
    kind: ClusterConfiguration
    apiServer: {extraArgs: {tls-min-version: VersionTLS1⟨2¦0⟩}}

    tls/strong-ciphers partial
    -- talos/patch.yaml --
    machine: {kubelet: {extraConfig: {tlsCipherSuites: [TLS_⟨ECDHE_¦⟩RSA_WITH_AES_128_GCM_SHA256]}}}
    """
}
