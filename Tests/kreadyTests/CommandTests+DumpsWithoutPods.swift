import Testing

/// `kubectl get deploy,svc` lists the Service of a StatefulSet, but not its pods.
extension CommandTests {
  @Test(arguments: [
    """
    but no pod in the input matches
    -- all.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: orders-api, namespace: shop, uid: a, resourceVersion: "1"}
    spec:
      selector: {matchLabels: {app: orders-api}}
      template: {metadata: {labels: {app: orders-api}}, spec: {containers: [{name: a, image: "a:1"}]}}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: orders-db, namespace: shop, uid: b, resourceVersion: "1"}
    spec: {selector: {app: orders-db}, ports: [{port: 80}]}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: front, namespace: shop, uid: c, resourceVersion: "1"}
    spec: {⟨selector: {app: orders-api}, ¦⟩ports: [{port: 80}]}
    """
  ])
  func similarPodsWithAServiceProveNoTypo(_ text: String) throws {
    try expectPhraseInSecondVariant(text, "--all")
  }
}
