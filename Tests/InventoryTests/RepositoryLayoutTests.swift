import Inventory
import Testing
import Text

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

  @Test(arguments: [
    (
      "git: {files: [{path: apps/**/prod/config.json}]}}, {git: {files: [{path: x/y.json}]}",
      "srcPath"
    ),
    ("git: {files: [{path: apps/*/*/config.json}, {path: apps/b/**, exclude: true}]}", "path"),
    (
      "matrix: {generators: [list: {elements: [app: a]}, git: {directories: [path: 'apps/{{app}}/*']}]}",
      "path"
    ),
  ])
  func generatorsTakeOnlyWhatTheyFind(_ generator: String, _ parameter: String) {
    let set = """
      apiVersion: argoproj.io/v1alpha1
      kind: ApplicationSet
      metadata: {name: all}
      spec:
        generators: [{\(generator)}]
        template: {spec: {source: {path: "{{ \(parameter) }}"}}}
      """
    let found = read([
      ("set.yaml", set), ("apps/a/prod/config.json", #"{"srcPath": "apps/a/prod"}"#),
      ("apps/a/prod/a.yaml", Self.map("a")), ("apps/b/eu/config.json", "{}"),
      ("apps/b/eu/b.yaml", Self.map("b")), ("apps/c/eu/c.yaml", Self.map("c")),
    ])
    #expect(found.clusters == ["": ["a"]])
  }

  @Test func theNameOfTheRepositoryIsNoEnvironment() {
    var found = FoundInputs()
    found.named = ["shop-demo"]
    found.files = [
      ("root.yaml", Self.application("root", "sets")),
      ("sets/prod.yaml", Self.application("web", "web")),
      ("web/kustomization.yaml", "resources: [a.yaml]"), ("web/a.yaml", Self.map("a")),
    ].map { SourceFile(path: "shop-demo/" + $0.0, text: $0.1) }
    let options = ReadingOptions(now: Timestamp(seconds: 0))
    #expect(ClusterReader.clusters(in: found, options: options).count == 1)
  }

  @Test func aFolderAboveTheRepositoryIsNoEnvironment() throws {
    var found = FoundInputs()
    found.named = ["/home/dev/shop"]
    found.files = [
      ("base/kustomization.yaml", "resources: [a.yaml]"), ("base/a.yaml", Self.map("a")),
      ("overlays/prod/kustomization.yaml", "resources: [../../base]"),
      ("overlays/dev/kustomization.yaml", "resources: [../../base]"),
      ("tools/b.yaml", Self.pod("b")),
    ].map { SourceFile(path: "/home/dev/shop/" + $0.0, text: $0.1) }
    let options = ReadingOptions(now: Timestamp(seconds: 0))
    let first = try #require(ClusterReader.clusters(in: found, options: options).first)
    #expect(first.found.deployment.builds == ["/home/dev/shop/overlays/prod"])
    #expect(first.found.files.contains { $0.path.hasSuffix("/b.yaml") })
  }

  @Test func pathsOfFluxStartInTheNamedFolder() {
    var found = FoundInputs()
    (found.named, found.repository) = (["/home/shop"], "/home")
    let flux = Self.flux(to: "web", ", sourceRef: {kind: GitRepository, name: shop}")
    found.files = [flux, ("flux/b.yaml", Self.pod("b")), ("web/a.yaml", Self.map("a"))]
      .map { SourceFile(path: "/home/shop/" + $0.0, text: $0.1) }
    let all = ClusterReader.clusters(in: found, options: .init(now: Timestamp(seconds: 0)))
    #expect(all.first?.found.deployment.undeployed == [])
  }

  @Test func theDrySourceOfTheHydratorIsDeployed() {
    let shop = Self.application("a", "a").replacing(
      "source: {path: a}", with: "sourceHydrator: {drySource: {path: a}}")
    let found = read([
      ("apps.yaml", shop + "---\n" + Self.application("b", "b")),
      ("a/a.yaml", Self.map("a")), ("b/b.yaml", Self.map("b")),
    ])
    #expect(found.clusters == ["": ["a", "b"]])
  }

  @Test func eachElementOfAListHasItsOwnCluster() {
    let set = """
      apiVersion: argoproj.io/v1alpha1
      kind: ApplicationSet
      metadata: {name: all}
      spec:
        generators: [{list: {elements: [{env: stage}, {env: production}]}}]
        template: {spec: {source: {path: "shop/{{.env}}"}, destination: {name: "{{.env}}"}}}
      """
    let found = read([
      ("set.yaml", set), ("shop/stage/a.yaml", Self.map("a")),
      ("shop/production/b.yaml", Self.map("b")),
    ])
    #expect(
      found.clusters == ["stage": ["a"], "production": ["b"]] && found.decisive == ["production"])
  }

  @Test func eachInventoryOfKubesprayIsACluster() {
    let found = read(
      ["berlin", "tokyo"].flatMap { name in
        [
          ("inventory/\(name)/hosts.ini", "[kube_control_plane]\n\(name)-1\n"),
          ("inventory/\(name)/a.yaml", Self.map(name)),
        ]
      })
    #expect(found.clusters == ["berlin": ["berlin"], "tokyo": ["tokyo"]])
  }

  @Test func noDestinationIsLeftOut() {
    let names = (10...23).map { "site-\($0)" }
    let found = read(
      names.flatMap { name in
        let text = Self.application(name, name).replacing(
          "}}", with: "}, destination: {name: \(name)}}")
        return [("apps/\(name).yaml", text), ("\(name)/a.yaml", Self.map(name))]
      })
    #expect(found.clusters.count == 12 && found.clusters.values.joined().sorted() == names)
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

  @Test func aLocalFolderBesideTwoEnvironmentsIsAThird() {
    let files = ["production", "staging"].flatMap { folder in
      ["a", "b"].map { ("live/\(folder)/\($0).yaml", Self.map($0)) }
    }
    let found = read(files + [("live/local/mail.yaml", Self.map("mail"))])
    #expect(found.clusters["production"] == ["a", "b"] && found.clusters["local"] == ["mail"])
  }

  @Test func oneDeploymentMakesAnEnvironment() {
    let text = "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}}"
    let found = read(["dev", "production"].map { ("k8s/\($0)/web.yaml", text) })
    #expect(found.decisive == ["production"] && found.clusters.count == 2)
  }

  @Test func anApplicationWithoutAnOverlayIsNotInThatCluster() {
    let places = [("a", ["prod", "staging", "dev"]), ("b", ["prod", "dev"])]
    let found = read(
      places.flatMap { name, environments in
        [
          ("\(name)/base/kustomization.yaml", "resources: [a.yaml]"),
          ("\(name)/base/a.yaml", Self.map(name)),
        ]
          + environments.map {
            ("\(name)/overlays/\($0)/kustomization.yaml", "resources: [../../base]")
          }
      })
    #expect(found.clusters == ["prod": ["a", "b"], "staging": ["a"], "dev": ["a", "b"]])
  }

  @Test(arguments: [
    (["a", "b", "c"], "", ["a", "b", "c"]), (["a"], "", ["a", "b", "c", "d"]),
    (["a", "b", "c"], "kubectl apply -k base/d", ["a", "b", "c", "d"]),
  ])
  func whatNoOverlayTakesFromALibraryDoesNotRun(taken: [String], script: String, judged: [String]) {
    let library = ["a", "b", "c", "d"].flatMap {
      [
        ("base/\($0)/kustomization.yaml", "resources: [a.yaml]"),
        ("base/\($0)/a.yaml", Self.map($0)),
      ]
    }
    let list = taken.map { "../base/\($0)" }.joined(separator: ", ")
    let found = read(
      library + [("prod/kustomization.yaml", "resources: [\(list)]"), ("deploy.sh", script)])
    #expect(found.clusters == ["": judged])
  }

  @Test(arguments: ["OCIRepository", "'${SOURCE_KIND}'"])
  func fluxDeploysAnArtifactOfAFolder(_ kind: String) {
    let sync = """
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: apps}
      spec: {path: cloud/apps, sourceRef: {kind: \(kind), name: flux-system}}
      """
    let found = read([
      ("k8s/clusters/prod/apps.yaml", sync), ("k8s/cloud/apps/a.yaml", Self.map("a")),
      ("k8s/docker/apps/b.yaml", Self.map("b")),
    ])
    #expect(found.clusters == ["": ["a"]])
  }

  @Test func eachClusterHasAFolderAndItsOwnArgoCD() {
    let files = ["shop-prod", "tools"].flatMap { name in
      let deployments = (1...3).map {
        "{apiVersion: apps/v1, kind: Deployment, metadata: {name: \(name)-\($0)}}"
      }
      return [
        ("clusters/\(name)/app.yaml", Self.application(name, "clusters/\(name)/web")),
        ("clusters/\(name)/web/kustomization.yaml", "resources: [a.yaml]"),
        ("clusters/\(name)/web/a.yaml", deployments.joined(separator: "\n---\n")),
      ]
    }
    let found = read(files)
    #expect(found.decisive == ["shop-prod"] && found.clusters.count == 2)
  }

  @Test func instructionsChangeTheirFolder() {
    let found = read([
      ("app.yaml", Self.application("cart", "cart")), ("cart/b.yaml", Self.map("b")),
      ("README.md", "cd ops/\nkubectl apply -k infra\n"), ("ops/infra/a.yaml", Self.map("a")),
      ("ops/infra/kustomization.yaml", "resources: [a.yaml]"),
    ])
    #expect(found.clusters == ["": ["a", "b"]])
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
}
