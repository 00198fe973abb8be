import Assessment
import Inventory
import Testing

@Suite struct PinnedDrainTests {
  @Test func aPinnedPodNeedsNoRoomElsewhere() throws {
    var objects: [String] = ["a", "b"].map { MadeCluster.node($0, zone: $0) }
    objects.append(MadeCluster.pods("web", on: "a", "a"))
    objects.append(MadeCluster.pods("filler", on: "b", "b", "b", "b"))
    objects.append(
      """
      ---
      apiVersion: apps/v1
      kind: ReplicaSet
      metadata: {name: web, namespace: shop}
      spec: {replicas: 2, template: {spec: {nodeName: a, containers: [{name: c, image: c}]}}}
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: web, namespace: shop}
      spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}
      """)
    let report = try ScenarioReport([.drain(["a"])], MadeCluster.read(objects))
    let texts: [String] = report.scenarios.flatMap(\.events).map(\.text)
    #expect(
      texts == ["web does not move: its new pods go to the same node", "the drain completes"])
  }

  private func obstacles(of kind: String, _ version: String, with others: String = "") throws
    -> [String]
  {
    var objects: [String] = ["a", "b"].map { MadeCluster.node($0, zone: $0) }
    objects += [MadeCluster.pods("app", by: kind, on: "a"), others]
    objects.append(
      """
      ---
      apiVersion: \(version)
      kind: \(kind)
      metadata: {name: app, namespace: shop}
      spec: {template: {spec: {nodeName: a, containers: [{name: c, image: c}]}}}
      """)
    let cluster = try MadeCluster.read(objects)
    return cluster.placement.drains.flatMap(\.obstacles).map(\.message)
  }

  @Test func aPinnedServiceStopsWithItsNode() throws {
    let message = "shop/Pod/app-0 may run on no other node (by the nodeName of its template)"
    #expect(try obstacles(of: "ReplicaSet", "apps/v1") == [message])
    #expect(try obstacles(of: "Job", "batch/v1").isEmpty)
    #expect(try obstacles(of: "DaemonSet", "apps/v1").isEmpty)
  }

  @Test func aPinnedPodIsNotWhyADrainIsStuck() throws {
    let budget = """
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: web, namespace: shop}
      spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}

      """
    let found = try obstacles(
      of: "ReplicaSet", "apps/v1", with: MadeCluster.pods("web", on: "a") + budget)
    #expect(found == ["the disruption budget web blocks the eviction of shop/Pod/web-0"])
  }

  @Test func aPodMayMoveToTheNodeThatItsTemplateNames() throws {
    var objects: [String] = ["a", "b"].map { MadeCluster.node($0, zone: $0) }
    objects.append(MadeCluster.pods("web", on: "a", "a", "b"))
    objects.append(
      """
      ---
      apiVersion: apps/v1
      kind: ReplicaSet
      metadata: {name: web, namespace: shop}
      spec: {replicas: 3, template: {spec: {nodeName: b, containers: [{name: c, image: c}]}}}
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: web, namespace: shop}
      spec: {minAvailable: 2, selector: {matchLabels: {app: web}}}
      """)
    for node in ["a", "b"] {
      let report = try ScenarioReport([.drain([node])], MadeCluster.read(objects))
      let text: String = report.scenarios.flatMap(\.events).map(\.text).joined(separator: "\n")
      #expect(text.contains("names another node") == (node == "a"))
      #expect(text.contains("does not move") == (node == "b"))
    }
  }
}
