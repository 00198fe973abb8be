import Testing
import Text

@testable import Inventory

/// Quotes, comments and flow style do not change what a file is taken for.
@Suite struct YAMLStyleTests {
  private func file(_ text: String) -> SourceFile { SourceFile(path: "a.yaml", text: text) }

  @Test(arguments: ["ControlPlane", "\"ControlPlane\"", "ControlPlane  ", "ControlPlane # three"])
  func aTemplateOfOmni(kind: String) {
    let text = """
      kind: Cluster
      name: mocha
      kubernetes: {version: v1.34.1}
      talos: {version: v1.11.2}
      ---
      kind: \(kind)
      machines: [a]
      """
    #expect(ClusterFolders.owner(ofMachinesIn: file(text)) == "mocha")
  }

  @Test(arguments: [("kustomize", 0), ("helm", 1)])
  func aParentFillsInAKustomization(group: String, count: Int) {
    let text = "apiVersion: \"\(group).toolkit.fluxcd.io/v1\"\nspec: {path: \"${FOLDER}\"}\n"
    #expect(FluxContent(of: [file(text)]).variables.count == count)
  }

  @Test(arguments: ["\n- db/a.yaml", "\n- \"./db/a.yaml\"", " [a.yaml, db/a.yaml]"])
  func aListOfResources(list: String) {
    #expect(file("resources:" + list).lists(filesOf: "db"))
    #expect(!file("resources:" + list).lists(filesOf: "b"))
  }

  @Test func aDeploymentButNoReferenceToOne() {
    #expect(Manifests.hasDeployment(file("{kind: \"Deployment\", containers: []}")))
    #expect(!Manifests.hasDeployment(file("target: {kind: Deployment, containers: []}")))
  }
}
