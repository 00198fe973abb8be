import Testing
import Text

/// A manifest that kubectl rejects is not skipped.
@Suite struct MalformedManifestTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    input/readable
    -- all.yaml --
    apiVersion: v1
    kind: List
    items:
    ⟨-¦ ⟩ apiVersion: v1
      kind: Namespace
      metadata: {name: shop}

    input/readable
    -- web.yaml --
    ---
      apiVersion: v1
      kind: Service
      ⟨name: web¦metadata: {name: web}⟩
      spec: [
    """
}
