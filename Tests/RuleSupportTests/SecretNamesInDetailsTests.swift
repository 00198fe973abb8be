import RuleSupport
import Testing

@Suite struct SecretNamesInDetailsTests {
  @Test(arguments: [("shop-tls", "shop-tls"), ("my_s3cret", "?"), ("9f8e7d6c5b4a3928", "?")])
  func onlyNamesAreKept(_ text: String, _ detail: String) {
    #expect(text.asSecretName == detail)
  }
}
