import Assessment
import Engine
import Inventory
import Kubernetes
import Rules
import Testing
import Text

@Suite struct MitigationTests {
  private func application(_ name: String, ingress: String? = nil, calling: String = "none")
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

  private func audit(_ parts: String..., change: (inout AuditOptions) -> Void = { _ in }) -> Audit {
    var options = AuditOptions()
    options.selection = Selection(included: ["workloads/replicas"])
    change(&options)
    let file = SourceFile(path: "shop.yaml", text: parts.joined())
    return Auditor.audit(Made.cluster([file]), in: Catalog.areas, options)
  }

  private func mitigated(_ audit: Audit) -> [String?] {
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

  @Test func whatIsCalledOrRoutedIsNoWorker() {
    #expect(mitigated(audit(application("worker", ingress: "nginx"))) == [])
    #expect(mitigated(audit(application("worker"), application("web", calling: "worker"))) == [])
    #expect(mitigated(audit(application("docs"), application("web", calling: "docs"))) == [])
  }

  @Test func aServiceForShortLinksIsMoreThanARedirect() {
    let (web, links) = (
      application("web", ingress: "nginx"),
      application("redirect", ingress: "nginx", calling: "web")
    )
    #expect(mitigated(audit(links, web)) == [])
    let plain = application("redirect", ingress: "nginx", calling: "www.example.com")
    #expect(mitigated(audit(plain, web)) == ["redirect"])
    #expect(mitigated(audit(plain)) == [])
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
    ("docs", "nginx"), ("wiki", "internal"), ("shop-mockup", "nginx"), ("sonarr", "nginx"),
  ])
  func whatStandsAloneIsTheProduct(name: String, ingress: String) {
    let side = application(name, ingress: ingress)
    #expect(mitigated(audit(side)) == [])
    #expect(mitigated(audit(side, application("web", ingress: "nginx"))) == [name])
  }

  @Test(arguments: [("shop/web", ["web"]), ("shop/other", ["try-beta-2", "web"])])
  func aBetaWithTheImageOfProductionIsACopy(image: String, reported: [String]) {
    let web = application("web").replacing("image: a", with: "image: shop/web")
    let beta = application("try-beta-2").replacing("image: a", with: "image: \(image)")
    #expect(audit(web, beta).findings.compactMap(\.object?.name).sorted() == reported)
  }

  @Test(arguments: [("metabase", true), ("shop", false)])
  func theDatabaseOfAToolCountsAsTheTool(client: String, isLowered: Bool) {
    let database = application("\(client)-db").replacing("image: a,", with: "image: postgres,")
    let user = application(client, calling: "\(client)-db")
    let found = audit(application("web"), user, database)
    #expect(mitigated(found).contains("\(client)-db") == isLowered)
  }

  @Test func stagingBesideProductionMayGoDown() {
    #expect(mitigated(audit(application("web")) { $0.isBesideProduction = true }) == ["web"])
  }

  @Test func besideProductionTheReasonIsTheClusterAndNotTheFile() {
    let found = audit(application("web")) { $0.isBesideProduction = true }
    #expect(found.findings.first?.message.hasSuffix("this cluster is not production)") == true)
  }

  @Test(arguments: [true, false])
  func anOldAPICountsLessBesideProductionIfNoVersionIsKnown(_ isKnown: Bool) {
    let budget = "apiVersion: policy/v1beta1\nkind: PodDisruptionBudget\nmetadata: {name: a}\n---\n"
    let node = """
      apiVersion: v1
      kind: Node
      metadata: {name: w-1}
      status: {nodeInfo: {kubeletVersion: v1.33.0}}

      """
    let found = audit(budget, isKnown ? node : "") {
      $0.selection = Selection(included: ["versions/served-apis"])
      $0.isBesideProduction = true
    }
    #expect(found.findings.map { $0.message.hasSuffix("not production)") } == [!isKnown])
  }

  private var sites: String {
    ["a", "b", "c", "d", "e", "f", "g", "h"].map { application($0, ingress: "nginx") }.joined()
  }

  @Test func whatAReplicatedWorkloadNeedsThroughOthersCountsInFull() {
    let web = application("web", ingress: "nginx", calling: "cart")
      .replacing("spec:\n  selector", with: "spec:\n  replicas: 2\n  selector")
    let found = audit(
      web, application("cart", calling: "pay"), application("pay"), application("lone"), sites)
    #expect(mitigated(found) == ["lone"])
  }

  @Test(arguments: [
    "apiVersion: traefik.io/v1alpha1\nkind: Middleware\nspec: {forwardAuth: {address: 'http://login'}}",
    "apiVersion: elbv2.k8s.aws/v1beta1\nkind: TargetGroupBinding\nspec: {serviceRef: {name: login}}",
    "apiVersion: v1\nkind: Service\nspec: {type: ExternalName, externalName: login.shop.svc}",
    "apiVersion: v1\nkind: ConfigMap\ndata: {'9000': 'shop/login:80'}",
  ])
  func whatAnyKindOfRouteNamesCountsInFull(route: String) {
    let text = route + "\nmetadata: {name: entry, namespace: shop}\n"
    #expect(mitigated(audit(application("login"), sites, text)) == [])
  }

  @Test(arguments: [false, true])
  func aHelperCountsLessOnlyAmongManyWorkloads(hasMany: Bool) {
    let web = application("web", ingress: "nginx", calling: "cart")
    #expect(
      mitigated(audit(web, application("cart"), hasMany ? sites : "")) == (hasMany ? ["cart"] : []))
  }

  @Test(arguments: [(false, Severity.medium), (true, .low)])
  func risksCountLessInAnotherEnvironment(isStaging: Bool, severity: Severity) {
    let found = audit(application("web")) {
      $0.selection = Selection(included: ["pods/restricted-context"])
      $0.isBesideProduction = isStaging
    }
    #expect(found.findings.map(\.severity) == [severity])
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

  @Test(arguments: [
    ("dev", "pods/no-privileged", Severity.medium), ("staging", "pods/no-privileged", .medium),
    ("staging", "input/known-fields", .high),
    ("dev", "input/known-fields", .high),
  ])
  func onlyWhatWorksInDevelopmentCountsLess(name: String, rule: String, severity: Severity) throws {
    let text = application("web").replacing(
      "image: a,", with: "image: a, securityContext: {privileged: true}, comand: [a],")
    var found = FoundInputs()
    found.files = ["prod", name].map { SourceFile(path: "\($0)/shop.yaml", text: text) }
    let reading = ReadingOptions(now: Timestamp(seconds: 0))
    let inputs = try #require(ClusterReader.clusters(in: found, options: reading).last)
    var options = AuditOptions()
    options.selection = Selection(included: [rule])
    options.isBesideProduction = inputs.isBesideProduction
    let audit = Auditor.audit(
      ClusterReader.readOne(inputs.found, reading), in: Catalog.areas, options)
    #expect(inputs.name == name && audit.findings.map(\.severity) == [severity])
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
    ("cart-beta", "beta.example.com", true), ("cart-beta", "www.example.com", false),
    ("cart-preview-12", "preview-12.example.com", true),
    ("link-preview", "preview.example.com", false),
    ("alpha-vantage-proxy", "alpha-vantage.example.com", false),
  ])
  func aCopyHasItsStageInNameAndHost(name: String, host: String, isCopy: Bool) {
    let ingress = """
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: all, namespace: shop}
      spec:
        rules:
        - {host: example.com, http: {paths: [{backend: {service: {name: web}}}]}}
        - {host: \(host), http: {paths: [{backend: {service: {name: \(name)}}}]}}
      """
    let text = application("web") + application(name) + ingress
    let cluster = Made.cluster([SourceFile(path: "shop.yaml", text: text)])
    let copies = cluster.workloads.filter { cluster.isForDevelopment($0.object) }
    #expect(copies.count == (isCopy ? 1 : 0))
  }

  @Test(arguments: [("store-admin-ui", true), ("cart", false)])
  func aBackendForAdministratorsHasNoOtherClients(client: String, isLowered: Bool) {
    let found = audit(
      application("web"), application("store-admin-api"),
      application(client, calling: "store-admin-api"))
    #expect(mitigated(found).contains("store-admin-api") == isLowered)
  }

  @Test(arguments: [("internal", true), ("nginx", false)])
  func aRouteLeadsThroughAnExternalName(ingressClass: String, isLowered: Bool) {
    let alias = """
      apiVersion: v1
      kind: Service
      metadata: {name: alias, namespace: edge}
      spec: {type: ExternalName, externalName: camera.shop.svc.cluster.local}
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: alias, namespace: edge}
      spec: {ingressClassName: \(ingressClass), defaultBackend: {service: {name: alias}}}
      """
    let found = audit(application("web", ingress: "nginx"), application("camera"), alias)
    #expect(mitigated(found).contains("camera") == isLowered)
  }

  @Test(arguments: [("envoyproxy/envoy", Severity.high), ("shop/site", .medium)])
  func whatARoutedProxyCallsGetsRequestsFromOutside(_ image: String, _ severity: Severity) {
    let proxy = application("edge", ingress: "nginx", calling: "api")
      .replacing("image: a,", with: "image: \(image),")
    let others = (1...9).map { application("other-\($0)") }.joined()
    let found = audit(proxy, application("api"), others).findings
    #expect(found.first { $0.object?.name == "api" }?.severity == severity)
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
    #expect(finding.fix.contains("Also fix images/live-registries") == warns)
  }
}
