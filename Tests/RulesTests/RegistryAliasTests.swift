import Testing

struct RegistryAliasTests {
  @Test(arguments: [
    ("live-registries", "⟨mirror.shop.io¦registry-1.docker.io⟩/bitnami/redis:7.2.4"),
    ("updated-registries", "index.docker.io/⟨shop¦bitnamilegacy⟩/redis:7.2.4"),
    ("qualified-names", "⟨registry.hub.docker.com/¦⟩shop/web:1.2.3"),
    ("fixed-tags", "public.ecr.aws/docker/library/redis:⟨7.2.4¦7⟩"),
  ])
  func dockerHubIsKnownByAllItsNames(_ rule: String, _ image: String) throws {
    let text = """
      images/\(rule)
      -- Deployment --
      spec.template.spec.containers: [{name: web, image: "\(image)"}]
      """
    try Variants.expectOnlySecondToFail(text[...])
  }
}
