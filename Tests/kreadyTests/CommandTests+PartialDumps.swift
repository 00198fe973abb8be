import Testing

/// With `--complete`, all that `kubectl get all` omits would be reported as missing.
extension CommandTests {
  @Test func aDumpWithoutTheNodesOfItsPodsIsNotTheWholeCluster() throws {
    try expectPhraseInSecondVariant(
      """
      add --complete
      -- all.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web, namespace: shop}
      spec:
        selector: {matchLabels: {app: web}}
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: a, image: "a:1"}]}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: a, namespace: shop, uid: a, resourceVersion: "1"}
      spec: {⟨nodeName: one, ¦⟩containers: [{name: a, image: "a:1"}]}
      status: {phase: Running}
      """)
  }
}
