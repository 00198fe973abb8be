import Testing
import Text

/// Probes are compared as the kubelet runs them.
@Suite struct ProbeSpellingTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    workloads/answered-probes
    -- Deployment --
    spec.template.spec.containers:
    - name: web
      ports: [{name: web, containerPort: 8443}]
      readinessProbe: {httpGet: {port: web, scheme: HTTPS}}
      livenessProbe: {httpGet: {port: ⟨8080¦8443⟩}}

    workloads/distinct-probes
    -- Service --
    spec.ports: [{port: 80}]
    -- Deployment --
    spec.template.spec.containers:
    - name: web
      readinessProbe: {httpGet: {port: 80}}
      livenessProbe: {httpGet: {port: 80, scheme: HTTP, path: /⟨live¦⟩}}

    workloads/distinct-probes
    -- Service --
    spec.ports: [{port: 80}]
    -- Deployment --
    spec.template.spec.containers:
    - name: web
      readinessProbe: {httpGet: null, exec: {command: [ready]}}
      livenessProbe: {httpGet: null, exec: {command: [⟨live¦ready⟩]}}
    """
}
