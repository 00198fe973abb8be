import Assessment
import Testing

/// The answers to one's own questions.
@Suite struct ScenarioTests {
  private func report(_ questions: [Scenario.Question], _ manifests: String...) throws
    -> ScenarioReport
  {
    try ScenarioReport(questions, try MadeCluster.read(manifests))
  }

  private let nodes = ["a", "b", "c"].map { MadeCluster.node($0, zone: $0) }.joined()

  /// 1.35: a node is missed after 50 s, and its pods stay for 300 s more.
  @Test func theSingleReplicaIsAwayForSixMinutes() throws {
    let mail = MadeCluster.pods("mail", on: "a")
    let found = try report([.lose(kind: "zone", names: ["a"])], nodes, mail)
    let events = try #require(found.scenarios.first?.events)
    #expect(events.map(\.seconds) == [0...0, 40...55, 340...355])
    #expect(events[0].text == "mail answers nobody")
    #expect(found.survives)
  }

  @Test func severalNodesFailAtOnce() throws {
    let web = MadeCluster.pods("web", on: "a", "b")
    let both = try report([.lose(kind: "node", names: ["a", "b"])], nodes, web)
    #expect(both.scenarios.first?.title == "node a and b fail")
    #expect(both.survives)
    let queue = MadeCluster.pods("queue", by: "StatefulSet", on: "a", "b")
    #expect(try report([.lose(kind: "node", names: ["a"])], nodes, queue).survives)
    let lost = try report([.lose(kind: "node", names: ["a", "b"])], nodes, queue)
    #expect(lost.scenarios.first?.down == ["queue"])
    #expect(
      lost.scenarios.first?.events.contains { $0.fix?.hasSuffix("delete node a b") == true } == true
    )
    #expect(!lost.survives)
  }

  @Test func anyLabelIsADomain() throws {
    let label = Scenario.Question.lose(kind: "kubernetes.io/hostname", names: ["b"])
    #expect(try report([label], nodes, MadeCluster.pods("web", on: "b")).survives)
  }

  @Test func unknownNamesAreNotSafe() throws {
    #expect(throws: UnknownDomain.self) {
      try report([.lose(kind: "zone", names: ["z"])], nodes, MadeCluster.pods("web", on: "b"))
    }
    #expect(throws: UnknownDomain.self) {
      try report([.drain(["z"])], nodes, MadeCluster.pods("web", on: "b"))
    }
    // Without pods and control plane nothing is known.
    #expect(try !report([.drain(["z"])], nodes).survives)
  }

  @Test func anUpgradeDrainsOneNodeAfterTheOther() throws {
    let found = try report([.drain([])], nodes, MadeCluster.pods("web", on: "b"))
    #expect(found.scenarios.map(\.conclusion) == ["Every drain completes."])
    #expect(found.survives)
    let budget = """
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: web, namespace: shop}
      spec: {selector: {matchLabels: {app: web}}, minAvailable: 1}

      """
    let stuck = try report([.drain([])], nodes, MadeCluster.pods("web", on: "b"), budget)
    #expect(stuck.scenarios.map(\.conclusion) == ["The upgrade stops at node b."])
    #expect(
      stuck.scenarios.first?.events.map(\.text) == [
        "b: web stays: its budget web lets no pod go"
      ])
    #expect(!stuck.survives)
  }

  @Test func aBudgetThatIsUsedUpNeedsNoChange() throws {
    let objects = """
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: web, namespace: shop}
      spec: {selector: {matchLabels: {app: web}}, maxUnavailable: 1}
      ---
      apiVersion: apps/v1
      kind: ReplicaSet
      metadata: {name: web, namespace: shop}
      spec: {replicas: 2, template: {spec: {containers: [{name: c}]}}}

      """
    let found = try report([.drain(["b"])], nodes, MadeCluster.pods("web", on: "b"), objects)
    #expect(found.scenarios.first?.events.first?.fix == "first repair its pods that are not ready")
  }

  /// The pod of `mail` on node a, with more fields.
  private func mail(_ fields: String) -> String {
    """
    ---
    apiVersion: v1
    kind: Pod
    metadata:
      name: mail
      namespace: shop
      labels: {app: mail}
      ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: mail}]
    spec: {nodeName: a, containers: [{name: c, resources: {requests: {cpu: 1}}}], \(fields)}
    status: {phase: Running, conditions: [{type: Ready, status: "True"}]}

    """
  }

  @Test func aVolumeThatIsNotAttachedHoldsNoPod() throws {
    let storage = """
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: mail, namespace: shop}
      spec: {accessModes: [ReadWriteOnce], volumeName: mail}
      ---
      apiVersion: v1
      kind: PersistentVolume
      metadata: {name: mail}
      spec: {csi: {driver: nfs.csi.k8s.io, volumeHandle: mail}}
      ---
      apiVersion: storage.k8s.io/v1
      kind: CSIDriver
      metadata: {name: nfs.csi.k8s.io}
      spec: {attachRequired: false}

      """
    let pod = mail("volumes: [{name: v, persistentVolumeClaim: {claimName: mail}}]")
    #expect(try report([.lose(kind: "node", names: ["a"])], nodes, pod, storage).survives)
  }

  @Test func aHigherPriorityMayMakeRoom() throws {
    let full = MadeCluster.pods("web", on: "b", "b", "b", "b", "c", "c", "c", "c")
    let found = try report([.lose(kind: "node", names: ["a"])], nodes, full, mail("priority: 9"))
    #expect(found.scenarios.map(\.survives) == [nil])
  }

  @Test func anAutoscalerMayAddTheNodeThatPodsNeed() throws {
    let others = """
      ---
      apiVersion: karpenter.sh/v1
      kind: NodePool
      metadata: {name: all}
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: all, namespace: shop}
      spec: {selector: {}, maxUnavailable: 1}

      """
    let pinned = mail("nodeSelector: {topology.kubernetes.io/zone: a}")
    let lost = try report([.lose(kind: "node", names: ["a"])], nodes, pinned, others)
    #expect(lost.scenarios.map(\.survives) == [nil])
    let full = MadeCluster.pods("web", on: "a", "a", "b", "b", "b", "b", "c", "c", "c", "c")
    #expect(try report([.drain(["a"])], nodes, full, others).scenarios.map(\.survives) == [nil])
  }

  /// How long each part is away, for pictures.
  @Test func theTimelineHasABarForEachWorkload() throws {
    let found = try report(
      [.lose(kind: "node", names: ["b"])], nodes, MadeCluster.pods("mail", on: "b"),
      MadeCluster.pods("queue", by: "StatefulSet", on: "b"), MadeCluster.pods("web", on: "a", "b"))
    let bars = found.scenarios.first?.tracks.map { track in
      let spans = track.spans.map { "\($0.state) \($0.from)-\($0.to.map(String.init) ?? "")" }
      return "\(track.name): \(spans.joined(separator: ", "))"
    }
    #expect(
      bars == ["queue: down 0-", "mail: down 0-355", "web: partly 0-55, fewer 55-355"])
  }

  /// What is not in the inputs is not promised.
  @Test func withoutPodsOnlyTheControlPlaneIsJudged() throws {
    let plane = ["k", "l", "m"].map { MadeCluster.node($0, zone: $0, isControlPlane: true) }
    let all = plane.joined() + nodes
    let member = try report([.lose(kind: "node", names: ["k"])], all)
    #expect(member.scenarios.first?.conclusion == "The API survives.")
    #expect(member.survives)
    #expect(try !report([.lose(kind: "node", names: ["k", "l"])], all).survives)
    #expect(try report([.lose(kind: "node", names: ["a"])], all).scenarios.first?.survives == nil)
    #expect(try report([.drain(["a"])], all).scenarios.first?.survives == nil)
  }

  @Test func aPolicyThatIsSetIsNotAdvised() throws {
    let web = MadeCluster.pods("web", on: "a", "b", "c").replacing(
      "  containers:",
      with: """
          topologySpreadConstraints:
          - {topologyKey: kubernetes.io/hostname, maxSkew: 1, minDomains: 3, nodeTaintsPolicy: Honor,
             whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: web}}}
          containers:
        """)
    let found = try report([.lose(kind: "node", names: ["a"])], nodes, web)
    let events = try #require(found.scenarios.first?.events)
    #expect(events.contains { $0.fix?.hasPrefix("lower minDomains") == true })
  }

  @Test func kubeVirtMayMigrateItsMachine() throws {
    let budget = """
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: kubevirt-disruption-budget-a, namespace: shop}
      spec: {selector: {matchLabels: {app: vm}}, minAvailable: 1}

      """
    let found = try report([.drain(["a"])], nodes, MadeCluster.pods("vm", on: "a"), budget)
    #expect(found.scenarios.map(\.survives) == [nil])
    let full = MadeCluster.pods("web", on: "a", "a", "b", "b", "b", "b", "c", "c", "c", "c")
    let ofWeb = budget.replacing("kubevirt-disruption-budget-a", with: "web")
      .replacing("{app: vm}}, minAvailable", with: "{app: web}}, maxUnavailable")
    let stuck = try report(
      [.drain(["a"])], nodes, MadeCluster.pods("vm", on: "a"), budget, full, ofWeb)
    #expect(stuck.scenarios.map(\.survives) == [false])
  }

  @Test func aCordonIsNamed() throws {
    let closed = nodes.replacing("taints: []", with: "unschedulable: true")
    let found = try report(
      [.lose(kind: "node", names: ["a"])], closed, MadeCluster.pods("web", on: "a"))
    #expect(found.scenarios.first?.events.last?.text.contains("cordoned") == true)
  }
}
