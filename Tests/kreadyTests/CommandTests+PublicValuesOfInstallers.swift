import Testing

extension CommandTests {
  @Test(arguments: [
    """
    tls/no-keys-in-configurations
    -- k0s.yaml
    apiVersion: k0s.k0sproject.io/v1beta1
    kind: ClusterConfig
    metadata: {name: k0s}
    spec:
      extensions:
        helm:
          charts:
          - name: minio
            values: |
              ⟨tlsSecret¦jwtSecret⟩: wild2024
    """,
    """
    tls/no-keys-in-configurations
    -- hosts.yaml
    all:
      vars: {ansible_ssh_pass: ⟨vagrant¦Xk29fjq81Lm⟩}
      children: {kube_control_plane: {hosts: {a: {}}}}
    """,
  ])
  func aNameOrPublicLoginIsNoLeak(_ text: String) throws {
    try expectPhraseInSecondVariant(text, "--all")
    #expect(try run("audit", "in2", "--all", "-o", "html").out.contains("Xk29fjq81Lm") == false)
  }
}
