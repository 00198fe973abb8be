import Assessment
import Testing

@Suite struct SearchQuorumTests {
  private func survives(_ variable: String, thirdOn node: String = "a") throws -> Bool? {
    let nodes: [String] = ["a", "b"].map { MadeCluster.node($0, zone: $0) }
    let pods: String = MadeCluster.pods("search", by: "StatefulSet", on: "a", "b", node)
      .replacing("resources:", with: "env: [{\(variable)}], resources:")
    return try ScenarioReport([.lose(kind: "node", names: ["a"])], MadeCluster.read(nodes + [pods]))
      .scenarios.first?.survives
  }

  @Test func onlyMastersNeedAMajority() throws {
    #expect(try survives("name: node.roles, value: master") == nil)
    #expect(try survives("name: cluster.initial_master_nodes, value: search-0") == nil)
    #expect(try survives("name: node.roles, value: master", thirdOn: "b") == true)
    #expect(try survives("name: node.roles, value: data") == true)
  }
}
