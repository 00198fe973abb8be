import Inventory
import Testing
import Text

/// Files that ytt reads are no manifests yet.
@Suite struct YAMLTemplatesTests {
  private let web = """
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec: {template: {spec: {containers: [{name: a, image: "a:1"}]}}}
    """

  private func templates(_ files: [(String, String)]) -> [String] {
    let files = files.map { SourceFile(path: $0, text: $1) }
    let cluster = ClusterReader.read(files, options: ReadingOptions(now: Timestamp(seconds: 0)))
    return cluster.inputs.templates.sorted()
  }

  @Test func instructionsMakeATemplate() {
    #expect(templates([("a.yaml", web + "\nreplicas: #@ data.values.count\n")]) == ["a.yaml"])
    #expect(templates([("a.yaml", "#! a comment\n#@home\n" + web)]) == [])
  }

  @Test(arguments: [".", "/src/shop"]) func theNamedFolderIsNoProject(_ top: String) {
    var found = FoundInputs()
    found.named = [top]
    found.files = [("values.yaml", "#@data/values\n---\na: 1\n"), ("web/a.yaml", web)].map {
      SourceFile(path: "\(top)/\($0)", text: $1)
    }
    let cluster = ClusterReader.read(found, options: ReadingOptions(now: Timestamp(seconds: 0)))
    #expect(cluster.inputs.templates == ["\(top)/values.yaml"])
  }

  @Test func valuesInASecretMakeNoProject() {
    let secret = "kind: Secret\nstringData:\n  values.yaml: |\n    #@data/values\n"
    #expect(templates([("app/a.yaml", secret), ("app/web.yaml", web)]) == ["app/a.yaml"])
  }

  /// An overlay can change each file of its project.
  @Test func overlaysMakeTemplatesOfTheFilesBeside() {
    let overlay = "#@overlay/match by=overlay.all\n---\nspec: {replicas: 2}\n"
    let files = [("app/config/o.yaml", overlay), ("app/config/sub/web.yaml", web), ("b.yaml", web)]
    #expect(templates(files) == ["app/config/o.yaml", "app/config/sub/web.yaml"])
  }
}
