import Testing

extension CommandTests {
  /// The Service has two pods if both files are applied.
  @Test func aSecondDeploymentLowersOneReplica() throws {
    let text = """
      can serve the same requests
      -- left.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web-left, namespace: shop}
      spec:
        selector: {matchLabels: {app: web, side: left}}
        template:
          metadata: {labels: {app: web, side: left}}
          spec: {containers: [{name: web, image: "registry.example/web:1.4"}]}
      -- right.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web-right, namespace: shop}
      spec:
        selector: {matchLabels: {app: web, side: right}}
        template:
          metadata: {labels: {app: web, side: right}}
          spec: {containers: [{name: web, image: "registry.example/web:1.4"}]}
      -- service.yaml
      apiVersion: v1
      kind: Service
      metadata: {name: web, namespace: shop}
      spec: {selector: {app: web⟨, side: left¦⟩}, ports: [{port: 80}]}
      """
    try expectPhraseInSecondVariant(text, "--all")
  }
}
