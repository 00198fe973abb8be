import Testing

extension CommandTests {
  @Test(arguments: [
    """
    has an encryption key and a plain-text value for password
    -- cluster.yml
    nodes: [{address: 10.0.0.1, role: [controlplane, etcd]}]
    private_registries: [{password: ⟨your-password¦Xk29fjq81Lm⟩}]
    services:
      kube-api:
        secrets_encryption_config:
          enabled: true
          custom_config:
            apiVersion: apiserver.config.k8s.io/v1
            kind: EncryptionConfiguration
            resources:
            - resources: [secrets]
              providers: [{aescbc: {keys: [{name: a, secret: WGsyOWZqcTgxTG1SYjRUbg==}]}}]
    """
  ])
  func aPasswordDoesNotHideAnEncryptionKey(_ text: String) throws {
    try expectPhraseInSecondVariant(text, "--all")
  }
}
