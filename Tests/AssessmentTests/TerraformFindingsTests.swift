import Assessment
import Engine
import Rules
import Testing
import Text

@Suite struct TerraformFindingsTests {
  private func severities(_ rule: String, _ files: [String: String]) -> [Severity] {
    let cluster = Made.cluster(files.map { SourceFile(path: $0.key, text: $0.value) })
    return Auditor.audit(cluster, in: Catalog.areas, AuditOptions()).findings
      .filter { $0.rule.id == rule }.map(\.rule.severity)
  }

  @Test(arguments: [("var.other", Severity.medium), ("\"Zq81kLmP02xv\"", .high)])
  func onlyDefaultsOfVariablesAreLowered(_ other: String, _ severity: Severity) {
    let text = """
      variable "login" { default = "k8Zq2LmP0vTr" }
      resource "helm_release" "db" {
        chart = "oci://registry.example/db"
        values = [yamlencode({ password = var.login, adminPassword = \(other) })]
      }
      """
    #expect(severities("pods/no-credentials-in-values", ["main.tf": text]) == [severity])
  }

  @Test func aVersionInADefaultIsLowered() {
    let cluster = """
      variable "release" { default = "1.24" }
      resource "aws_eks_cluster" "main" { version = var.release }
      """
    #expect(severities("versions/supported", ["a.tf": cluster]) == [.medium])
    let given = ["a.tf": cluster, "terraform.tfvars": "release = \"1.24\""]
    #expect(severities("versions/supported", given) == [.high])
    #expect(severities("versions/supported", ["a.tf": cluster, "prod.tfvars": "a = 1"]) == [.high])
  }

  @Test func noOtherVersionMakesRetiredSoftwareBetter() {
    let text = """
      variable "release" { default = "4.13.3" }
      resource "helm_release" "edge" {
        repository = "https://kubernetes.github.io/ingress-nginx"
        chart = "ingress-nginx"
        version = var.release
      }
      """
    #expect(severities("pods/no-retired-software", ["a.tf": text]) == [.medium])
  }

  @Test func aFaultOfAModuleIsReportedOnceForAllItsUses() {
    let files = [
      "main.tf": """
      resource "helm_release" "edge" {
        repository = "https://kubernetes.github.io/ingress-nginx"
        chart = "ingress-nginx"
        version = var.release
      }
      """,
      "prod-eu.tfvars": "release = \"4.13.3\"", "prod-us.tfvars": "release = \"4.0.1\"",
    ]
    #expect(severities("ha/replicated-ingress-charts", files) == [.high])
    #expect(severities("versions/patched-ingress-nginx", files) == [.critical])
  }
}
