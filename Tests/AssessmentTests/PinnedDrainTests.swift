import Assessment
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
}
