import Assessment
import Engine
import Inventory
import Kubernetes
import Rules
import Testing
import Text

@Suite struct MitigationTests {
  func application(_ name: String, ingress: String? = nil, calling: String = "none")
    -> String
  {
    """
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: \(name), namespace: shop}
    spec:
      selector: {matchLabels: {app: \(name)}}
      template:
        metadata: {labels: {app: \(name)}}
        spec: {containers: [{name: a, image: a, env: [{name: URL, value: "http://\(calling)"}]}]}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: \(name), namespace: shop}
    spec: {selector: {app: \(name)}, ports: [{port: 80}]}
    ---

    """
      + (ingress.map {
        """
        apiVersion: networking.k8s.io/v1
        kind: Ingress
        metadata: {name: \(name), namespace: shop}
        spec: {ingressClassName: \($0), defaultBackend: {service: {name: \(name), port: {number: 80}}}}
        ---

        """
      } ?? "")
  }

  func audit(_ parts: String..., change: (inout AuditOptions) -> Void = { _ in }) -> Audit {
    var options = AuditOptions()
    options.selection = Selection(included: ["workloads/replicas"])
    change(&options)
    let file = SourceFile(path: "shop.yaml", text: parts.joined())
    return Auditor.audit(Made.cluster([file]), in: Catalog.areas, options)
  }

  func mitigated(_ audit: Audit) -> [String?] {
    audit.findings.filter(\.rule.isMitigated).map(\.object?.name)
  }

  @Test(arguments: [("migrate", Severity.medium), ("kube-webhook-certgen", .low)])
  func shortHooksNeedRequestsLess(_ image: String, _ severity: Severity) {
    let text = """
      apiVersion: batch/v1
      kind: Job
      metadata: {name: a, namespace: shop, annotations: {helm.sh/hook: pre-install}}
      spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: \(image)}]}}}
      """
    let found = audit(text) { $0.selection = Selection(included: ["quotas/requests"]) }
    #expect(found.findings.map(\.severity) == [severity])
  }

  @Test(arguments: [(0, Severity.medium), (1, .high)])
  func podsThatDoNotRunAreLessOfARisk(_ replicas: Int, _ severity: Severity) {
    let text = application("web").replacing(
      "image: a,", with: "image: a, securityContext: {privileged: true},"
    )
    .replacing("spec:\n  selector", with: "spec:\n  replicas: \(replicas)\n  selector")
    let found = audit(text) { $0.selection = Selection(included: ["pods/no-privileged"]) }
    #expect(found.findings.map(\.severity) == [severity])
  }

  @Test func aMitigatedFindingCountsByItsOwnSeverity() {
    let (worker, web) = (audit(application("worker")), audit(application("web")))
    #expect(worker.findings.map(\.severity) == [.medium])
    #expect(
      worker.findings.first?.message.hasSuffix(
        "not set; lowered to medium, because it seems to be a background worker)") == true)
    #expect(worker.gateFailures == [] && web.gateFailures == ["--fail-on high"])
    #expect(worker.score.value == 98 && web.score.value == 89)
    #expect(worker.nextSteps.map(\.rule.severity) == [.medium])
  }

  @Test func oneRuleCanBeTwoProblems() {
    let both = audit(application("worker"), application("web"))
    #expect(both.problems.map(\.severity) == [.high, .medium])
    #expect(both.areas.first?.counts == [.high: 1, .medium: 1])
  }

  @Test func aLeakedTokenComesFirst() {
    let secret = """
      apiVersion: v1
      kind: Secret
      metadata: {name: ci, namespace: shop}
      stringData: {token: hvs.Qm7vT2xK9aLp4ZrW8cKRSEC}
      """
    let rules = ["pods/no-issued-tokens", "workloads/replicas"]
    let found = audit(application("web"), secret) { $0.selection = Selection(included: rules) }
    #expect(found.problems.map(\.rule.id) == rules)
  }

  @Test(arguments: [
    ("a", Severity.medium), ("traefik/whoami", .low), ("a, args: [sleep, infinity]", .low),
    ("a, args: [sh, -c, '(while true; do sleep 9; done) & wait']", .low),
  ])
  func podsThatDoNoWorkCountLess(image: String, severity: Severity) {
    let found = audit(application("web").replacing("image: a", with: "image: \(image)")) {
      $0.selection = Selection(included: ["quotas/requests"])
    }
    #expect(found.findings.map(\.severity) == [severity])
  }

  @Test func aSeverityOfTheUserHoldsForAllFindings() throws {
    let rule = try #require(Catalog.rules.first { $0.id == "workloads/replicas" })
    let rated = audit(application("worker")) { $0.changes = [RuleChange(rule, to: .high)] }
    #expect(rated.findings.map(\.severity) == [.high])
  }

  @Test func anUnusedImageKeepsItsIDWhenAnotherIsRemoved() {
    func ids(_ images: String) -> [String] {
      let files = [
        SourceFile(path: "kustomization.yaml", text: "resources: [a.yaml]\nimages: [\(images)]\n"),
        SourceFile(path: "a.yaml", text: application("web")),
      ]
      var options = AuditOptions()
      options.selection = Selection(included: ["input/effective-patches"])
      return Auditor.audit(Made.cluster(files), in: Catalog.areas, options).findings.map(\.id)
    }
    let both = ids("{name: x, newTag: v1}, {name: z, newTag: v1}")
    #expect(both.count == 2 && ids("{name: z, newTag: v2}") == [both[1]])
  }

  @Test func aFindingIsNewWhenItsMitigationEnds() {
    let (before, after) = (
      audit(application("worker")), audit(application("worker", ingress: "nginx"))
    )
    #expect(before.findings.map(\.id) == after.findings.map(\.id))
    #expect(after.since(Baseline(of: [before])).findings.map(\.state) == [.open])
    #expect(before.since(Baseline(of: [after])).findings.map(\.state) == [.baseline])
  }

  @Test(arguments: [
    ("StatefulSet", "bitnami", true), ("StatefulSet", "acme", false),
    ("Deployment", "bitnami", false),
  ])
  func aFixWarnsOfAnImageThatCannotBePulled(_ kind: String, _ owner: String, _ warns: Bool) throws {
    let text = application("web").replacing("Deployment", with: kind)
      .replacing("image: a", with: "image: \"\(owner)/nginx:1.25.3\"")
    let result = audit(text) {
      $0.selection = Selection(included: ["quotas/requests", "images/live-registries"])
    }
    let finding = try #require(result.findings.first { $0.rule.id == "quotas/requests" })
    #expect(finding.fix.contains("no longer be pulled (images/live-registries)") == warns)
  }
}
