import Foundation
import Testing

extension CommandTests {
  @Test func aChartInAFluxPathIsOneFinding() throws {
    let files = """
      (and 1 more mistake in Helm files)
      -- flux/gotk-sync.yaml
      apiVersion: source.toolkit.fluxcd.io/v1
      kind: GitRepository
      metadata: {name: flux-system, namespace: flux-system}
      spec: {url: "https://git.example/shop"}
      ---
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: flux-system, namespace: flux-system}
      spec: {path: ./flux, sourceRef: {kind: GitRepository, name: flux-system}}
      -- flux/web/Chart.yaml
      {apiVersion: v2, name: web, version: 1.0.0}
      -- flux/web/values.yaml
      replicas: 2
      -- .git/HEAD
      ref: refs/heads/main
      """
    let phrase = try writeFiles(files, to: "in")
    let report = try run("audit", "in", "--now", "2027-01-01", "-o", "json").out
    #expect(report.contains(phrase))
    let sarif = try run("audit", "in", "--include", "input/deployable-paths", "-o", "sarif").out
    #expect(sarif.contains("web/Chart.yaml") && sarif.contains("web/values.yaml"))
  }
}
