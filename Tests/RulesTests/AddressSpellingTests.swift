import Testing
import Text

/// An IPv6 address may be written with all its zeros.
@Suite struct AddressSpellingTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    pods/no-host-probes
    -- Deployment --
    spec.template.spec.hostNetwork: true
    spec.template.spec.containers:
    - {name: web, livenessProbe: {httpGet: {host: "⟨0¦fd00⟩:0:0:0:0:0:0:1", port: 80}}}

    etcd/private-metrics
    etcd-1$ etcd --name=etcd-1 --listen-metrics-urls=http://[0:0:0:0:0:0:0:⟨1¦0⟩]:2381
    """
}
