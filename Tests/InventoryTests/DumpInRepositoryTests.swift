import Testing

@testable import Inventory

/// A dump that is kept in a repository, with the Applications of Argo CD among its objects.
@Suite struct DumpInRepositoryTests: ReadsRepository {
  private static func list(_ object: String) -> String {
    "apiVersion: v1\nitems:\n- \(object)\nkind: List\n"
  }

  private static let nodes = list(
    "{apiVersion: v1, kind: Node, metadata: {name: a}, status: {conditions: [{lastHeartbeatTime: b}]}}"
  )
  private static let others = [
    (
      "applications.yaml",
      list(
        "{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: shop}, spec: {source: {path: shop}}}"
      )
    ),
    ("shop/a.yaml", map("a")),
    ("bank/configmaps.yaml", list("{apiVersion: v1, kind: ConfigMap, metadata: {name: b}}")),
  ]

  @Test func itsApplicationsLeaveNothingOut() {
    #expect(read(Self.others + [("nodes.yaml", Self.nodes)]).notes.undeployed.isEmpty)
  }

  @Test(arguments: [
    nodes.replacing("\n", with: "\r\n"),
    """
    {
        "apiVersion": "v1",
        "items": [{"apiVersion": "v1", "kind": "Node", "metadata": {"name": "a"},
          "status": {"conditions": [{"lastHeartbeatTime": "b"}]}}],
        "kind": "List"
    }
    """,
  ])
  func itMayBeJSONOrHaveCarriageReturns(_ nodes: String) {
    #expect(read(Self.others + [("nodes.yaml", nodes)]).notes.undeployed.isEmpty)
  }

  @Test func withoutNodesTheyTellWhatIsDeployed() {
    #expect(read(Self.others).notes.undeployed == ["bank/configmaps.yaml"])
  }
}
