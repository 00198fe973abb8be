import Testing
import Text

/// Only a custom resource that may create pods excuses a fault beside it.
@Suite struct PassiveResourceTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    network/named-ports partial
    -- Deployment --
    -- Service --
    spec.ports: [{port: 80, targetPort: http}]
    -- input.yaml --
    apiVersion: ⟨example.com¦route.openshift.io⟩/v1
    kind: Route
    metadata: {name: web, namespace: shop}

    network/named-ports partial
    -- Deployment --
    -- Service --
    spec.ports: [{port: 80, targetPort: http}]
    -- input.yaml --
    apiVersion: gateway.envoyproxy.io/v1alpha1
    kind: ⟨EnvoyProxy¦SecurityPolicy⟩
    metadata: {name: web, namespace: shop}
    """
}
