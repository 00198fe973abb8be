import Assessment
import Testing

@Suite struct MajorityTests {
  @Test(arguments: [
    ("mariadb-galera", "args: []", true), ("mongo", "args: [--replSet, shop]", true),
    ("kafka", "env: [{name: KAFKA_PROCESS_ROLES, value: controller}]", true),
    ("kafka", "env: [{name: KAFKA_PROCESS_ROLES, value: broker}]", false),
  ])
  func aMinorityMayNotWork(image: String, field: String, votes: Bool) throws {
    let nodes = ["a", "b"].map { MadeCluster.node($0, zone: $0) }
    let pods = MadeCluster.pods(image, by: "StatefulSet", on: "a", "a", "b")
      .replacing("name: c,", with: "name: c, \(field),")
    let report = try ScenarioReport(
      [.lose(kind: "node", names: ["a"]), .lose(kind: "node", names: ["b"])],
      MadeCluster.read(nodes + [pods]))
    let expected: [Bool?] = [votes ? nil : true, true]
    #expect(report.scenarios.map(\.survives) == expected)
  }
}
