import Testing
import Text

@testable import Inventory

/// Which clusters the files describe, and which of them decide.
@Suite struct DecidingClustersTests: ReadsRepository {
  private static let web = deployment("web", 2)

  private static func folder(_ path: String, _ text: String = web) -> [(String, String)] {
    [("\(path)/kustomization.yaml", "resources: [a.yaml]"), ("\(path)/a.yaml", text)]
  }

  @Test func eachRegionOfProductionDecides() {
    let found = read([("web-prod-eu.yaml", Self.web), ("web-prod-us.yaml", Self.web)])
    #expect(found.decisive == ["prod-eu", "prod-us"])
  }

  @Test func whatLiesAboveDevelopmentDecides() {
    let top = [("k8s/a.yaml", Self.web)]
    #expect(read(top + [("k8s/dev/a.yaml", Self.web)]).decisive == ["."])
    #expect(read(top + Self.folder("k8s/dev")).decisive == ["."])
    #expect(read(top + [("k8s/dev/a.yaml", Self.deployment("api", 1))]).clusters.count == 1)
  }

  @Test func foldersWithTheSameWorkloadsAreClusters() {
    let unplaced = Self.web + "---\n" + Self.deployment("api", 2)
    let both = unplaced.replacing("metadata: {", with: "metadata: {namespace: shop, ")
    #expect(read([("shop/a.yaml", unplaced), ("blog/a.yaml", unplaced)]).clusters.count == 1)
    let berlin = [
      ("berlin/a.yaml", both), ("berlin/b.yaml", Self.map("b")), ("c.yaml", Self.map("c")),
    ]
    let found = read(berlin + [("tokyo/a.yaml", both)])
    #expect(found.clusters == ["berlin": ["b", "c"], "tokyo": ["c"]])
    #expect(found.decisive == ["berlin", "tokyo"])
    #expect(read(berlin + [("tokyo/a.yaml", Self.web)]).clusters.count == 1)
  }

  @Test(arguments: [("blog", 2), ("wiki", 1)])
  func foldersWithTheSameApplicationsAreClusters(_ second: String, _ count: Int) {
    func site(_ name: String, _ applications: [String]) -> [(String, String)] {
      [("argo/\(name)/root.yaml", Self.application(name, "argo/\(name)"))]
        + applications.flatMap {
          [
            ("argo/\(name)/\($0).yaml", Self.application($0, "\($0)/\(name)")),
            ("\($0)/\(name)/a.yaml", Self.map("\($0)-\(name)")),
          ]
        }
    }
    let files = site("berlin", ["shop", "blog"]) + site("tokyo", ["shop", second])
    #expect(read(files).clusters.count == count)
  }

  @Test func productionIsNoPartOfOverlaysThatRenameItsWorkloads() {
    let overlays = ["uat", "dev"].map {
      (
        "nonprod/overlays/\($0)/kustomization.yaml",
        "resources: [../../base]\nnameSuffix: -\($0)"
      )
    }
    let others = Self.folder("nonprod/base") + overlays
    #expect(read(Self.folder("prod") + others).decisive == ["prod"])
    #expect(read(Self.folder("prod", Self.deployment("dns", 2)) + others).decisive == ["uat"])
  }

  @Test(arguments: [("berlin", 2), ("shop-base", 1)])
  func anOverlayThatTheLocalOneBuildsOnRunsToo(_ name: String, _ count: Int) {
    let local = ("overlays/local/kustomization.yaml", "resources: [../\(name)]")
    #expect(read(Self.folder("overlays/\(name)") + [local]).clusters.count == count)
  }

  @Test func aTestOfProductionDoesNotDecide() {
    let files = Self.folder("overlays/prod") + Self.folder("overlays/prod-test")
    #expect(read(files).decisive == ["prod"])
  }

  @Test func anOverlayBetweenProductionAndStagingIsJudgedLikeStaging() {
    var found = FoundInputs()
    let files = ["eu-prod", "us-stage", "eu-prod-us-stage"].flatMap {
      Self.folder("overlays/\($0)")
    }
    found.files = files.map { SourceFile(path: $0, text: $1) }
    let clusters = Deployment.clusters(in: found, judgesAll: false)
    #expect(clusters.map(\.isBesideProduction) == [false, true, true])
  }

  @Test func eachAccountHasItsOwnCluster() {
    let roots = ["111111111111", "222222222222"].map { Root(title: "\($0)/clusters/prod") }
    let names: [String] = Environments.byAccounts("prod", roots).map { $0.name }
    #expect(names == ["prod-111111111111", "prod-222222222222"])
  }

  @Test func oneSyncIsOneCluster() {
    let sync = """
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: flux-system, namespace: flux-system}
      spec: {path: ./apps}
      """
    let found = read([
      ("flux-system/gotk-sync.yaml", sync),
      ("apps/staging/a.yaml", Self.deployment("web-staging", 1)),
      ("apps/prod/a.yaml", Self.deployment("web-prod", 2)),
    ])
    #expect(found.clusters.count == 1)
  }

  @Test func aClusterMayBeCalledExample() {
    let files = [("clusters/example/a.yaml", Self.web)]
    #expect(!read(files).notes.isTemplate)
    #expect(read(files + [("README.md", "cp -r clusters/example clusters/mine")]).notes.isTemplate)
  }

  @Test func theStockInventoryIsNoCluster() {
    let groups = "\n[kube_control_plane]\nnode1\n"
    let stock = "node1 ansible_connection=local local_release_dir=/releases"
    let found = read([("local/hosts.ini", stock + groups), ("berlin/hosts.ini", groups)])
    #expect(found.clusters.count == 1)
  }

  @Test(arguments: [("web", ["a/env/prod", "b/env/prod"]), ("api", ["prod", "eu1", "eu2"])])
  func foldersWithEnvironmentsOfTheirOwn(_ second: String, _ deciding: [String]) {
    let files = [("a", "web"), ("b", second)].flatMap { folder, name in
      ["prod", "eu1", "eu2"].flatMap { environment -> [(String, String)] in
        let path = "\(folder)/env/\(environment)/"
        let objects = Self.deployment(name, 2) + "---\n" + Self.map("a") + "---\n" + Self.map("b")
        return [(path + "kustomization.yaml", "resources: [a.yaml]"), (path + "a.yaml", objects)]
      }
    }
    #expect(read(files).decisive == deciding)
  }

  @Test func theNameOfTheRepositoryChoosesNoVariant() {
    let shared = Self.map("a") + "---\n" + Self.map("b")
    let files = [("shop", shared), ("shop-test", shared + "---\n" + Self.map("test"))].flatMap {
      [("shop.dev/\($0)/kustomization.yaml", "resources: [a.yaml]"), ("shop.dev/\($0)/a.yaml", $1)]
    }
    let other = [
      ("shop.dev/dns/kustomization.yaml", "resources: [c.yaml]"),
      ("shop.dev/dns/c.yaml", Self.map("c")),
    ]
    #expect(read(files + other).clusters == ["": ["a", "b", "c"]])
  }
}
