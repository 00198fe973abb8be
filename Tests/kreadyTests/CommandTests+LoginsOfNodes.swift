import Testing

extension CommandTests {
  @Test(arguments: [
    """
    revoke the old ones
    -- talos/registry.yaml
    machine: {registries: {config: {r.shop.io: {auth: {auth: "⟨${AUTH}¦aWQ6WGsyOWZqcTgxTG0=⟩"}}}}}
    """,
    """
    revoke the old ones
    -- talos/registry.yaml
    apiVersion: v1alpha1
    kind: RegistryAuthConfig
    name: r.shop.io
    password: ⟨your-password¦Xk29fjq81Lm⟩
    """,
    """
    revoke the old ones
    -- cluster.yaml
    apiVersion: eksctl.io/v1alpha5
    kind: ClusterConfig
    metadata: {name: shop}
    nodeGroups: [{name: a, overrideBootstrapCommand: "export REGISTRY_PASSWORD=⟨$LOGIN¦Xk29fjq81Lm⟩"}]
    """,
  ])
  func aLoginOfTheNodesIsReported(_ text: String) throws {
    try expectPhraseInSecondVariant(text, "--all")
    #expect(try run("audit", "in2", "--all", "-o", "html").out.contains("Xk29fjq81Lm") == false)
  }
}
