import Testing
import Text

/// Labels and annotations that only look wrong.
@Suite struct HarmlessMetadataTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    input/field-types
    -- queue.yaml --
    apiVersion: acme.io/v1
    kind: Queue
    metadata:
      name: mail
      labels:
        version: ⟨{VERSION}¦{major: 1}⟩

    input/known-metadata-keys
    -- Ingress --
    metadata.annotations: {traefik.ingress.kubernetes.io/service.sticky.cookie: "⟨false¦true⟩"}
    """
}
