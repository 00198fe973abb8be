import Kubernetes
import Testing
import Text

@testable import Inventory

/// Files that look like manifests of production, but that nothing deploys there.
@Suite struct SpareFilesTests: ReadsRepository {
  private func doubts(script: String) -> [String] {
    let cluster = clusters([
      ("deploy/base/kustomization.yaml", "resources: [web.yaml]"),
      ("deploy/base/web.yaml", Self.deployment("web", 2)),
      ("deploy/overlays/prod/kustomization.yaml", "resources: [../../base]"),
      ("packages/web/web.yaml", Self.deployment("web", 1)), ("deploy.sh", script),
    ]).values.first
    return (cluster?.objects ?? []).filter {
      cluster?.inputs.deployment.doubt(aboutUseOf: $0) != nil
    }.map(\.file.path)
  }

  @Test func aCopyIsDoubtedOnlyIfTheOverlayIsAppliedInstead() {
    let overlay = "kubectl apply -k deploy/overlays/prod\n"
    #expect(doubts(script: overlay) == ["packages/web/web.yaml"])
    #expect(doubts(script: "echo\n").isEmpty)
    #expect(doubts(script: overlay + "kubectl apply -f packages/web/web.yaml\n").isEmpty)
    #expect(doubts(script: overlay + "kubectl apply -f packages/web\n").isEmpty)
    #expect(doubts(script: overlay + "cd packages/web; kubectl apply -f .\n").isEmpty)
  }

  @Test(arguments: [
    "resources: [a.yaml, b.yaml]", "resources: [a.yaml]\npatches: [{path: b.yaml}]",
    "resources: [a.yaml]\npatchesStrategicMerge: [b.yaml]",
  ])
  func anEncryptedFileIsAGapInTheBuild(list: String) {
    let found = read([
      ("app/kustomization.yaml", list), ("app/a.yaml", Self.map("a")),
      ("app/b.yaml", "\0GITCRYPT\0abc"),
    ])
    #expect(found.clusters == ["": ["a"]] && found.notes.refused.isEmpty)
    #expect(found.notes.missing.map(\.kind) == [.unbuilt])
  }

  private static func application(_ name: String, _ path: String, to cluster: String) -> String {
    """
    apiVersion: argoproj.io/v1alpha1
    kind: Application
    metadata: {name: \(name)-\(cluster), namespace: argocd}
    spec:
      source: {repoURL: https://git.example/shop, path: \(path)}
      destination: {name: \(cluster), namespace: shop}

    """
  }

  @Test func aChartDoesNotBringTheFolderOfProductionToDevelopment() {
    var files = [("chart/Chart.yaml", "apiVersion: v2\nname: web\nversion: 1.0.0\n")]
    for name in ["dev", "prod"] {
      files += [
        ("argocd/\(name)/chart.yaml", Self.application("chart", "chart", to: name)),
        (
          "argocd/\(name)/config.yaml", Self.application("config", "chart/config/\(name)", to: name)
        ),
        ("chart/config/\(name)/a.yaml", Self.map(name)),
      ]
    }
    #expect(read(files).clusters == ["dev": ["dev"], "prod": ["prod"]])
  }

  @Test(arguments: [("shop", ["a"]), ("next", ["a", "b"])])
  func anUnlistedPatchOfAKustomizationDeploysNothing(name: String, names: [String]) {
    func sync(_ name: String, _ path: String, hasSource: Bool = true) -> String {
      "apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\n"
        + "metadata: {name: \(name), namespace: flux-system}\nspec:\n  path: \(path)\n"
        + (hasSource ? "  sourceRef: {kind: GitRepository, name: flux-system}\n" : "")
    }
    let found = read([
      ("flux/gotk-sync.yaml", sync("flux-system", "./top")),
      ("top/kustomization.yaml", "resources: [shop.yaml]"),
      ("top/shop.yaml", sync("shop", "./apps/shop/web")), ("apps/shop/web/a.yaml", Self.map("a")),
      ("apps/shop/next/kustomization.yaml", "resources: [b.yaml]"),
      ("apps/shop/next/b.yaml", Self.map("b")),
      ("apps/shop/next/sync.yaml", sync(name, "./apps/shop/next", hasSource: false)),
    ])
    #expect(found.clusters == ["": names])
  }
}
