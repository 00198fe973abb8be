import Testing
import Text

/// An agent for logs may need a capability, but not all of them.
@Suite struct AgentCapabilityTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    pods/no-dangerous-capabilities
    -- DaemonSet --
    spec.template.spec.containers:
    - {name: a, image: "fluent/fluent-bit:3.2.1", securityContext: {capabilities: {add: [⟨DAC_READ_SEARCH¦ALL⟩]}}}
    """
}
