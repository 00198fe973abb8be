import Assessment
import Engine
import Inventory
import Rules
import Testing
import Text

/// A database in a repository that is not declared complete.
@Suite struct UnsavedDatabaseTests {
  private let application = """
    apiVersion: argoproj.io/v1alpha1
    kind: Application
    metadata: {name: shop}
    spec:
      source: {repoURL: "https://git.example/shop", path: shop}
      destination: {server: "https://kubernetes.default.svc", namespace: shop}
    """

  private func messages(image: String = "postgres:18", beside files: [String: String]) -> [String] {
    let database = """
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: orders, namespace: shop}
      spec:
        selector: {matchLabels: {app: orders}}
        template:
          metadata: {labels: {app: orders}}
          spec: {containers: [{name: db, image: "\(image)"}]}
        volumeClaimTemplates: [{metadata: {name: data}}]
      """
    let sources = files.sorted { $0.key < $1.key }.map { SourceFile(path: $0.key, text: $0.value) }
    let cluster = Made.cluster(sources + [SourceFile(path: "shop/db.yaml", text: database)])
    return Auditor.audit(cluster, in: Catalog.areas, AuditOptions()).findings
      .filter { $0.rule.id == "backup/volumes-covered" }.map(\.message)
  }

  @Test func isReportedIfArgoCDDeploysItWithoutBackups() {
    #expect(
      messages(beside: ["argo/shop.yaml": application])
        == ["runs postgres, and nothing in the input backs it up"])
  }

  @Test func plainManifestsProveNothing() { #expect(messages(beside: [:]) == []) }

  @Test func aBrokerIsNoDatabase() {
    #expect(messages(image: "apache/kafka:4.1.0", beside: ["argo/shop.yaml": application]) == [])
  }

  @Test func aJobMayDumpIt() {
    let job = "{apiVersion: batch/v1, kind: CronJob, metadata: {name: dump, namespace: shop}}"
    #expect(messages(beside: ["argo/shop.yaml": application, "shop/job.yaml": job]) == [])
  }
}
