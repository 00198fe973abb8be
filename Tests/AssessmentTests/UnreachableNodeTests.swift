import Assessment
import Testing

/// Nodes that are down before anything else fails.
@Suite struct UnreachableNodeTests {
  private func node(_ name: String, isDark: Bool, isControlPlane: Bool = false) -> String {
    let taint = isDark ? "{key: node.kubernetes.io/unreachable, effect: NoSchedule}, " : ""
    return MadeCluster.node(name, zone: "z", isControlPlane: isControlPlane)
      .replacing("taints: [", with: "taints: [\(taint)")
  }

  @Test(arguments: [false, true]) func theyDoNotVote(isDark: Bool) throws {
    let nodes = ["a", "b", "c"].map { node($0, isDark: isDark && $0 == "c", isControlPlane: true) }
    let cluster = try MadeCluster.read(nodes)
    let lost = try ScenarioReport([.lose(kind: "node", names: ["a"])], cluster)
    #expect(lost.survives != isDark)
    let all = try ScenarioReport([], cluster)
    #expect(all.outlook?.columns.first?.now == (isDark ? "2/3" : "3/3"))
  }

  @Test(arguments: [false, true]) func theyHelpToStopEvictions(isDark: Bool) throws {
    let nodes = ["a", "b", "c", "d", "e"].map { node($0, isDark: isDark && $0 > "c") }
    let cluster = try MadeCluster.read(nodes + [MadeCluster.pods("web", on: "a")])
    let lost = try ScenarioReport([.lose(kind: "node", names: ["a"])], cluster)
    #expect(lost.survives != isDark)
  }

  @Test(arguments: ["True", "False"]) func aCrashedMemberDoesNotVote(ready: String) throws {
    let nodes = ["a", "b", "c"].map { node($0, isDark: false, isControlPlane: true) }
    let pod = MadeCluster.pods("store", by: "Node", on: "c")
      .replacing("store-0", with: "etcd-c").replacing("shop", with: "kube-system")
      .replacing("True", with: ready)
    let cluster = try MadeCluster.read(nodes + [pod])
    let lost = try ScenarioReport([.lose(kind: "node", names: ["a"])], cluster)
    #expect(lost.survives == (ready == "True"))
  }
}
