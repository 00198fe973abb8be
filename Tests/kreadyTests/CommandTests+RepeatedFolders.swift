import Foundation
import Testing

extension CommandTests {
  @Test func aFolderThatIsDeployedTooOftenIsReportedAsUnread() throws {
    func sync(_ name: String, _ path: String) -> String {
      """
      ---
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: \(name), namespace: flux-system}
      spec: {path: ./\(path)}

      """
    }
    try write((1...101).map { sync("team-\($0)", "apps") }.joined(), "in/flux/teams.yaml")
    try write((1...200).map { sync("app-\($0)", "web") }.joined(), "in/apps/apps.yaml")
    try write("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: web}\n", "in/web/settings.yaml")
    let report = try run("audit", "in", "-o", "json").out
    #expect(report.contains("deploy the same folder. The first is ./apps for team-101."))
    #expect(report.contains("unread GitOps path"))
  }
}
