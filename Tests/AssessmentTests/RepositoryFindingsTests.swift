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

  private let service = """
    apiVersion: v1
    kind: Service
    metadata: {name: a, namespace: shop}
    spec: {type: LoadBalancer, selector: {app: a}, ports: [{port: 80}]}
    """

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

  @Test(arguments: [false, true])
  func findingsInABrokenBaseThatNothingUsesAreLowered(_ isBroken: Bool) {
    var files = ["dns/base/a.yaml": deployment("dns"), "dns/base/b.yaml": deployment("other")]
    files["dns/base/kustomization.yaml"] =
      "resources: [a.yaml]\n" + (isBroken ? "patches: [{path: b.yaml}]" : "")
    for index in 0..<9 {
      files["app\(index)/base/a.yaml"] = deployment("app\(index)")
      files["app\(index)/base/kustomization.yaml"] = "resources: [a.yaml]"
      files["app\(index)/overlays/prod/kustomization.yaml"] = "resources: [../../base]"
    }
    let lowered = findings("quotas/requests", files).filter { $0.message.holds("uses this base") }
    #expect(lowered.compactMap(\.object?.name) == (isBroken ? ["dns"] : []))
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
    #expect(finding.fix.holds("overlay. Set metadata.namespace in the patch to shop,"))
  }

  @Test(arguments: [("split-shard-job.yaml", 0), ("other.yaml", 1)])
  func aProgramMayUseAFileThatIsNotListed(_ name: String, _ count: Int) {
    let files = [
      "web/kustomization.yaml": "resources: [web.yaml]", "web/web.yaml": deployment("web"),
      "web/split-shard-job.yaml": deployment("job"),
      "bin/split": "#!/usr/bin/env python3\nopen('\(name)')",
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
    let found = findings("workloads/replicas", ["a.yaml": deployment(name), "b.yaml": service])
    #expect(found.map(\.severity) == [severity])
  }

  @Test func theFixShowsHowKubeadmTakesArguments() {
    let text = """
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: ClusterConfiguration
      scheduler: {extraArgs: {profiling: "false"}}
      """
    let found = findings("input/configuration-field-types", ["kubeadm.yaml": text])
    #expect(found.first?.fix.holds("[{name: profiling, value:") == true)
  }

  @Test(arguments: [("prod", [Severity.medium]), ("dev", [])])
  func theValuesOfProductionInAChartAreRead(_ name: String, _ severities: [Severity]) {
    let files = [
      "shop/Chart.yaml": "{apiVersion: v2, name: shop}", "shop/values.yaml": "db: {password: ''}",
      "shop/values-\(name).yaml": "db: {password: Zk38dj2Lq0xP}",
    ]
    #expect(findings("pods/no-credentials-in-values", files).map(\.severity) == severities)
  }

  @Test(arguments: [
    ("./shop", "shop", true, 1), ("./shop", "shop", false, 0), ("./shop", "dev", false, 1),
    ("other/shop", "shop", false, 1),
  ]) func terraformTurnsOffTheDependenciesOfAChart(
    _ chart: String, _ namespace: String, _ isOn: Bool, _ count: Int
  ) {
    let files = [
      "shop/Chart.yaml": """
      apiVersion: v2
      name: shop
      dependencies:
      - {name: redis, version: 18.0.0, repository: "https://charts.bitnami.com/bitnami", condition: redis.enabled}
      """,
      "shop/values.yaml": "redis: {enabled: true}",
      "main.tf": """
      resource "helm_release" "a" {
        chart = "\(chart)"
        namespace = "\(namespace)"
        values = [yamlencode({ redis = { enabled = \(isOn) } })]
      }
      """,
    ]
    #expect(findings("images/live-registries", files).count == count)
  }

  @Test(arguments: [
    ("DB_PASSWORD", true), ("apiKey", true), ("VvVU0Pstuwbr9LezLN", false),
    ("sk_live_4eC39HqLyjWDarjtT1zdp7dc", false), ("a/b", false), ("Hunter2", false),
  ]) func onlyKeysOfWordsArePrinted(_ key: String, _ isPrinted: Bool) throws {
    let text = "{apiVersion: v1, kind: Secret, metadata: {name: a}, stringData: {\(key): Zk38dj2L}}"
    let finding = try #require(findings("pods/no-secrets-in-files", ["a.yaml": text]).first)
    #expect(finding.message.contains(key) == isPrinted)
  }

  @Test(arguments: [("0", Severity.high), ("0000", .medium), ("0 # replace with yours", .medium)])
  func aRejectedValueMayBeAPlaceholder(_ port: String, _ severity: Severity) {
    let text =
      "apiVersion: v1\nkind: Service\nmetadata: {name: a}\nspec:\n  ports:\n  - port: \(port)\n"
    #expect(findings("objects/accepted-traffic", ["a.yaml": text]).map(\.severity) == [severity])
  }

  @Test func aSecondPodNeedsItsOwnHostPort() {
    let text = deployment("web").replacing(
      "name: a,", with: "name: a, ports: [{containerPort: 80, hostPort: 80}],")
    let found = findings("workloads/replicas", ["a.yaml": text, "b.yaml": service])
    #expect(found.first?.fix.holds("each pod needs its own node") == true)
  }

  private let claim = """
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: data, namespace: shop}
    spec: {accessModes: [ReadWriteOnce]}
    """

  @Test(arguments: [
    ("patches: [{path: env/size.yaml}]", Severity.medium),
    ("patchesStrategicMerge: [env/size.yaml]", .medium),
    ("patches: [{path: env/web.yaml, target: {kind: Deployment}}]", .high),
    ("secretGenerator: [{name: db, envs: [env/db.env]}]", .high),
  ])
  func anIgnoredPatchMayCompleteAnObject(_ entry: String, _ severity: Severity) {
    let files = [
      ".gitignore": "env/", "shop/claim.yaml": claim,
      "shop/kustomization.yaml": "resources: [claim.yaml]\n\(entry)",
    ]
    #expect(findings("storage/claim-sizes", files).map(\.severity) == [severity])
  }

  @Test func anIgnoredPatchCannotCompleteAnObjectOfAnotherBase() {
    let files = [
      ".gitignore": "env/", "kustomization.yaml": "resources: [data, web]",
      "data/claim.yaml": claim, "data/kustomization.yaml": "resources: [claim.yaml]",
      "web/web.yaml": deployment("web"),
      "web/kustomization.yaml": "resources: [web.yaml]\npatches: [{path: env/web.yaml}]",
    ]
    #expect(findings("storage/claim-sizes", files).map(\.severity) == [.high])
  }

  @Test func aValueThatIsNotEncodedMayBeAStandIn() {
    let secret = "{apiVersion: v1, kind: Secret, metadata: {name: a}, data: {key: super-key}}"
    let fixes = findings("objects/accepted-settings", ["a.yaml": secret]).map(\.fix)
    #expect(fixes.map { $0.hasPrefix("If the value is a placeholder") } == [true])
  }

  @Test(arguments: [("small", Severity.medium), ("large", .high)])
  func aCopyOfAConfigMapIsLessSevereThanAConflict(_ size: String, _ severity: Severity) {
    let map = "{apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: shop"
    let files = [
      "argo/apps.yaml": """
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: apps}
      spec: {source: {path: apps}}
      """,
      "apps/a.yaml": map + "}, data: {size: small}}",
      "apps/b.yaml": map + ", labels: {copy: b}}, data: {size: \(size)}}",
    ]
    #expect(findings("objects/unique-objects", files).map(\.severity) == [severity])
  }

  @Test(arguments: [("{}", "db-app"), ("{initdb: {secret: {name: owner}}}", "owner")])
  func theFixNamesTheSecretOfTheDatabaseOwner(_ bootstrap: String, _ secret: String) {
    let uses = "envFrom: [{secretRef: {name: db-superuser}}], image:"
    let files = [
      "web.yaml": deployment("web").replacing("image:", with: uses),
      "db.yaml": """
      apiVersion: postgresql.cnpg.io/v1
      kind: Cluster
      metadata: {name: db, namespace: shop}
      spec: {instances: 2, bootstrap: \(bootstrap)}
      """,
    ]
    let fixes = findings("objects/enabled-superusers", files).map(\.fix)
    #expect(fixes.map { $0.contains("use the Secret \(secret) ") } == [true])
  }

  @Test(arguments: ["Remove it.", "Remove it, or waive the finding."])
  func aQuotedCommentSuggestsTheWaiverOnce(_ text: String) {
    let advice = Advice(Fix(stringLiteral: text), reason: "Do not scale up")
    #expect(advice.text.replacing("waive", with: "\n").pieces("\n").count == 2)
  }

  @Test func aMisspelledSwitchOfTheWebhookIsShown() {
    let application = """
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: ingress}
      spec:
        source:
          repoURL: https://kubernetes.github.io/ingress-nginx
          chart: ingress-nginx
          targetRevision: 4.2.5
          helm: {valuesObject: {controller: {admissionWebhooks: {enable: false}}}}
      """
    let found = findings("versions/patched-ingress-nginx", ["a.yaml": application])
    #expect(found.flatMap(\.related).map(\.message).contains { $0.holds("ignores this key") })
  }

  @Test func theCopyWithItsOwnNamespaceIsNamed() {
    var files = [
      "base/kustomization.yaml": "resources: [web.yaml]", "base/web.yaml": deployment("web"),
    ]
    for name in ["default", "shop", "shop-insiders"] {
      files["\(name)/kustomization.yaml"] = "namespace: \(name)\nresources: [../base]"
    }
    let found = findings("quotas/requests", files)
    #expect(found.map(\.subject) == ["shop/Deployment/web (and 2 more like it)"])
    let others = found.flatMap(\.related).map { "\($0.message) at \($0.location.path)" }
    #expect(
      others.contains("also in shop-insiders/Deployment/web at shop-insiders/kustomization.yaml"))
  }

  @Test func aChartWithoutDefaultsIsRenderedWithItsCommonValues() {
    let files = [
      "shop/Chart.yaml": "{apiVersion: v2, name: shop}", "shop/values-common.yaml": "a: 1",
      "shop/values-prod.yaml": "a: 2",
    ]
    let command = audit(files).context.inputs.deployment.commands.first ?? ""
    #expect(command.holds("-f shop/values-common.yaml -f shop/values-prod.yaml"))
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
