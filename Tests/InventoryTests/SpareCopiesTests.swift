import Testing

@testable import Inventory

/// Spare copies and unlisted files are neither clusters nor part of one.
@Suite struct SpareCopiesTests: ReadsRepository {
  private static func tree(besides copy: (String, String)) -> [(String, String)] {
    var files = [("argocd/root.yaml", application("root", "argocd/apps")), copy]
    for name in ["a", "b", "c", "d", "e"] {
      files.append(("argocd/apps/\(name).yaml", application(name, "parts/\(name)")))
      files.append(("parts/\(name)/kustomization.yaml", "resources: [map.yaml]"))
      files.append(("parts/\(name)/map.yaml", map(name)))
    }
    return files
  }

  @Test func aCopyOfOneApplicationIsNoCluster() {
    let found = read(Self.tree(besides: ("notes/a.yaml", Self.application("a", "parts/a"))))
    #expect(found.clusters == ["": ["a", "b", "c", "d", "e"]])
    #expect(found.notes.variants == ["notes/a.yaml"])
  }

  @Test func aCopyWithChangesOfItsOwnIsJudged() {
    let copy = """
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: a}
      spec: {source: {path: parts/a, kustomize: {namePrefix: edge-}}}
      """
    #expect(
      read(Self.tree(besides: ("edge/a.yaml", copy))).clusters.values.joined().contains("edge-a"))
  }

  @Test func aDeployedOverlayForTestsIsNotLeftOut() {
    let found = read([
      ("argocd/web.yaml", Self.application("web", "web/test")),
      ("argocd/shop.yaml", Self.application("shop", "shop")), ("shop/map.yaml", Self.map("b")),
      ("web/test/kustomization.yaml", "resources: [map.yaml]"),
      ("web/test/map.yaml", Self.map("a")),
    ])
    #expect(found.clusters.values.joined().contains("a") && found.notes.setAside.isEmpty)
  }

  @Test func theSameApplicationInTheFolderOfAClusterIsOne() {
    let copy = ("clusters/edge/a.yaml", Self.application("a", "parts/a"))
    #expect(read(Self.tree(besides: copy)).clusters.count == 2)
  }

  @Test(arguments: [
    ("game/README.md", "Edit extra.yaml.", false), ("README.md", "Edit extra.yaml.", true),
    ("game/README.md", "Copy extra.yaml to shop.", true), ("game/run.sh", "use extra.yaml", true),
  ])
  func aReadmeMeansTheFileBesideIt(_ path: String, _ text: String, _ runs: Bool) {
    let files = [
      ("shop/kustomization.yaml", "resources: [map.yaml]"), ("shop/map.yaml", Self.map("a")),
      ("shop/extra.yaml", Self.map("b")), ("game/extra.yaml", Self.map("c")), (path, text),
    ]
    #expect(read(files).clusters == ["": runs ? ["a", "b", "c"] : ["a", "c"]])
  }

  @Test(arguments: [("# - scheduler.yaml", ["shop/scheduler.yaml"]), ("", [])])
  func aConfigurationInACommentIsLeftOut(_ line: String, _ paths: [String]) {
    let files = [
      ("shop/kustomization.yaml", "resources:\n- map.yaml\n\(line)"),
      ("shop/map.yaml", Self.map("a")),
      (
        "shop/scheduler.yaml",
        "apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n"
      ),
    ]
    #expect(read(files).notes.undeployed == paths)
  }

  @Test(arguments: [
    ("README.md", "", ["charts/old/Chart.yaml"]), ("README.md", "helm install old charts/old", []),
    ("install.sh", "for d in charts/*/", []), ("charts/old/README.md", "helm install a .", []),
  ])
  func aChartThatNothingNamesIsLeftOut(_ path: String, _ text: String, _ paths: [String]) {
    var files = [(path, text)]
    for name in ["web", "mail", "old"] {
      let dependency = "[{name: redis, version: 18.0.0, repository: 'https://charts.example'}]"
      files.append(("charts/\(name)/Chart.yaml", "name: \(name)\ndependencies: \(dependency)"))
      if name != "old" {
        files.append(("apps/\(name).yaml", Self.application(name, "charts/\(name)")))
      }
    }
    #expect(clusters(files)[""]?.inputs.deployment.undeployed == paths)
  }
}
