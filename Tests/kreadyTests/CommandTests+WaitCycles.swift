import Foundation
import Testing

extension CommandTests {
  @Test(arguments: [
    ("", "", true), ("", ", readyExpr: 'true'", false),
    (", healthCheckExprs: [{kind: Kustomization, current: 'true'}]", "", false),
  ])
  func anExpressionMayEndAWait(_ parent: String, _ entry: String, _ isCycle: Bool) throws {
    for (folder, name, spec) in [
      ("flux", "flux-system", "path: ./flux"),
      ("flux", "apps", "path: ./apps, wait: true\(parent)"),
      ("apps", "web", "path: ./web, dependsOn: [{name: apps\(entry)}]"),
    ] {
      let text = """
        apiVersion: kustomize.toolkit.fluxcd.io/v1
        kind: Kustomization
        metadata: {name: \(name), namespace: flux-system}
        spec: {\(spec)}
        """
      try write(text, "in/\(folder)/\(name).yaml")
    }
    try write("{apiVersion: v1, kind: ConfigMap, metadata: {name: web}}", "in/web/a.yaml")
    let report = try run("audit", "in", "-o", "json").out
    #expect(report.contains("depends on itself through") == isCycle)
  }

  @Test(arguments: ["apps", "flux"])
  func aParentCannotWaitForItsChild(_ folderOfChild: String) throws {
    for (folder, name, spec) in [
      ("flux", "flux-system", "path: ./flux"),
      ("flux", "apps", "path: ./apps, dependsOn: [{name: web}]"),
      (folderOfChild, "web", "path: ./web"),
    ] {
      let text = """
        apiVersion: kustomize.toolkit.fluxcd.io/v1
        kind: Kustomization
        metadata: {name: \(name), namespace: flux-system}
        spec: {\(spec)}
        """
      try write(text, "in/\(folder)/\(name).yaml")
    }
    try write("{apiVersion: v1, kind: ConfigMap, metadata: {name: web}}", "in/web/a.yaml")
    let report = try run("audit", "in", "-o", "json").out
    #expect(report.contains("which it has to deploy first") == (folderOfChild == "apps"))
  }
}
