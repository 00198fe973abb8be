import Testing
import Text

/// Prometheus knows a rule file by the name under which it is mounted.
@Suite struct MountedRuleFileTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    observability/valid-rules
    -- Deployment prometheus --
    spec.template.spec.volumes: [{name: a, configMap: {name: prometheus, items: [{key: alerts.yml, path: web.⟨off¦rules⟩}]}}]
    spec.template.spec.containers: [{name: a, image: "prom/prometheus:v3.5.0"}]
    -- ConfigMap prometheus --
    data:
      prometheus.yml: |
        rule_files: ["/etc/*.rules"]
      alerts.yml: |
        groups: [{name: web, rules: [{alert: Down, expr: up = 0}]}]

    observability/valid-rules
    -- Deployment prometheus --
    spec.template.spec.volumes: [{name: a, configMap: {name: prometheus}}]
    spec.template.spec.containers: [{name: a, image: "prom/prometheus:v3.5.0", volumeMounts: [{name: a, subPath: alerts.yml, mountPath: /etc/web.⟨off¦rules⟩}]}]
    -- ConfigMap prometheus --
    data:
      prometheus.yml: |
        rule_files: ["/etc/*.rules"]
      alerts.yml: |
        groups: [{name: web, rules: [{alert: Down, expr: up = 0}]}]
    """
}
