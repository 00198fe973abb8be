import Testing
import Text

/// What else a repository holds does not excuse an everyday mistake.
@Suite struct PullRequestTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    objects/accepted-workloads partial
    -- b/kustomization.yaml --
    resources: [⟨../¦⟩lost.yaml]
    -- a/web.yaml --
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web, namespace: shop}
    spec:
      selector: {matchLabels: {app: web}}
      template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web}]}}
    """
}
