import Assessment
import Testing

@Suite struct DoubtfulDrainTests {
  private func survives(_ objects: String...) throws -> Bool? {
    let nodes = ["a", "b"].map { MadeCluster.node($0, zone: $0) }
    return try ScenarioReport([.drain(["a"])], MadeCluster.read(nodes + objects))
      .scenarios.first?.survives
  }

  @Test func aBudgetWaitsForAPodWhoseVolumeIsUnknown() throws {
    let budget = """
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: web, namespace: shop}
      spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}
      """
    let volume = "volumes: [{name: d, persistentVolumeClaim: {claimName: d}}]\n  containers:"
    let together = MadeCluster.pods("web", on: "a", "a")
    let apart = MadeCluster.pods("web", on: "a", "b")
    #expect(try survives(together, budget) == true)
    #expect(try survives(together.replacing("containers:", with: volume), budget) == nil)
    #expect(try survives(apart.replacing("containers:", with: volume), budget) == true)

    let nodes: [String] = ["a", "b"].map { MadeCluster.node($0, zone: $0) }
    let objects: [String] = [together.replacing("containers:", with: volume), budget]
    let report = try ScenarioReport([.drain(["a"])], MadeCluster.read(nodes + objects))
    #expect(report.scenarios.first?.events.last?.text.hasSuffix("on other nodes") == true)
  }

  @Test(arguments: [true, false]) func aWebhookMayLockItselfOut(_ hasOwner: Bool) throws {
    let owner = """
      ---
      apiVersion: apps/v1
      kind: ReplicaSet
      metadata: {name: web, namespace: shop}
      spec: {template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, image: c}]}}}

      """
    let webhook = """
      \(hasOwner ? owner : "")---
      apiVersion: v1
      kind: Service
      metadata: {name: web, namespace: shop}
      spec: {selector: {app: web}, ports: [{port: 443}]}
      ---
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingWebhookConfiguration
      metadata: {name: web}
      webhooks:
      - name: web.example.com
        clientConfig: {service: {name: web, namespace: shop}}
        rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
      """
    #expect(try survives(MadeCluster.pods("web", on: "a"), webhook) == nil)
    #expect(try survives(MadeCluster.pods("web", on: "a", "b"), webhook) == true)
  }
}
