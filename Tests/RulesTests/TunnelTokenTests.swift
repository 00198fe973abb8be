import Testing

@Suite struct TunnelTokenTests {
  @Test func aTunnelWithATokenDoesNotUseItsLocalRules() throws {
    try Variants.expectOnlySecondToFail(
      """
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
          ingress:
          - service: http://orders:8080
      -- Deployment --
      spec.template.spec.volumes: [{name: a, configMap: {name: tunnel}}]
      spec.template.spec.containers:
      - name: web
        image: cloudflare/cloudflared:2025.8.1
        args: [tunnel, --config, /etc/tunnel/rules.yaml, run]
        env: [{name: ⟨TUNNEL_TOKEN_FILE¦TUNNEL_LOGFILE⟩, value: /run/a}]
        volumeMounts: [{name: a, mountPath: /etc/tunnel}]
      """)
  }
}
