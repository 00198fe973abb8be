import Testing

extension CommandTests {
  /// Most workloads have no such label, so they are production.
  @Test func anInstanceLabelMarksStaging() throws {
    let text = """
      it is not in production
      -- web.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web, namespace: shop, labels: {instance: ⟨main¦staging⟩}}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: a, image: "registry.example/web:1.4"}]}
      -- cart.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: cart, namespace: shop, labels: {instance: main}}
      spec:
        selector: {matchLabels: {app: cart}}
        template:
          metadata: {labels: {app: cart}}
          spec: {containers: [{name: a, image: "registry.example/cart:1.4"}]}
      -- search.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: search, namespace: shop, labels: {instance: main}}
      spec:
        selector: {matchLabels: {app: search}}
        template:
          metadata: {labels: {app: search}}
          spec: {containers: [{name: a, image: "registry.example/search:1.4"}]}
      """
    try expectPhraseInSecondVariant(text, "--all")
  }
}
