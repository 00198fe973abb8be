import Testing
import Text

/// The kubelet replaces `$(NAME)` in arguments.
@Suite struct VariablesInArgumentTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    network/listening-addresses
    -- Service --
    spec.ports: [{port: 80, targetPort: 8080}]
    -- ConfigMap --
    data: {HOST: ⟨0.0.0.0¦127.0.0.1⟩}
    -- Deployment --
    spec.template.spec.containers: [{name: a, image: "web:1", args: [--host=$(HOST), --port=8080], envFrom: [{configMapRef: {name: web}}]}]
    """
}
