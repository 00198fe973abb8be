import Kubernetes
import Testing

@testable import Inventory

/// Files beside the manifests of production that are not deployed with them.
@Suite struct UnusedFilesTests: ReadsRepository {
  private func workloads(_ files: (String, String)...) throws -> [String] {
    try #require(clusters(files)[""]).workloads.map(\.name).sorted()
  }

  @Test(arguments: [("dev", ["web"]), ("shop", ["kafka", "web"])])
  func aFolderForKindIsLeftOut(_ folder: String, _ judged: [String]) throws {
    let found = try workloads(
      ("\(folder)/cluster.yaml", "kind: Cluster\napiVersion: kind.x-k8s.io/v1alpha4\n"),
      ("\(folder)/kafka.yaml", Self.deployment("kafka", 1)), ("web.yaml", Self.deployment("web", 2))
    )
    #expect(found == judged)
  }

  @Test func aFolderForKindIsJudgedIfOnlyTestsAreBesideIt() throws {
    let found = try workloads(
      ("dev/cluster.yaml", "apiVersion: kind.x-k8s.io/v1alpha4\nkind: Cluster\n"),
      ("dev/web.yaml", Self.deployment("web", 1)), ("tests/a.yaml", Self.deployment("a", 1)))
    #expect(found == ["web"])
  }

  @Test(arguments: [("prod", "redis", true), ("prod", "web", false), ("dev", "redis", false)])
  func valuesBesideAChartMayReplaceItsImages(_ name: String, _ key: String, _ isUnknown: Bool)
    throws
  {
    let files = [
      ("ops/shop/Chart.yaml", "name: shop\ndependencies: [{name: redis, version: 1.0.0}]\n"),
      ("ops/values/\(name).yaml", "\(key):\n  image: {repository: acme/redis}\n"),
    ]
    #expect(try #require(clusters(files)[""]).releases.map(\.hasUnknownValues) == [isUnknown])
  }

  @Test func productionLeavesOutAPartOfItsBase() {
    let parts = ["a", "b", "c", "db"].flatMap {
      [
        ("base/\($0)/kustomization.yaml", "resources: [map.yaml]"),
        ("base/\($0)/map.yaml", Self.map($0)),
      ]
    }
    let lists = [
      ("base/kustomization.yaml", "resources: [a/, b/, c/, db/]"),
      ("prod/kustomization.yaml", "resources: [../base/a, ../base/b, ../base/c]"),
    ]
    #expect(Array(read(parts + lists).clusters.values) == [["a", "b", "c"]])
  }

  @Test(arguments: [("nodes/kustomization.yaml", 0), ("other", 1)])
  func aKustomizationThatGitIgnoresIsGenerated(_ ignored: String, _ errors: Int) {
    let files = [
      (".gitignore", ignored), ("nodes/Makefile", "all:"),
      ("web/kustomization.yaml", "resources: [../nodes]"),
    ]
    #expect(read(files).notes.refused.count == errors)
  }
}
