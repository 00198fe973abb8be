import Kubernetes
import Testing
import Text

@testable import Inventory

/// Files that are judged although their name speaks against it, and the reverse.
@Suite struct JudgedFilesTests: ReadsRepository {
  private func map(_ name: String) -> String {
    "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: \(name)}\n"
  }

  @Test func testBesideProductionIsAnEnvironment() {
    let overlays = ["prod", "test"].map {
      ("overlays/\($0)/kustomization.yaml", "namespace: \($0)\nresources: [../../base]\n")
    }
    let base = [
      ("base/kustomization.yaml", "resources: [web.yaml]\n"),
      ("base/web.yaml", Self.deployment("web", 1)),
    ]
    let found = read(overlays + base)
    #expect(found.clusters.keys.sorted() == ["prod", "test"])
    #expect(found.decisive == ["prod"])
  }

  @Test(arguments: [["dev", "prod"], ["prod", "dev"]])
  func aSetWithProductionIsJudgedAsProduction(_ order: [String]) {
    func set(_ name: String, _ application: String, _ overlays: [String]) -> (String, String) {
      let elements = overlays.map { "{path: \(application)/overlays/\($0)}" }.joined(
        separator: ", ")
      let text = """
        apiVersion: argoproj.io/v1alpha1
        kind: ApplicationSet
        metadata: {name: \(name), namespace: argocd}
        spec:
          generators: [{list: {elements: [\(elements)]}}]
          template:
            spec:
              source: {repoURL: "https://git.example/all", path: "{{path}}"}
              destination: {server: "https://kubernetes.default.svc"}
        """
      return ("\(application)/\(name).yaml", text)
    }
    var files = [set("db", "db", order), set("a", "web", ["dev"]), set("b", "web", ["prod"])]
    for name in ["db", "web"] {
      files.append(("\(name)/base/kustomization.yaml", "resources: [a.yaml]\n"))
      files.append(("\(name)/base/a.yaml", map(name) + "---\n" + Self.deployment(name, 1)))
      for overlay in order {
        let text = "nameSuffix: -\(overlay)\nresources: [../../base]\n"
        files.append(("\(name)/overlays/\(overlay)/kustomization.yaml", text))
      }
    }
    #expect(read(files).clusters["prod"]?.contains("db-prod") == true)
  }

  @Test func testWithOtherContentIsLeftOut() {
    let found = read([
      ("prod/web.yaml", map("web")), ("prod/README.md", ""), ("test/broken.yaml", map("broken")),
      ("test/README.md", ""),
    ])
    #expect(Array(found.clusters.values) == [["web"]])
    #expect(found.notes.setAside == ["test": 1])
  }

  @Test func aFailedBuildBringsOnlyWhatItLists() {
    let found = read([
      ("shop/kustomization.yaml", "resources: [web.yaml]\nunknown: 1\n"),
      ("shop/web.yaml", map("web")), ("shop/restore.yaml", map("restore")),
    ])
    #expect(Array(found.clusters.values) == [["web"]])
  }
}
