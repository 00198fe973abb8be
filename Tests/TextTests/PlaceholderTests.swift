import Testing
import Text

@Suite struct TextPlaceholderTests {
  @Test(arguments: [
    "${REPLICAS}", "$(IMAGE)", "$FOO", "app-$FOO", "{{ name }}", "{{name}}-web", "[[ name ]]",
    "<your-domain>", "<your domain>.example.org", "%VERSION%", "@VERSION@", "__IMAGE__",
    "registry/#{image}#", "((password))", "ENC[AES256_GCM,data:p673w==,type:str]",
    "$ANSIBLE_VAULT;1.1;AES256", "<%= name %>", "{image}", "(( grab a.b ))",
    "~vault:shop/db:password~", "< key | base64encode >",
  ])
  func placeholdersAreFound(_ text: String) { #expect(hasPlaceholder(text)) }

  @Test(arguments: [
    "", "web", "50%", "10% to 20%", "a@example.org", "5$", "$5", "a < b", "<", "{}", "{0,3}", "[a]",
    "__", "____", "snake__case", "f(x)", "$", "a_b", "%41%42", "~1.2", "/a~1b~0c", "~bob:x",
    "((a && b) || c)", "< 2.0", "a < b or c > d",
  ])
  func otherTextHasNone(_ text: String) { #expect(!hasPlaceholder(text)) }
}
