import Assessment
import Inventory
import Reports
import Rules
import Testing
import Text

/// The first screen begins with what hurts, and names what has to change.
@Suite struct FirstMinuteTests {
  private func rule(_ id: String) throws -> Rule {
    try #require(Catalog.rules.first { $0.id == id })
  }

  private func finding(_ rule: Rule, _ name: String = "web") -> Finding {
    Finding(
      id: name, rule: rule, subject: name,
      location: SourceFile(path: "a.yaml", text: "a: 1\n").location(), message: "sets KEY",
      advice: Advice(rule.fix))
  }

  @Test(arguments: [
    ("network/called-databases", "workloads/spread"),
    ("backup/failing-dumps", "disruption/every-workload"),
    ("network/guarded-consoles", "pods/restricted-context"),
    ("nodes/kubelet-anonymous-auth", "apiserver/audit-log"),
    ("storage/shared-volumes", "workloads/readiness-probe"),
  ])
  func faultsComeBeforePrecautions(_ first: String, _ second: String) throws {
    let findings = try [second, first].map { finding(try rule($0)) }
    #expect(Problem.list(findings).map(\.rule.id) == [first, second])
  }

  @Test func aLoweredOutageComesAfterOtherRisks() throws {
    let rules = try [rule("workloads/replicas").mitigated, rule("workloads/spread")]
    let problems = Problem.list(rules.map { finding($0) })
    #expect(problems.first?.rule.id == "workloads/spread")
  }

  @Test(arguments: [
    "pods/no-literal-credentials", "pods/no-default-passwords", "pods/no-sensitive-host-paths",
    "pods/no-host-paths", "pods/no-host-ports", "network/no-attack-paths",
    "workloads/autoscaled-by-requests", "versions/supported-add-ons",
  ])
  func whatAllFindingsShareIsNamed(_ id: String) throws {
    let findings = try ["web", "cart"].map { finding(try rule(id), $0) }
    #expect(Format.text.report(MadeAudit.audit(findings), Style()).contains("web sets KEY"))
  }
}
