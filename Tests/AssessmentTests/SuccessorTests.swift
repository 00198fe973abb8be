import Assessment
import Testing

/// Room on another node is not all that a new pod needs.
@Suite struct SuccessorTests {
  private let volume = "volumes: [{name: d, persistentVolumeClaim: {claimName: d}}]"

  private func object(_ kind: String, _ body: String, version: String = "v1") -> String {
    "---\napiVersion: \(version)\nkind: \(kind)\nmetadata: {name: d, namespace: shop}\n\(body)\n"
  }

  private func survives(
    _ field: String = "", by owner: String = "ReplicaSet", with others: String = ""
  ) throws -> Bool? {
    let nodes = ["a", "b"].map { MadeCluster.node($0, zone: $0) }
    let pod = MadeCluster.pods("d", by: owner, on: "a")
      .replacing("  containers:", with: "  \(field)\n  containers:")
    let cluster = try MadeCluster.read(nodes + [pod, others])
    return try ScenarioReport([.lose(kind: "node", names: ["a"])], cluster).scenarios.first?
      .survives
  }

  @Test func dataMustBeKnownToMove() throws {
    let claim = object("PersistentVolumeClaim", "spec: {volumeName: d}")
    let both = claim + object("PersistentVolume", "spec: {nfs: {server: nfs, path: /}}")
    #expect(try survives(volume) == nil)
    #expect(try survives(volume, with: claim) == nil)
    #expect(try survives(volume, with: both) == true)
    #expect(try survives(volume, by: "Cluster", with: both) == nil)
  }

  @Test func devicesAndQuotasLeaveADoubt() throws {
    let quota = object("ResourceQuota", "status: {hard: {limits.cpu: 1}}")
    #expect(try survives(with: quota) == nil)
    #expect(try survives("resourceClaims: [{name: g, resourceClaimName: g}]") == nil)
  }

  @Test func someWaitForTheirNode() throws {
    let pinned = object(
      "ReplicaSet", "spec: {template: {spec: {nodeName: a, containers: [{name: c, image: c}]}}}",
      version: "apps/v1")
    #expect(try survives(with: pinned) == false)
    #expect(try survives(by: "StrimziPodSet") == false)
  }

  @Test func aNegativePriorityGetsTheRoomThatIsLeft() throws {
    #expect(try survives("priority: -1") == true)
    let rivals = MadeCluster.pods("e", on: "a", "b", "b", "b")
    let equals = rivals.replacing("  containers:", with: "  priority: -1\n  containers:")
    #expect(try survives("priority: -1", with: rivals) == nil)
    #expect(try survives("priority: -1", with: equals) == nil)
    #expect(try survives("priority: -1", with: rivals.replacing("True", with: "False")) == nil)
  }

  @Test func someVolumesStayBehind() throws {
    let claim = object("PersistentVolumeClaim", "spec: {volumeName: d}")
    let both = claim + object("PersistentVolume", "spec: {hostPath: {path: /data}}")
    #expect(try survives(volume, with: both) == nil)
    #expect(try survives("volumes: [{name: d, awsElasticBlockStore: {volumeID: d}}]") == false)
    #expect(try survives("volumes: [{name: d, gcePersistentDisk: {readOnly: true}}]") == true)
    #expect(try survives("volumes: [{name: d, csi: {driver: secrets}}]") == true)
  }
}
