import Foundation
import Testing

/// Templates and patches are not objects yet.
extension CommandTests {
  @Test func aPartialOfAChartIsNoManifest() throws {
    try expectPhraseInSecondVariant(
      """
      Deployment/web
      -- shop/Chart.yaml
      {apiVersion: v2, name: shop, version: 0.1.0}
      -- shop/templates/⟨_web¦web⟩.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: web, image: "web:1.4"}]}
      """, "--all")
  }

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
    """
  ])
  func aPatchMayRepeatTheSelector(_ text: String) throws {
    try expectPhraseInSecondVariant(text, "--all")
  }

  @Test func aPodWithoutNameAndContainersIsATemplate() throws {
    try expectPhraseInSecondVariant(
      """
      does not have the required field spec.containers
      -- executor.yaml
      apiVersion: v1
      kind: Pod
      metadata: {⟨labels: {app: batch}¦name: batch⟩}
      spec: {nodeSelector: {pool: batch}}
      """, "--all")
  }

  @Test(arguments: [("{{project}}", false), ("worksohps", true)])
  func aTemplatedNameIsNotMissing(_ project: String, _ isReported: Bool) throws {
    let text = """
      {apiVersion: argoproj.io/v1alpha1, kind: AppProject, metadata: {name: workshops}}
      ---
      {apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: a}, spec: {project: workshops}}
      ---
      apiVersion: argoproj.io/v1alpha1
      kind: ApplicationSet
      metadata: {name: b}
      spec:
        generators: [{list: {elements: [{project: workshops}]}}]
        template:
          spec:
            project: "\(project)"
      """
    try write(text, "in/apps.yaml")
    let report = try run("audit", "in", "--complete", "-o", "json").out
    #expect(report.contains("refers to AppProject") == isReported)
  }
}
