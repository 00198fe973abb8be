import Kubernetes
import Testing
import Text
import YAML

@testable import Inventory

@Suite struct EmbeddedDocumentTests: ReadsRepository {
  /// With a copy of the file for each block, memory would grow quadratically.
  @Test func aBlockNeedsOnlyItsOwnBytes() {
    let text = String(repeating: "- |\n  a: 1\n  ---\n  a: 2\n", count: 50)
    let blocks = Stream(reading: SourceFile(path: "f", text: text)).documents.first.items
    let places = blocks.flatMap(\.embeddedDocuments).compactMap { $0["a"]?.location }
    #expect(places.map(\.description) == (1...100).map { "f:\($0 * 2):6" })
    #expect(places.allSatisfy { $0.file.bytes.count < 30 })
  }

  @Test func aBlockOfABuildPointsToItsSource() throws {
    let files = [
      ("kustomization.yaml", "resources: [a.yaml, b.yaml]\n"), ("a.yaml", Self.map("a")),
      ("b.yaml", Self.map("b") + "data:\n  c: |\n    d: 1\n    e: 2\n"),
    ]
    let map = try #require(clusters(files).values.first?.objects.first { $0.name == "b" })
    #expect(
      map.node["data"]["c"]?.embeddedDocuments.first["e"]?.location.description == "b.yaml:7:8")
  }

  @Test func aValueFromAVariablePointsToTheVariable() throws {
    let files = [
      Self.flux(to: "web", ", postBuild: {substitute: {E: two}}"),
      ("web/kustomization.yaml", "resources: [b.yaml]\n"),
      ("web/b.yaml", Self.map("b") + "data:\n  c: |\n    d: 1\n    e: ${E}\n"),
    ]
    let map = try #require(clusters(files).values.first?.objects.first { $0.name == "b" })
    let value = map.node["data"]["c"]?.embeddedDocuments.first["e"]
    #expect(value?.text == "two")
    #expect(value?.location.description == "web/b.yaml:7:8")
  }
}
