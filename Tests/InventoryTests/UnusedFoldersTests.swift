import Testing

@testable import Inventory

/// What only lies beside the deployed files is left out, and its lookalikes are not.
@Suite struct UnusedFoldersTests: ReadsRepository {
  private static func base(_ folder: String, _ name: String, _ more: String = "") -> [(
    String, String
  )] {
    [
      ("\(folder)/kustomization.yaml", "resources: [map.yaml]\n" + more),
      ("\(folder)/map.yaml", map(name)),
    ]
  }

  @Test(arguments: [("old", ["web"]), ("archive-settings", ["archive-settings", "web"])])
  func anArchiveBesideManifestsIsLeftOut(_ name: String, _ audited: [String]) {
    let found = read([("shop/web.yaml", Self.map("web")), ("shop/archive/a.yaml", Self.map(name))])
    #expect(found.clusters == ["": audited])
  }

  @Test(arguments: ["debug", "shop/archive"])
  func whatAScriptAppliesIsAudited(_ folder: String) {
    let found = read([
      ("shop/web.yaml", Self.map("web")), ("\(folder)/a.yaml", Self.map("a")),
      ("deploy.sh", "kubectl apply -f \(folder)/"),
    ])
    #expect(found.clusters == ["": ["a", "web"]])
  }

  @Test(arguments: [("manager", ["manager"]), ("web", ["minio", "web"])])
  func theDependenciesOfAnOperatorAreForTests(_ part: String, _ audited: [String]) {
    let found = read(
      [
        ("config/default/kustomization.yaml", "resources: [../\(part)]"),
        ("config/dependencies/minio.yaml", Self.map("minio")),
      ] + Self.base("config/\(part)", part))
    #expect(found.clusters == ["": audited])
  }

  @Test(arguments: [("nginx-gateway", ["a", "web"]), ("notes", ["web"])])
  func snippetsOfNginxRun(_ parent: String, _ audited: [String]) {
    let found = read([("web.yaml", Self.map("web")), ("\(parent)/snippets/a.yaml", Self.map("a"))])
    #expect(found.clusters == ["": audited])
  }

  @Test(arguments: [(3, false), (2, true)])
  func optionsOfUpstreamCopiesAreLeftOut(_ copies: Int, _ isAudited: Bool) {
    var files = Self.base("app0/upstream/options/ui", "ui")
    for index in 0..<copies {
      files += Self.base("app\(index)/upstream/base", "app\(index)")
      files.append(("app\(index)/own/kustomization.yaml", "resources: [../upstream/base]"))
    }
    #expect(read(files).clusters.values.joined().contains("ui") == isAudited)
  }

  @Test func aCopyIsAuditedIfTheOverlayForItIsBroken() {
    var files = Self.base("shop/upstream/base", "shop")
    files.append(("shop/own/kustomization.yaml", "resources: [../upstream/gone]"))
    files.append(("shop/upstream/gone/README.md", "Moved."))
    for index in 0..<3 {
      files += Self.base("app\(index)/upstream/base", "app\(index)")
      files.append(("app\(index)/own/kustomization.yaml", "resources: [../upstream/base]"))
    }
    #expect(read(files).clusters.values.joined().contains("shop"))
  }

  @Test(arguments: [false, true])
  func anErrorInABaseWithoutOverlaysIsDoubtful(_ isBroken: Bool) {
    var files = Self.base("dns/base", "dns", isBroken ? "patches: [{path: patch.yaml}]" : "")
    if isBroken { files.append(("dns/base/patch.yaml", Self.map("other"))) }
    for index in 0..<9 {
      files += Self.base("app\(index)/base", "app\(index)")
      files.append(("app\(index)/overlays/prod/kustomization.yaml", "resources: [../../base]"))
    }
    let found = read(files)
    #expect(found.clusters.values.joined().contains("dns"))
    #expect(found.notes.refused.map(\.doubt) == (isBroken ? ["no overlay uses this base"] : []))
  }

  @Test func anExampleThatInstallsEverythingBeatsASingleVariant() {
    let names = ["a", "b", "c", "d", "e"]
    var files = names.flatMap { Self.base("parts/\($0)", $0) }
    files.append(
      ("example/kustomization.yaml", "resources:\n" + names.map { "- ../parts/\($0)\n" }.joined()))
    files.append(("parts/alone/kustomization.yaml", "resources: [../a, ../b]"))
    #expect(read(files).clusters == ["": names])
  }

  @Test func aReadmeMayNameAFolderFromTheTop() {
    let found = read(
      [
        ("argocd/shop.yaml", Self.application("shop", "shop")),
        ("infra/gitops/README.md", "Run `kubectl apply -k infra/gitops/start`."),
      ] + Self.base("shop", "shop") + Self.base("infra/gitops/start", "start"))
    #expect(found.clusters == ["": ["shop", "start"]])
  }

  @Test(arguments: [("shop", 0), ("blog", 1)])
  func hologitBringsTheFilesOfAMappedFolder(_ mapped: String, _ refusals: Int) {
    let found = read([
      ("shop/kustomization.yaml", "resources: [manifests/web.yaml]"),
      (".holo/branches/release/\(mapped)/manifests.toml", "[holomapping]"),
    ])
    #expect(found.notes.refused.count == refusals)
  }

  @Test func anUnlistedKustomizationOfFluxIsLeftOut() {
    let found = read(
      [
        Self.flux(to: "cluster"), ("cluster/kustomization.yaml", "resources: [shop.yaml]"),
        ("cluster/shop.yaml", Self.flux(to: "shop").1),
        ("cluster/blog.yaml", Self.flux(to: "blog").1),
      ] + Self.base("shop", "shop") + Self.base("blog", "blog"))
    #expect(found.clusters == ["": ["shop"]])
    #expect(found.notes.undeployed == ["cluster/blog.yaml"])
  }
}
