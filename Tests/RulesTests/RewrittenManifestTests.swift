import Testing
import Text

/// Neither the style of a text nor the order of containers makes a finding.
@Suite struct RewrittenManifestTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = #"""
    pods/no-credentials-in-config-maps
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: web}
    data: {a.conf: "⟨# ¦⟩db mysql://root:9dK2mW0qLx7@db/a\n"}

    pods/no-credentials-in-config-maps
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: web}
    data: {a.conf: "a\n\t⟨#¦⟩ password=9dK2mW0qLx7\n"}

    observability/replicated-monitoring
    -- Deployment --
    spec.replicas: ⟨2¦1⟩
    spec.template.spec.containers: [{name: a, image: a/service-discovery}, {name: b, image: prom/prometheus}]
    """#
}
