import Testing
import Text

@testable import Inventory

/// What is said about kustomizations that cannot be built.
@Suite struct RefusedBuildTests: ReadsRepository {
  @Test(arguments: [
    ("kubectl apply -k \"overlays/$ENVIRONMENT\"", false),
    ("kubectl apply -k overlays/prod", false),
    ("kubectl apply -k tools/overlays/prod", true), ("echo kubectl apply -k overlays/prod", true),
  ])
  func onlyKustomizeCanAllowFilesOutsideTheFolder(_ command: String, _ mayBeAllowed: Bool) {
    let found = read([
      ("overlays/prod/kustomization.yaml", "resources: [../../shared/a.yaml]"),
      ("shared/a.yaml", Self.map("a")), ("deploy.sh", command),
    ])
    #expect(found.notes.refused.map { $0.doubt != nil } == [mayBeAllowed])
  }

  @Test(arguments: [("/metadata/annotations/shop.example/team", true), ("/spec/a/b", false)])
  func aSlashInAKeyIsExplained(_ path: String, _ isExplained: Bool) {
    let list = """
      resources: [a.yaml]
      patches: [{target: {name: a}, patch: "[{op: add, path: \(path), value: b}]"}]
      """
    let found = read([("web/kustomization.yaml", list), ("web/a.yaml", Self.map("a"))])
    #expect(found.notes.refused.map { $0.message.holds("~1") } == [isExplained])
  }
}
