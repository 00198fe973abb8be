import Inventory
import Testing

/// Ways in which repositories say what runs.
@Suite struct RepositoryLayoutTests: ReadsRepository {
  @Test func filesOfAGeneratorAreFoundAtAnyDepth() {
    let set = """
      apiVersion: argoproj.io/v1alpha1
      kind: ApplicationSet
      metadata: {name: all}
      spec:
        generators: [{git: {files: [{path: "**/app.json"}]}}]
        template: {spec: {source: {path: "{{ .path.path }}"}}}
      """
    let found = read([
      ("set.yaml", set), ("x/shop/app.json", "{}"), ("x/shop/a.yaml", Self.map("a")),
      ("x/off/b.yaml", Self.map("b")),
    ])
    #expect(found.clusters == ["": ["a"]])
  }

  @Test func aChartOfApplicationsIsInstalledByHand() {
    let found = read([
      ("other.yaml", Self.application("other", "cart")), ("cart/b.yaml", Self.map("b")),
      ("boot/Chart.yaml", "name: boot\n"),
      ("boot/templates/shop.yaml", "kind: Application\npath: shop\n"),
      ("shop/a.yaml", Self.map("a")),
    ])
    #expect(found.clusters == ["": ["a", "b"]])
  }

  @Test func environmentsHaveTheSameObjectsButForTheirOwnName() {
    let files = [("production", "prod"), ("local", "local"), ("integration", "erp")].flatMap {
      folder, word in
      ["a", "b"].map { ("live/\(folder)/\($0).yaml", Self.map("\($0)-\(word)")) }
    }
    let found = read(files)
    #expect(found.decisive == ["production"] && found.clusters.count == 2)
    #expect(found.clusters["production"] == ["a-erp", "a-prod", "b-erp", "b-prod"])
  }

  @Test func instructionsApplyKustomizationsBesideGitOps() {
    let found = read([
      ("app.yaml", Self.application("cart", "cart")), ("cart/b.yaml", Self.map("b")),
      ("ops/README.md", "Run `kubectl apply -k infra`.\n"), ("ops/infra/a.yaml", Self.map("a")),
      ("ops/infra/kustomization.yaml", "resources: [a.yaml]\n"),
    ])
    #expect(found.clusters == ["": ["a", "b"]] && found.notes.forgotten.isEmpty)
  }

  @Test func whatTheReadmeInstallsIsNoIllustration() {
    let found = read([
      ("README.md", "kubectl apply -f doc/install.yaml\n"), ("doc/install.yaml", Self.map("a")),
      ("doc/b.yaml", Self.map("b")), ("c.yaml", Self.map("c")), ("c-old.yaml", Self.map("d")),
    ])
    #expect(found.clusters == ["": ["a", "c"]])
  }

  @Test func anInstallationCanBePublishedWithTheDocumentation() {
    let found = read([
      ("docs/install.md", "kubectl apply -f https://example.com/docs/deploy/driver.yaml\n"),
      ("docs/deploy/driver.yaml", Self.map("a")), ("docs/deploy/debug.yaml", Self.map("b")),
    ])
    #expect(found.clusters == ["": ["a"]])
  }

  @Test func aTemplateWithOnlyPlaceholdersIsRead() {
    let web = Self.deployment("web", 1) + "---\n"
    let found = read([("a.tmpl", web + Self.map("a")), ("x/b.tmpl", web + Self.map("{{ .b }}"))])
    #expect(found.clusters == ["": ["a"]])
  }

  @Test func eachSourceOfAnApplicationHasItsOwnSettings() {
    let application = """
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: all}
      spec: {sources: [{path: db}, {path: web, directory: {include: b.yaml}}]}
      """
    let found = read([
      ("app.yaml", application), ("db/a.yaml", Self.map("a")), ("web/b.yaml", Self.map("b")),
      ("web/c.yaml", Self.map("c")),
    ])
    #expect(found.clusters == ["": ["a", "b"]])
  }

  @Test func quotesAroundADefaultOfFluxAreNoPartOfIt() {
    let found = read([
      Self.flux(to: "apps", ", postBuild: {substitute: {OTHER: x}}"),
      ("apps/a.yaml", "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${NAME:='web'}\n"),
    ])
    #expect(found.clusters == ["": ["web"]])
  }

  @Test func plainManifestsOfADeployedChartAreDeployed() {
    let found = read([
      ("app.yaml", Self.application("core", "core")), ("core/Chart.yaml", "name: core\n"),
      ("core/templates/a.yaml", Self.map("a")),
    ])
    #expect(found.clusters == ["": ["a"]] && found.notes.undeployed.isEmpty)
  }

  @Test func aBundleStandsForItsDefaultInstallation() {
    let version =
      "apiVersion: operators.coreos.com/v1alpha1\nkind: ClusterServiceVersion\nmetadata: {name: v}\n"
    let found = read([
      ("config/manifests/kustomization.yaml", "resources: [v.yaml, b.yaml, ../default]\n"),
      ("config/manifests/v.yaml", version), ("config/manifests/b.yaml", Self.map("b")),
      ("config/default/kustomization.yaml", "resources: [a.yaml]\n"),
      ("config/default/a.yaml", Self.map("a")),
    ])
    #expect(found.clusters == ["": ["a"]])
  }

  private static func overlays(of name: String, _ environments: [String]) -> [(String, String)] {
    [
      ("\(name)/base/kustomization.yaml", "resources: [a.yaml]"),
      ("\(name)/base/a.yaml", map(name)),
    ]
      + environments.map { ("\(name)/\($0)/kustomization.yaml", "resources: [../base]") }
  }

  @Test func anEnvironmentCanHaveTwoSpellings() {
    let found = read(
      Self.overlays(of: "a", ["prod", "dev"]) + Self.overlays(of: "b", ["production", "dev"]))
    #expect(found.clusters == ["production": ["a", "b"], "dev": ["a", "b"]])
  }

  @Test func stagingIsJudgedLikeProduction() {
    let found = clusters(Self.overlays(of: "a", ["prod", "staging", "dev"]))
    #expect(found.filter(\.value.inputs.deployment.isForDevelopment).map(\.key) == ["dev"])
  }

  @Test func aFileThatIsCommentedOutIsNotDeployed() {
    let found = read([
      ("kustomization.yaml", "resources:\n- parts/a.yaml\n# - parts/b.yaml\n# See parts/c.yaml\n"),
      ("parts/a.yaml", Self.map("a")), ("parts/b.yaml", Self.map("b")),
      ("parts/c.yaml", Self.map("c")),
    ])
    #expect(found.clusters == ["": ["a", "c"]] && found.notes.undeployed == ["parts/b.yaml"])
  }

  @Test func fluxMergesPartsOfObjects() {
    let part = """
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: coredns, annotations: {kustomize.toolkit.fluxcd.io/ssa: Merge}}
      spec: {template: {spec: {containers: [{name: coredns}]}}}
      """
    #expect(clusters([("dns.yaml", part)])[""]?.inputs.fragments.count == 1)
  }

  @Test func environmentsInsideALargerKustomizationAreOneCluster() {
    let parts = ["shop/prod", "shop/dev", "mail"].flatMap { folder in
      [
        ("\(folder)/kustomization.yaml", "resources: [a.yaml]"),
        ("\(folder)/a.yaml", Self.map(String(folder.suffix(3)))),
      ]
    }
    let found = read(
      parts + [
        ("kustomization.yaml", "resources: [shop, mail]"),
        ("shop/kustomization.yaml", "resources: [prod, dev]"),
      ])
    #expect(found.clusters.count == 1 && found.notes.builds.count == 1)
  }

  @Test func testsAreToldByFolderOrNamespace() {
    let found = read(
      Self.overlays(of: "a", []) + [
        ("smoketests/b.yaml", Self.map("b")), ("tool/c.yaml", Self.map("c")),
        ("tool/kustomization.yaml", "namespace: shop-e2e\nresources: [c.yaml]"),
      ])
    #expect(found.clusters == ["": ["a"]] && found.notes.setAside == ["smoketests": 1, "e2e": 1])
  }

  @Test func programsThatMakeManifestsAreNamed() {
    let found = clusters([
      ("web.jsonnet", "{spec: {containers: []}}"), ("board.jsonnet", "{panels: []}"),
    ])
    #expect(found[""]?.inputs.deployment.missing.map(\.name) == ["web.jsonnet"])
  }

  @Test func backupsAndRenamedFilesAreNotDeployed() {
    let saved = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: old, uid: a}\n"
    let found = read([
      Self.flux(to: "apps"), ("apps/a.yaml", Self.map("a")), ("apps/b.yaml.debug", Self.map("b")),
      ("backup/all.yaml", saved),
    ])
    #expect(found.clusters == ["": ["a"]] && found.notes.undeployed.count == 2)
  }

  @Test func aKustomizationOfTheDocumentationIsNotBuilt() {
    let found = read([
      ("a.yaml", Self.map("a")), ("docs/try/kustomization.yaml", "resources: [b.yaml]"),
      ("docs/try/b.yaml", Self.map("b")),
    ])
    #expect(found.clusters == ["": ["a"]])
  }

  @Test func aHostMayHaveAnyName() {
    let found = read([("a.yaml", Self.map("a")), ("hosts/demo/b.yaml", Self.map("b"))])
    #expect(found.clusters == ["": ["a", "b"]])
  }

  @Test func eachEnvironmentHasItsOwnNames() {
    let base =
      Self.map("a")
      + "data: {DB_HOST: db}\n---\n{apiVersion: v1, kind: Service, metadata: {name: db}}"
    let found = clusters([
      ("base/kustomization.yaml", "resources: [a.yaml]"), ("base/a.yaml", base),
      ("prod/kustomization.yaml", "resources: [../base]"),
      ("dev/kustomization.yaml", "namePrefix: dev-\nresources: [../base]"),
    ])
    #expect(found.mapValues(\.inputs.deployment.unfollowed.count) == ["prod": 0, "dev": 1])
  }

  @Test func twoWaysToApplyTheSameApplicationsAreOneCluster() {
    let found = read(
      [
        ("kustomization.yaml", "resources: [argocd/apps/a.yaml]"),
        ("argocd/kustomization.yaml", "resources: [root.yaml]"),
        ("argocd/root.yaml", Self.application("root", "argocd/apps")),
        ("argocd/apps/a.yaml", Self.application("a", "a/base")),
      ] + Self.overlays(of: "a", []))
    #expect(found.clusters == ["": ["a"]])
  }
}
