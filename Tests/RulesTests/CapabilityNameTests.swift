import Testing
import Text

/// The spelling of a capability does not change the severity.
@Suite struct CapabilityNameTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    pods/no-dangerous-capabilities mitigated
    -- Deployment --
    spec.template.spec.containers: [{name: a, securityContext: {capabilities: {add: [CAP_SYS_⟨RESOURCE¦ADMIN⟩]}}}]
    """
}
