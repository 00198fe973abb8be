import Testing

/// OpenKruise validates selectors as Kubernetes does.
extension CommandTests {
  @Test(arguments: [
    """
    has a selector that does not match
    -- web.yaml
    apiVersion: apps.kruise.io/v1alpha1
    kind: CloneSet
    metadata: {name: web, namespace: shop}
    spec:
      replicas: 2
      selector: {matchLabels: {app: ⟨web¦shop⟩}}
      template: {metadata: {labels: {app: web}}, spec: {containers: [{name: a, image: "a:1"}]}}
    """
  ])
  func aCloneSetSelectsItsOwnPods(_ text: String) throws {
    try expectPhraseInSecondVariant(text, "--all")
  }
}
