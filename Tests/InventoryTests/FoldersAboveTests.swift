import Testing
import Text

@testable import Inventory

/// The names of the folders in which a repository lies say nothing about it.
@Suite struct FoldersAboveTests: ReadsRepository {
  private func notes(in folder: String, _ files: [(String, String)]) -> DeploymentNotes? {
    var found = FoundInputs()
    found.named = [folder]
    found.files = files.map { SourceFile(path: "\(folder)/\($0.0)", text: $0.1) }
    let options = ReadingOptions(now: Timestamp(seconds: 0))
    return ClusterReader.clusters(in: found, options: options).first?.found.deployment
  }

  @Test(arguments: [
    ("etcd/shop/.rspec", "--color\n--require spec_helper\n"),
    ("etcd-backup/config/app.env", "ETCD_ENDPOINTS=https://a:2379\nETCD_USER=b\n"),
  ])
  func aFolderCalledEtcdMakesNoMember(_ path: String, _ text: String) {
    #expect(clusters([(path, text), ("a.yaml", Self.map("a"))])[""]?.etcdProcesses.isEmpty == true)
  }

  @Test func aDashboardIsNoTemplateOfHelm() {
    let text = Self.map("a") + "data: {a: 'Rates of {{pod}} include retries'}\n"
    #expect(read([("k8s-templates/a.yaml", text)]).clusters == ["": ["a"]])
  }

  @Test func onlyAnOverlayIsForProduction() {
    let files = [("web/kustomization.yaml", "resources: [a.yaml]"), ("web/a.yaml", Self.map("a"))]
    #expect(notes(in: "/builds/prod/product-api", files)?.buildsProduction == false)
  }

  @Test func theFolderOfAChartKeepsItsFirstSlash() {
    let chart = SourceFile(path: "/srv/shop/chart/Chart.yaml", text: "name: shop\n")
    #expect(LocalCharts.missing(in: [chart]).map(\.name) == ["/srv/shop/chart"])
  }

  @Test(arguments: [("/srv/patches/shop", "a.yaml", 0), ("/srv/shop", "patches/a.yaml", 1)])
  func onlyItsOwnFoldersMakeAPatch(_ folder: String, _ path: String, _ fragments: Int) {
    var found = FoundInputs()
    found.named = [folder]
    found.files = [SourceFile(path: "\(folder)/\(path)", text: Self.pod("a"))]
    let cluster = ClusterReader.read(found, options: ReadingOptions(now: Timestamp(seconds: 0)))
    #expect(cluster.inputs.fragments.count == fragments)
  }
}
