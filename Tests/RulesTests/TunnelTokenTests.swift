import Testing

@Suite struct TunnelTokenTests {
  @Test(arguments: [
    ("env: [{name: ⟨TUNNEL_TOKEN_FILE¦TUNNEL_LOGFILE⟩, value: /run/a}]", "retries: 5"),
    ("envFrom: [⟨{secretRef: {name: unread}}¦⟩]", "retries: 5"),
    ("env: []", "⟨token¦tunnel⟩: abc"),
    ("env: []", "⟨token-file¦logfile⟩: /run/a"),
  ])
  func aTunnelWithATokenDoesNotUseItsLocalRules(_ field: String, _ setting: String) throws {
    let text = """
      network/called-ports
      -- Service orders --
      spec.ports: [{port: 80, targetPort: 8080}]
      -- tunnel.yaml --
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: tunnel, namespace: shop}
      data:
        rules.yaml: |
          credentials-file: /run/tunnel.json
          \(setting)
          ingress:
          - service: http://orders:8080
      -- Deployment --
      spec.template.spec.volumes: [{name: a, configMap: {name: tunnel}}]
      spec.template.spec.containers:
      - name: web
        image: cloudflare/cloudflared:2025.8.1
        args: [tunnel, --config, /etc/tunnel/rules.yaml, run]
        \(field)
        volumeMounts: [{name: a, mountPath: /etc/tunnel}]
      """
    try Variants.expectOnlySecondToFail(text[...])
  }
}
