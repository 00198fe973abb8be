import Testing
import Text

/// Argo's controller validates a Rollout as the API server validates a Deployment.
@Suite struct RolloutValidationTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    objects/accepted-workloads
    -- Rollout --
    spec.selector: {matchLabels: {app: web}}
    spec.template.metadata.labels: {app: web}
    spec.template.spec.containers: [{name: web, image: "web:1", imagePullPolicy: ⟨Always¦always⟩}]

    objects/accepted-workloads
    -- Rollout --
    spec.selector: {matchLabels: {app: web}}
    spec.template.metadata.labels: {app: web}
    spec.template.spec.containers: [{name: web, image: "web:1"}]
    spec.minReadySeconds: ⟨599¦600⟩

    objects/accepted-workloads
    -- Rollout --
    spec.⟨paused: false¦selector: {matchLabels: {app: web}}⟩
    spec.template.metadata.labels: {app: web}
    spec.template.spec.containers: [{name: web, image: "web:1"}]
    spec.replicas: -1

    objects/accepted-workloads
    -- Rollout --
    spec.selector: {matchLabels: {app: web}}
    spec.⟨workloadRef: {kind: Deployment, name: web}¦paused: false⟩
    spec.template: {metadata: {}, spec: {containers: []}}

    workloads/matching-selector
    -- Rollout --
    spec.selector: {matchLabels: {app: ⟨web¦shop⟩}}
    spec.template.metadata.labels: {app: web}
    spec.template.spec.containers: [{name: web, image: "web:1"}]

    workloads/restart-policy
    -- Rollout --
    spec.selector: {matchLabels: {app: web}}
    spec.template.metadata.labels: {app: web}
    spec.template.spec.containers: [{name: web, image: "web:1"}]
    spec.template.spec.restartPolicy: ⟨Always¦Never⟩

    objects/defined-variables
    -- Rollout --
    spec.selector: {matchLabels: {app: web}}
    spec.template.metadata.labels: {app: web}
    spec.template.spec.containers: [{name: web, image: "web:1", args: [$(⟨DB¦URL⟩)], env: [{name: DB, value: a}]}]
    """
}
