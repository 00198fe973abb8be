import Testing
import Text

/// A GRPCRoute refers to extensions as an HTTPRoute does.
@Suite struct GRPCLoginTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    network/no-open-servers
    -- Deployment --
    spec.template.spec.containers: [{name: a, image: "prom/prometheus:v3.5.0", args: [--web.enable-admin-api]}]
    -- Service --
    spec.ports: [{port: 80}]
    -- route.yaml --
    apiVersion: gateway.networking.k8s.io/v1
    kind: GRPCRoute
    metadata: {name: web, namespace: shop}
    spec:
      rules:
      - backendRefs: [{name: web, port: 80}]
        filters: [{type: ExtensionRef, extensionRef: {kind: Middleware, name: ⟨basic-auth¦compress⟩}}]
    """
}
