import Testing

@testable import Inventory

struct UnlistedObjectsTests {
  @Test func manyObjectsShareManyNamespaces() {
    let names: [String] = (0..<5_000).map { "n\($0)" }
    let possible = PossibleNamespaces(ofBuild: Set(names), own: "shop")
    var objects = UnlistedObjects()
    for name in names { objects.add("Secret/\(name)", in: possible, path: "a.yaml") }
    objects.add("Secret/n1", in: PossibleNamespaces(ofBuild: [], own: nil), path: "b.yaml")
    #expect(objects.path(of: "Secret", "n1", in: "n7") == "a.yaml")
    #expect(objects.path(of: "Secret", "n1", in: "shop") == "a.yaml")
    #expect(objects.path(of: "Secret", "n1", in: "bank") == "b.yaml")
    #expect(objects.path(of: "Secret", "n2", in: "bank") == nil)
  }
}
