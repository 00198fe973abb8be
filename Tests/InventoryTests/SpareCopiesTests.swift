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

  @Test(arguments: [("web/map.yaml", ["a"]), ("map.yaml", ["a", "b"])])
  func aListOfTheFilesOfAFolderIsComplete(_ listed: String, _ names: [String]) {
    let files = [
      ("shop/kustomization.yaml", "resources: [\(listed)]"), ("shop/\(listed)", Self.map("a")),
      ("shop/web/extra.yaml", Self.map("b")),
    ]
    #expect(read(files).clusters == ["": names])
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

  @Test(arguments: [("", ["charts/old/Chart.yaml"]), ("helm install old charts/old", [])])
  func aChartThatNothingNamesIsLeftOut(_ readme: String, _ paths: [String]) {
    var files = [("README.md", readme)]
    for name in ["web", "mail", "old"] {
      let dependency = "[{name: redis, version: 18.0.0, repository: 'https://charts.example'}]"
      files.append(("charts/\(name)/Chart.yaml", "name: \(name)\ndependencies: \(dependency)"))
      if name != "old" {
        files.append(("apps/\(name).yaml", Self.application(name, "charts/\(name)")))
      }
    }
    #expect(clusters(files)[""]?.inputs.deployment.undeployed == paths)
  }

  @Test func aScriptMayApplyTheWholeFolder() {
    let files = [
      ("kustomization.yaml", "resources: [web/map.yaml]"), ("web/map.yaml", Self.map("a")),
      ("web/extra.yaml", Self.map("b")), ("deploy.sh", "kubectl apply -f web/"),
    ]
    #expect(read(files).clusters == ["": ["a", "b"]])
  }
}
