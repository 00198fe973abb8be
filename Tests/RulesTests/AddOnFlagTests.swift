import Testing
import Text

/// Programs in Go accept several spellings of a flag.
@Suite struct AddOnFlagTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    tls/verified-node-metrics
    -- Deployment --
    spec.template.spec.containers: [{name: a, image: a/metrics-server, args: [--kubelet-insecure-tls=⟨False¦True⟩]}]

    pods/no-open-docker-daemon
    -- Deployment --
    spec.template.spec.containers:
    - {name: a, image: "docker:28-dind", args: [dockerd, --tlsverify=⟨1¦0⟩, "--host=tcp://0.0.0.0:2376"]}

    network/trusted-proxies
    -- Deployment --
    spec.template.spec.containers:
    - {name: a, image: traefik, args: [--entryPoints.web.forwardedHeaders.insecure=⟨0¦1⟩]}

    network/trusted-proxies
    -- Deployment --
    spec.template.spec.containers:
    - {name: a, image: traefik, args: [--entryPoints.web.forwardedHeaders.trustedIPs, ⟨10.0.0.0/8¦0.0.0.0/0⟩]}
    """
}
