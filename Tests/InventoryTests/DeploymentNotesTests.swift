import Kubernetes
import Testing
import Text

@testable import Inventory

/// What is judged of a repository, and what is said about the rest.
@Suite struct DeploymentNotesTests: ReadsRepository {
  private static func folder(_ name: String, _ text: String) -> [(String, String)] {
    [("\(name)/kustomization.yaml", "resources: [a.yaml]\n"), ("\(name)/a.yaml", text)]
  }

  @Test func workloadsOfItsOwnMakeAnEnvironmentBesideStaging() {
    let text = Self.deployment("web", 1)
    let found = read(Self.folder("internal", text) + Self.folder("staging", text))
    #expect(found.clusters.keys.sorted() == ["internal", "staging"])
    #expect(found.notes.variants.isEmpty)
    #expect(found.decisive.sorted() == ["internal", "staging"])
  }

  @Test(arguments: [("staging", ["prod", "staging"]), ("prod-eu", [""])])
  func productionIsJudgedAlthoughStagingBuildsOnIt(_ other: String, _ judged: [String]) {
    let overlay = ("overlays/\(other)/kustomization.yaml", "resources: [../prod]\n")
    let found = read(Self.folder("overlays/prod", Self.deployment("web", 3)) + [overlay])
    #expect(found.clusters.keys.sorted() == judged)
    #expect(found.decisive == judged.filter { $0 == "prod" })
  }

  @Test(arguments: [
    (["eu-west-1", "staging", "us-east-1"], ["eu-west-1", "us-east-1"]),
    (["anna", "staging"], ["anna", "staging"]), (["dr", "prod", "tt02"], ["dr", "prod"]),
    (["devEU", "prodEU", "prodlatam"], ["prodEU", "prodlatam"]),
    (["staging", "us-john"], ["staging", "us-john"]),
  ])
  func allOverlaysAreJudgedAndSomeDecide(_ names: [String], _ decisive: [String]) {
    let overlays = names.map { ("overlays/\($0)/kustomization.yaml", "resources: [../../base]\n") }
    let found = read(overlays + Self.folder("base", Self.deployment("web", 1)))
    #expect(found.clusters.keys.sorted() == names)
    #expect(found.decisive.sorted() == decisive)
  }

  @Test func aBaseIsJudgedIfOnlyExamplesAndComponentsAreBesideIt() {
    let component = "kind: Component\napiVersion: kustomize.config.k8s.io/v1alpha1\n"
    let files = [
      ("example/kustomization.yaml", "resources: [../base]\n"),
      ("shards/kustomization.yaml", component + "patches: [{path: a.yaml}]\n"),
      ("shards/a.yaml", Self.deployment("web", 2)),
    ]
    let cluster = clusters(files + Self.folder("base", Self.deployment("web", 1)))[""]
    #expect(cluster?.workloads.map(\.name) == ["web"])
  }

  @Test func anOutdatedFolderIsChargedToEachOverlayThatListsIt() {
    let files = [
      ("overlays/prod/kustomization.yaml", "resources: [../staging/web]\nnamespace: prod\n"),
      ("overlays/staging/kustomization.yaml", "resources: [web]\nnamespace: staging\n"),
      ("overlays/staging/web/kustomization.yaml", "resources: [a.yaml]\npatches: [b.yaml]\n"),
      ("overlays/staging/web/a.yaml", Self.deployment("web", 1)),
      ("overlays/staging/web/b.yaml", Self.deployment("web", 2)),
    ]
    let all = clusters(files).mapValues(\.inputs.deployment.refused.isEmpty)
    #expect(all == ["prod": false, "staging": false])
  }

  @Test(arguments: [("shop-qa", true), ("shop", false), ("speed-test-api", false)])
  func namespacesThatAreNotForProductionAreNamed(_ namespace: String, _ isNoted: Bool) {
    let text = "namespace: \(namespace)\nresources: [a.yaml]\n"
    let files = [("kustomization.yaml", text), ("a.yaml", Self.deployment("web", 1))]
    let notices = clusters(files)[""]?.inputs.notices ?? []
    #expect(notices.contains { $0.holds("not for production") } == isNoted)
  }

  @Test func anIssuerForProductionIsNoEnvironment() {
    let staging = ("staging/kustomization.yaml", "resources: [../issuers/production, ../web]\n")
    let parts = Self.folder("issuers/production", Self.map("a")) + Self.folder("web", Self.map("b"))
    #expect(read(parts + [staging]).clusters == ["": ["a", "b"]])
  }

  @Test(arguments: [("alpha", true), ("prod-test", true), ("tt02", false)])
  func aPreReleaseIsJudgedLikeStaging(_ name: String, _ isBeside: Bool) {
    let text = Self.deployment("web", 1)
    var found = FoundInputs()
    found.files = (Self.folder(name, text) + Self.folder("prod", text)).map {
      SourceFile(path: $0, text: $1)
    }
    let clusters = Deployment.clusters(in: found, judgesAll: false)
    #expect(clusters.map(\.isBesideProduction) == [false, isBeside])
  }

  @Test func aSubmoduleThatIsNotCheckedOutIsNamed() {
    let notes = read([(".gitmodules", "[submodule \"k\"]\n\tpath = k8s\n")]).notes
    #expect(notes.adviceOnSubmodules?.holds("submodule k8s is not checked out") == true)
  }

  @Test func eachApplicationBringsOnlyItsFolderOfAnEnvironment() {
    let files = [("api", "api/"), ("web", "web/"), ("chat", "chat-")].flatMap { name, start in
      ["dev", "prod"].map {
        ("\(start)\($0)/a.yaml", Self.deployment(name, 1) + "---\n" + Self.map("\(name)-\($0)"))
      }
    }
    let inner = ["dev", "prod"].map { ("zones/prod/\($0)/a.yaml", Self.map("zone-\($0)")) }
    #expect(
      read(files + inner).clusters["prod"]
        == ["api-prod", "chat-prod", "web-prod", "zone-dev", "zone-prod"])
  }

  @Test func aVariantNamesWhatIsJudgedInstead() {
    let overlays = ["overlays/prod", "tools/mysql"].map {
      ("\($0)/kustomization.yaml", "resources: [../../base]\n")
    }
    let notes = read(overlays + Self.folder("base", Self.map("a"))).notes
    #expect(notes.judgedInstead == ["tools/mysql": "overlays/prod"])
  }

  @Test func anOverlayOfPodsIsAPartOfItsEnvironment() {
    let web = Self.deployment("web", 1)
    var files = Self.folder("prod", web) + Self.folder("staging", web)
    files += Self.folder("prod-migrate", Self.pod("migrate"))
    for index in files.indices where files[index].0.hasSuffix("/a.yaml") {
      files[index].1 += "---\n" + Self.map("settings")
    }
    #expect(read(files).clusters.keys.sorted() == ["prod", "staging"])
  }

  @Test func theEndingOfAFileIsNoFolder() {
    let map = Self.map("a")
    let notes = read([("a.yaml", map), ("b.example.yaml", map), ("tests/c.yaml", map)]).notes
    #expect(notes.kindsSetAside == ["sample"])
  }

  @Test(arguments: [("examples", true), ("examples/prod", false), ("recipes", false)])
  func onlyPlainExamplesAreATemplate(_ folder: String, _ isTemplate: Bool) {
    #expect(read([("\(folder)/a.yaml", Self.deployment("web", 1))]).notes.isTemplate == isTemplate)
  }

  @Test func examplesBesideOtherObjectsAreNoTemplate() {
    let files = [("examples/a.yaml", Self.deployment("web", 1)), ("b.yaml", Self.map("b"))]
    #expect(!read(files).notes.isTemplate)
  }

  @Test func aMissingSecretHidesNoOtherMissingFile() {
    let list = ("web/kustomization.yaml", "resources: [a.yaml, secret.yaml, db.yaml]\n")
    let refused = read([list, ("web/a.yaml", Self.map("a"))]).notes.refused
    #expect(
      refused.map(\.message) == [
        "refers to secret.yaml, which does not exist, and 1 other missing file"
      ])
  }

  @Test func whatPeopleApplyBesideGitOpsIsNotForgotten() {
    let project = "apiVersion: argoproj.io/v1alpha1\nkind: AppProject\nmetadata: {name: shop}\n"
    let found = read([
      ("argocd/web.yaml", Self.application("web", "web")), ("web/a.yaml", Self.map("a")),
      ("setup/project.yaml", project), ("setup/b.yaml", Self.map("b")),
      ("setup/c.yaml", Self.map("c")), ("apply.sh", "kubectl apply \\\n  -f ./setup/b.yaml;\n"),
      ("debug.sh", "kubectl apply -f setup/c.yaml\nkubectl delete -f setup/c.yaml\n"),
    ])
    #expect(found.clusters == ["": ["a", "b"]])
    #expect(found.notes.undeployed == ["setup/c.yaml"])
  }

  @Test func theCommandForAPluginNamesItsFolder() {
    let notes = read([
      ("web/kustomization.yaml", "resources: [a.yaml]\ngenerators: [secrets/g.yaml]\n"),
      ("web/a.yaml", Self.map("a")),
      ("web/secrets/g.yaml", "apiVersion: viaduct.ai/v1\nkind: ksops\nmetadata: {name: g}\n"),
    ]).notes
    let command = "kustomize build --enable-alpha-plugins --enable-exec web | kready audit -"
    #expect(notes.commands == [command])
  }
}
