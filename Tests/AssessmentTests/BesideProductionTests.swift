import Assessment
import Engine
import Inventory
import Rules
import Testing
import Text

/// What is reported for the environments that do not decide the verdict.
@Suite struct BesideProductionTests {
  private static func pod(_ name: String, _ container: String) -> String {
    """
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: \(name)}
    spec:
      selector: {matchLabels: {app: \(name)}}
      template:
        metadata: {labels: {app: \(name)}}
        spec: {containers: [{name: a, \(container)}]}

    """
  }

  private static let privileged = "image: a, securityContext: {privileged: true}"

  /// The severity and the subject of the findings of a rule, by the environment.
  private func findings(
    of rule: String, base: String, beside name: String, _ loose: [(String, String)] = [],
    inspect: (Audit) -> Void = { _ in }
  ) -> [String: [String]] {
    let overlays = ["prod", name].map {
      ("overlays/\($0)/kustomization.yaml", "resources: [../../base]")
    }
    let files = [("base/kustomization.yaml", "resources: [a.yaml]"), ("base/a.yaml", base)]
    var found = FoundInputs()
    found.files = (files + overlays + loose).map { SourceFile(path: $0, text: $1) }
    let reading = ReadingOptions(now: Timestamp(seconds: 0))
    var result: [String: [String]] = [:]
    var options = AuditOptions()
    for inputs in ClusterReader.clusters(in: found, options: reading) {
      options.selection = Selection(included: [rule])
      options.isBesideProduction = inputs.isBesideProduction
      let cluster = ClusterReader.readOne(inputs.found, reading)
      let audit = Auditor.audit(cluster, in: Catalog.areas, options)
      if inputs.isDecisive { options.reported.add(audit) }
      inspect(audit)
      result[inputs.name ?? ""] = audit.findings.map {
        "\($0.severity.rawValue) \($0.subject)"
      }
    }
    return result
  }

  @Test func whatNamesNoEnvironmentIsReportedWithProduction() {
    let found = findings(
      of: "pods/no-privileged", base: Self.pod("web", Self.privileged), beside: "staging",
      [("tools/agent.yaml", Self.pod("agent", Self.privileged))])
    #expect(found["prod"] == ["high Deployment/web", "high Deployment/agent"])
    #expect(found["staging"] == ["medium Deployment/web"])
  }

  @Test func whatIsWrongOnlyInStagingIsReportedThere() {
    let balancer = """
      apiVersion: v1
      kind: Service
      metadata: {name: open}
      spec: {type: LoadBalancer, selector: {app: db}, ports: [{port: 7000}]}
      """
    let found = findings(
      of: "network/narrow-load-balancers", base: Self.pod("web", "image: a"), beside: "staging",
      [("tools/open.yaml", balancer), ("staging/db.yaml", Self.pod("db", "image: 'postgres:18'"))])
    #expect(found["prod"] == [] && found["staging"]?.count == 1)
  }

  @Test func aNameThatBeginsWithTestIsNotProduction() {
    let base = Self.pod("web", Self.privileged)
    let found = findings(of: "pods/no-privileged", base: base, beside: "testshop")
    #expect(found["testshop"] == ["medium Deployment/web"])
    let other = findings(of: "pods/no-privileged", base: base, beside: "testimonials")
    #expect(other["testimonials"] == ["high Deployment/web"])
  }

  @Test(arguments: [
    ("dev", "POSTGRES_PASSWORD", "medium"), ("dev", "SMTP_PASSWORD", "high"),
    ("staging", "POSTGRES_PASSWORD", "high"),
  ])
  func onlyThePasswordOfADatabaseForDevelopmentCountsLess(
    name: String, variable: String, severity: String
  ) {
    let base = Self.pod("db", "image: 'postgres:18', env: [{name: \(variable), value: k3Jd8vQz1p}]")
    let found = findings(of: "pods/no-literal-credentials", base: base, beside: name)
    #expect(found == ["prod": ["high Deployment/db"], name: ["\(severity) Deployment/db"]])
  }

  @Test func whatIsReportedWithProductionDoesNotPassInStaging() {
    var statuses: [RuleResult.Status] = []
    _ = findings(
      of: "pods/no-privileged", base: Self.pod("web", "image: a"), beside: "staging",
      [("tools/agent.yaml", Self.pod("agent", Self.privileged))]
    ) { audit in
      statuses += audit.outcomes.filter { $0.rule.id == "pods/no-privileged" }.map(\.status)
    }
    #expect(statuses == [.failed, .notAssessed])
  }
}
