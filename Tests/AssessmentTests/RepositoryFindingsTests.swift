import Assessment
import Engine
import Inventory
import Rules
import Testing
import Text

/// Findings that depend on several files of a repository, and their texts.
@Suite struct RepositoryFindingsTests {
  private func audit(_ files: [String: String]) -> Audit {
    let sources = files.sorted { $0.key < $1.key }.map { SourceFile(path: $0.key, text: $0.value) }
    return Auditor.audit(Made.cluster(sources), in: Catalog.areas, AuditOptions())
  }

  private func findings(_ rule: String, _ files: [String: String]) -> [Finding] {
    audit(files).findings.filter { $0.rule.id == rule }
  }

  private func deployment(_ name: String, version: String = "apps/v1") -> String {
    """
    apiVersion: \(version)
    kind: Deployment
    metadata: {name: \(name), namespace: shop}
    spec:
      selector: {matchLabels: {app: a}}
      template:
        metadata: {labels: {app: a}}
        spec: {containers: [{name: a, image: "shop:1.0.0"}]}

    """
  }

  @Test func aPatchWithoutTheNamespaceStopsProduction() throws {
    let found = findings(
      "input/buildable-production",
      [
        "production/kustomization.yaml": "resources: [web.yaml]\npatches: [{path: patch.yaml}]",
        "production/web.yaml": deployment("web"),
        "production/patch.yaml": "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}",
      ])
    let finding = try #require(found.first)
    #expect(finding.severity == .high)
    #expect(finding.fix.hasPrefix("Set metadata.namespace in the patch to shop."))
  }

  @Test(arguments: [("job.yaml", 0), ("other.yaml", 1)])
  func aProgramMayUseAFileThatIsNotListed(_ name: String, _ count: Int) {
    let files = [
      "web/kustomization.yaml": "resources: [web.yaml]", "web/web.yaml": deployment("web"),
      "web/job.yaml": deployment("job"), "bin/split": "#!/usr/bin/env python3\nopen('\(name)')",
    ]
    #expect(findings("input/listed-manifests", files).count == count)
  }

  @Test(arguments: [
    ("apps/v1beta1", "extensions/v1beta1", 1), ("extensions/v1beta1", "apps/v1", 0),
  ])
  func noAutoscalerIsSentToARemovedAPI(_ version: String, _ target: String, _ count: Int) {
    let autoscaler = """
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: web, namespace: shop}
      spec: {maxReplicas: 3, scaleTargetRef: {apiVersion: \(target), kind: Deployment, name: web}}
      """
    let found = findings(
      "workloads/existing-scale-targets",
      ["web.yaml": deployment("web", version: version), "hpa.yaml": autoscaler])
    #expect(found.count == count)
    #expect(found.allSatisfy { $0.message.hasSuffix("instead of apps/v1") })
  }

  @Test(arguments: [("discord-bot", Severity.medium), ("web", .high)])
  func aChatBotMayHaveToBeAlone(_ name: String, _ severity: Severity) {
    let service = """
      apiVersion: v1
      kind: Service
      metadata: {name: a, namespace: shop}
      spec: {type: LoadBalancer, selector: {app: a}, ports: [{port: 80}]}
      """
    let found = findings("workloads/replicas", ["a.yaml": deployment(name), "b.yaml": service])
    #expect(found.map(\.severity) == [severity])
  }

  @Test func mountsUnderVolumesAreVolumeMounts() {
    let text = deployment("web").replacing(
      "name: a,", with: "name: a, volumes: [{name: data, mountPath: /data}],")
    let messages = audit(["web.yaml": text]).findings.map(\.message)
    #expect(messages.contains { $0.holds("did you mean volumeMounts?") })
  }

  @Test func anInputWithOnlyChartsIsNotAskedForHosts() {
    let release = "resource \"helm_release\" \"a\" {\n  chart = \"oci://registry.example/db\"\n}\n"
    #expect(audit(["main.tf": release]).context.isOfApplications)
  }

  @Test func theReportSaysWhyTerraformIsNotJudged() {
    let found = audit(["main.tf": "resource \"kubernetes_deployment\" \"a\" {\n}\n"])
    #expect(
      found.headlines.map(\.text).allSatisfy { $0.hasPrefix("Terraform creates the objects") })
    #expect(found.readiness == .notAudited)
  }
}
