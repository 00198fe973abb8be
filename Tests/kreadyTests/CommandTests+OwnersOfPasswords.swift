import Testing

extension CommandTests {
  @Test(arguments: [
    """
    has a plain-text value for rootPassword of minio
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
              ⟨replicas: 2¦rootPassword: Xk29fjq81Lm⟩
    """,
    """
    cache.auth.password
    -- shop.yaml
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: shop}
    spec:
      chart: {spec: {chart: shop}}
      values: {db: {password: changeme}, cache: {auth: {password: ⟨""¦changeme⟩}}}
    """,
  ])
  func aPasswordIsNamedWithItsComponent(_ text: String) throws {
    try expectPhraseInSecondVariant(text, "--all")
    #expect(try run("audit", "in2", "--all", "-o", "html").out.contains("Xk29fjq81Lm") == false)
  }
}
