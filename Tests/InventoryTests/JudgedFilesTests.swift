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
