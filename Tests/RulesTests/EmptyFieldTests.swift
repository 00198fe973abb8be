import Testing
import Text

/// A field that is null or an empty list is absent.
@Suite struct EmptyFieldTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    rbac/no-wildcard-roles
    -- ClusterRole ⟨cluster-admin¦watcher⟩ --
    aggregationRule: null
    rules: [{apiGroups: ["*"], resources: ["*"], verbs: ["*"]}]

    network/called-ports partial
    -- Service orders --
    spec.ports: [{port: 80, targetPort: 8080}]
    -- Deployment --
    spec.template.spec.volumes: [{name: a, configMap: {name: tunnel, items: []}}]
    spec.template.spec.containers:
    - name: web
      image: cloudflare/cloudflared:2025.8.1
      args: [tunnel, --config, /etc/tunnel/rules.yaml, run]
      volumeMounts: [{name: a, mountPath: /etc/tunnel}]
    -- ConfigMap tunnel --
    data:
      rules.yaml: |
        credentials-file: /run/tunnel.json
        ingress:
        - service: http://orders:⟨80¦8080⟩
    """
}
