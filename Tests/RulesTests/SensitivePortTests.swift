import Testing
import Text

/// Servers that ask for no password by default do not belong on the internet.
@Suite struct SensitivePortTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    network/narrow-load-balancers
    -- Service --
    spec.type: LoadBalancer
    spec.ports: [{port: ⟨443¦2049⟩}]

    network/narrow-load-balancers
    -- Service --
    spec.type: LoadBalancer
    spec.ports: [{port: ⟨443¦26379⟩}]
    """
}
