import Testing
import Text

/// A Rollout has other pods than those of its template only if its strategy says so.
@Suite struct RolloutPodsTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    network/matching-policies partial
    -- NetworkPolicy --
    spec.podSelector: {matchLabels: {role: canary}}
    -- Rollout --
    spec.strategy.canary: {⟨canaryMetadata: {labels: {role: canary}}¦maxSurge: 1⟩}
    spec.template:
      metadata: {labels: {app: web}}
      spec: {containers: [{name: web, image: "web:1"}]}
    """
}
