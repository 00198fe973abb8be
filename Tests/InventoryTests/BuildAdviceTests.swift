import Testing

@testable import Inventory

/// What the report says about builds, beside their objects.
@Suite struct BuildAdviceTests: ReadsRepository {
  @Test(arguments: [("dev", 1), ("eu", 0), ("prod", 0)])
  func theOnlyEnvironmentIsNamed(_ name: String, _ count: Int) {
    let files = [
      ("overlays/\(name)/kustomization.yaml", "resources: [a.yaml]\n"),
      ("overlays/\(name)/a.yaml", Self.map("a")),
    ]
    #expect(clusters(files)[""]?.inputs.notices.count == count)
  }

  @Test(arguments: [(", decryption: {provider: sops}", 0), ("", 1)])
  func anEncryptedPatchNeedsDecryption(_ fields: String, _ mistakes: Int) {
    let hidden = "'ENC[AES256_GCM,data:a,type:str]'"
    let found = read([
      Self.flux(to: "app", fields), ("app/a.yaml", Self.map("a")),
      ("app/kustomization.yaml", "resources: [a.yaml]\npatches: [{path: b.yaml}]\n"),
      ("app/b.yaml", "apiVersion: \(hidden)\nkind: \(hidden)\nmetadata: {name: \(hidden)}\n"),
    ])
    #expect(found.notes.undeployable.count == mistakes && found.clusters[""] == ["a"])
  }

  @Test func aListedFileIsNoSuggestion() {
    let found = read([
      ("app/kustomization.yaml", "resources: [pv.yaml, pvc.yaml]\n"),
      ("app/pv.yaml", Self.map("a")),
    ])
    #expect(found.notes.refused.first?.fix?.hasPrefix("If your pipeline") == true)
  }

  @Test func aTemplateWithOneDummyValueIsLeftOut() {
    let secret =
      "apiVersion: v1\nkind: Secret\nmetadata: {name: a}\ndata: {a: YWJj, b: YWJj, c: YWJj}\n"
    let found = read([
      ("a.yaml", Self.map("a")), ("secrets.template.yaml", secret),
    ])
    #expect(found.notes.setAside == ["sample": 1])
  }

  @Test func aMistypedNameGetsASuggestion() {
    let found = read([
      ("app/kustomization.yaml", "resources: [setings.yaml]\n"),
      ("app/settings.yaml", Self.map("a")),
    ])
    #expect(found.notes.refused.first?.fix?.hasPrefix("If settings.yaml is meant") == true)
  }

  @Test func aMistypedFileOutsideTheFolderHasToMove() {
    let found = read([
      ("app/kustomization.yaml", "resources: [../common/settings]\n"),
      ("common/settings.yaml", Self.map("a")),
    ])
    #expect(found.notes.refused.first?.fix?.contains("move it into a folder") == true)
  }
}
