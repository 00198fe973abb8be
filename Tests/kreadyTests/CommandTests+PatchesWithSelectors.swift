import Testing

extension CommandTests {
  @Test(arguments: [
    """
    has a selector that does not match
    -- web.yaml
    apiVersion: argoproj.io/v1alpha1
    kind: Rollout
    metadata: {name: web}
    spec:
      selector: {matchLabels: {app: web}}
      template: {spec: {containers: [{name: web, ⟨args: [serve]¦image: "web:1"⟩}]}}
    """,
    """
    has a selector that does not match
    -- ⟨web-patch¦web⟩.yaml
    apiVersion: argoproj.io/v1alpha1
    kind: Rollout
    metadata: {name: web}
    spec:
      selector: {matchLabels: {app: web}}
      template: {spec: {containers: [{name: web, image: "web:1"}]}}
    """,
  ])
  func aPatchMayRepeatTheSelector(_ text: String) throws {
    try expectPhraseInSecondVariant(text, "--all")
  }
}
