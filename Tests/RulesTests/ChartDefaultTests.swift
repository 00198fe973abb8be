import Rules
import Testing

/// Faults in the default values of charts count until a release overrides them.
@Suite struct ChartDefaultTests {
  private func release(_ chart: String, _ version: String, _ values: String) -> String {
    """
    apiVersion: argoproj.io/v1alpha1
    kind: Application
    metadata: {name: a}
    spec:
      source:
        repoURL: https://helm.goharbor.io
        chart: \(chart)
        targetRevision: \(version)
        helm: {valuesObject: {\(values)}}
    """
  }

  @Test(arguments: [
    ("kube-prometheus-stack", "78.5.0", "", 1), ("kube-prometheus-stack", "79.0.0", "", 0),
    ("kube-prometheus-stack", "78.5.0", "grafana: {enabled: false}", 0),
    ("kube-prometheus-stack", "78.5.0", "grafana: {admin: {existingSecret: a}}", 0),
    ("harbor", "1.17.0", "", 1), ("harbor", "1.17.0", "existingSecretAdminPassword: a", 0),
  ])
  func passwords(_ chart: String, _ version: String, _ values: String, _ count: Int) throws {
    #expect(
      try Judged.failures("pods/no-default-passwords", release(chart, version, values)).count
        == count)
  }

  @Test(arguments: [
    ("3.4.4", "", 1), ("3.4.5", "", 0), ("3.5.0", "", 1), ("3.5.1", "", 0),
    ("3.4.4", "policyReportsCleanup: {enabled: false}", 1),
    (
      "3.4.4",
      "policyReportsCleanup: {enabled: false}, webhooksCleanup: {image: {repository: a/kubectl}}", 0
    ),
    ("3.2.6", "policyReportsCleanup: {enabled: false}, webhooksCleanup: {enabled: false}", 1),
  ])
  func theCleanupJobsOfKyverno(_ version: String, _ values: String, _ count: Int) throws {
    #expect(
      try Judged.failures("images/live-registries", release("kyverno", version, values)).count
        == count)
  }
}
