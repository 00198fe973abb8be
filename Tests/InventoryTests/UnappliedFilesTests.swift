import Testing

@testable import Inventory

/// What a list leaves out does not run, unless the input shows another way to apply it.
@Suite struct UnappliedFilesTests: ReadsRepository {
  @Test(arguments: [
    ("# - base/d.yaml", "", false), ("# base/d.yaml", "", false), ("- base/d.yaml", "", true),
    ("# - base/d.yaml", "kubectl apply -f root/base/d.yaml", true),
  ])
  func anApplicationInACommentDeploysNothing(_ line: String, _ script: String, _ runs: Bool) {
    var files = [
      (
        "root/kustomization.yaml",
        "resources:\n- base/a.yaml\n- base/b.yaml\n- base/c.yaml\n\(line)"
      ),
      ("install.sh", script),
    ]
    for name in ["a", "b", "c", "d"] {
      files.append(("root/base/\(name).yaml", Self.application(name, "apps/\(name)")))
      files.append(("apps/\(name)/map.yaml", Self.map(name)))
    }
    #expect(read(files).clusters == ["": ["a", "b", "c"] + (runs ? ["d"] : [])])
  }

  @Test(arguments: [
    ("`shop/d` has the proxy.", false), ("Install `shop/d` by hand.", true),
    ("Apply these:\n- shop/d", true),
  ])
  func aDescriptionOfAFolderDoesNotApplyIt(_ readme: String, _ runs: Bool) {
    var files = [("shop/kustomization.yaml", "resources: [a, b, c]"), ("README.md", readme)]
    for name in ["a", "b", "c", "d"] {
      files.append(("shop/\(name)/kustomization.yaml", "resources: [map.yaml]"))
      files.append(("shop/\(name)/map.yaml", Self.map(name)))
    }
    #expect(read(files).clusters == ["": ["a", "b", "c"] + (runs ? ["d"] : [])])
  }

  @Test(arguments: [
    ("web-map.yaml", false), ("${APP}-map.yaml", true), ("$APP-map.yaml", true),
    ("shop/map.yaml", true),
  ])
  func theEndOfALongerNameIsNotThatOfAFile(_ word: String, _ runs: Bool) {
    let files = [
      ("shop/kustomization.yaml", "resources: [web-map.yaml]"), ("README.md", "Edit \(word)."),
      ("shop/web-map.yaml", Self.map("a")), ("shop/map.yaml", Self.map("b")),
    ]
    #expect(read(files).clusters == ["": ["a"] + (runs ? ["b"] : [])])
  }

  @Test(arguments: [(["a", "b"], false), (["a", "b", "c"], true)])
  func kustomizationsMayOnlyServeToSetImages(_ names: [String], _ runs: Bool) {
    let files = names.flatMap { name in
      [
        ("\(name)/kustomization.yaml", "resources: [web.yaml]"),
        ("\(name)/web.yaml", Self.deployment(name, 1)), ("\(name)/map.yaml", Self.map(name)),
        ("\(name)/service.yaml", "apiVersion: v1\nkind: Service\nmetadata: {name: \(name)}\n"),
      ]
    }
    #expect(read(files).clusters == ["": runs ? names : []])
  }

  @Test(arguments: [("# - ../base/b", ["a"]), ("", ["a", "b"])])
  func aBaseInACommentIsOff(_ line: String, _ names: [String]) {
    var files = [("prod/kustomization.yaml", "resources:\n- ../base/a\n\(line)")]
    for name in ["a", "b"] {
      files.append(("base/\(name)/kustomization.yaml", "resources: [map.yaml]"))
      files.append(("base/\(name)/map.yaml", Self.map(name)))
    }
    #expect(read(files).clusters == ["": names])
  }

  @Test(arguments: [
    ("templates/NOTES.txt", 0), ("templates/db.tpl", 1), ("requirements.yaml", 1),
  ])
  func aChartOfPlainManifestsIsRead(_ other: String, _ missing: Int) {
    let files = [
      ("shop/Chart.yaml", "name: shop"), ("shop/templates/web.yaml", Self.deployment("web", 1)),
      ("shop/\(other)", "# {{ .Release.Name }}"),
    ]
    #expect(clusters(files)[""]?.inputs.deployment.missing.count == missing)
  }

  @Test func anOverlayForProductionAloneIsNotInDevelopment() {
    var files = [
      ("chat/overlays/production/kustomization.yaml", "resources: [map.yaml]"),
      ("chat/overlays/production/map.yaml", Self.map("chat")),
    ]
    for name in ["production", "dev"] {
      files.append(("web/overlays/\(name)/map.yaml", Self.map("web-\(name)")))
      files.append(("web/overlays/\(name)/web.yaml", Self.deployment("web-\(name)", 1)))
    }
    #expect(
      read(files).clusters == ["production": ["chat", "web-production"], "dev": ["web-dev"]])
  }
}
