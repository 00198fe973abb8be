import Kubernetes
import Testing
import Text
import YAML

@testable import Inventory

/// What charts and the templates of Applications deploy.
@Suite struct TemplatedApplicationsTests: ReadsRepository {
  private static let chart: [(String, String)] = [
    ("root.yaml", application("root", "sets")), ("sets/Chart.yaml", "name: sets\n"),
  ]

  @Test func aBaseIsBuiltOnlyInItsOverlays() {
    let files: [(String, String)] = [
      ("sets/values.yaml", "path: apps\n"),
      ("sets/templates/a.yaml", "kind: Application\npath: {{ .Values.path }}/shop/one\n"),
      ("apps/shop/base/kustomization.yaml", "resources: [a.yaml]"),
      ("apps/shop/base/a.yaml", Self.map("a")),
      ("apps/shop/one/kustomization.yaml", "resources: [../base]\nnameSuffix: -one"),
    ]
    #expect(read(Self.chart + files).clusters == ["": ["a-one"]])
  }

  @Test func aChartDoesNotDeployTheFoldersOfOtherEnvironments() {
    let files = ["templates", "maps/dev", "maps/prod"].map {
      ("sets/\($0)/a.yaml", Self.map(String($0.lastPiece("/"))))
    }
    #expect(read(Self.chart + files).clusters[""] == ["prod", "templates"])
  }

  @Test(arguments: [("", ["0.10.7"]), ("{{ if .Values.on }}\n", [])])
  func aTemplateWithoutConditionsPinsItsChart(_ start: String, _ versions: [String]) {
    let template = """
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: secrets}
      spec:
        source: {repoURL: "https://charts.example.com", chart: secrets, targetRevision: 0.10.7}
        destination:
          server: {{ .Values.server }}
      """
    let cluster = clusters(Self.chart + [("sets/templates/a.yaml", start + template)])[""]
    #expect(cluster?.releases(ofChart: "secrets").map { $0.version?.text } == versions)
  }

  @Test func aLabelOfTheClusterChoosesOneOverlay() {
    let set = """
      apiVersion: argoproj.io/v1alpha1
      kind: ApplicationSet
      metadata: {name: shop}
      spec:
        generators: [{clusters: {}}]
        template:
          spec:
            source: {path: "overlays/{{metadata.labels.env}}"}
            destination: {server: "{{server}}"}
      """
    let files = ["prod", "test"].map { ("overlays/\($0)/a.yaml", Self.map($0)) }
    #expect(read([("set.yaml", set)] + files).clusters["prod"] == ["prod"])
  }

  @Test(arguments: [("", "argocd"), ("    directory:\n      include: '*/namespace.yaml'\n", nil)])
  func onlyAWholeFolderGetsTheNamespace(_ filter: String, _ namespace: String?) {
    let template = """
      kind: Application
      metadata: {name: {{ .Release.Name }}}
      spec:
        source:
          path: apps
      \(filter)  destination:
          namespace: argocd
      """
    let files = [("sets/templates/a.yaml", template), ("apps/shop/a.yaml", Self.map("a"))]
    #expect(clusters(Self.chart + files)[""]?.objects("ConfigMap").map(\.namespace) == [namespace])
  }
}
