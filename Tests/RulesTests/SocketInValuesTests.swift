import Testing
import Text

/// The values of a chart can give its pods the socket of the container runtime.
@Suite struct SocketInValuesTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    pods/no-runtime-socket partial
    -- release.yaml --
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: ci, namespace: ci}
    spec:
      chart: {spec: {chart: ⟨falco¦jenkins⟩}}
      values: {extraVolumes: [{name: a, hostPath: {path: /var/run/docker.sock}}]}

    pods/no-runtime-socket partial
    -- release.yaml --
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: ci, namespace: ci}
    spec:
      chart: {spec: {chart: app-template}}
      values: {persistence: {a: {enabled: ⟨false¦true⟩, type: hostPath, hostPath: /run/containerd}}}
    """
}
