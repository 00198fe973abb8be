import Assessment
import Inventory
import Testing
import Text

/// What survives, as the first screen and the table say it.
@Suite struct OutlookTests {
  private let workers = ["a", "b", "c"]

  @Test func theSingleReplicaComesBackAndTheStatefulOneDoesNot() throws {
    let nodes = workers.map { MadeCluster.node($0, zone: $0) }.joined()
    let mail = try MadeCluster.outlook(nodes, MadeCluster.pods("mail", on: "a"))
    #expect(
      mail?.summary == "You may lose any node or any zone, but mail is then down for up to 6 min.")
    #expect(mail?.lines == ["zone a: DOWN 6 min"])
    let queue = try MadeCluster.outlook(
      nodes, MadeCluster.pods("queue", by: "StatefulSet", on: "a"))
    #expect(queue?.summary == "You may lose node b or c, and zone b or c, not node a or zone a.")
    #expect(queue?.lines == ["zone a: DOWN never: queue"])
  }

  /// Two of three members in one zone: the third gains nothing.
  @Test func theZoneWithTwoMembersStopsTheAPI() throws {
    let plane = zip(["k", "l", "m"], ["a", "a", "b"]).map {
      MadeCluster.node($0, zone: $1, isControlPlane: true)
    }
    let found = try MadeCluster.outlook(
      plane.joined(), MadeCluster.node("w", zone: "b"), MadeCluster.node("v", zone: "c"))
    #expect(
      found?.summary
        == "If each control-plane node has an API server and an etcd member: "
        + "The API survives the loss of any control-plane node, and zone b, not zone a.")
    #expect(
      found?.lines == [
        "zone a: DOWN never: 1 of 3 etcd members is no quorum", "node k l m: 2/3 ", "zone b: 2/3 ",
      ])
    #expect(found?.assumptions.count == 2)
  }

  @Test func aBudgetThatNeverYieldsStopsTheDrain() throws {
    let budget = """
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: mail, namespace: shop}
      spec: {selector: {matchLabels: {app: mail}}}

      """
    let found = try MadeCluster.outlook(
      workers.map { MadeCluster.node($0, zone: $0) }.joined(), MadeCluster.pods("mail", on: "a"),
      budget)
    #expect(
      found?.lines.last
        == "drain a: STUCK budget mail lets no pod go: every upgrade stops here")
  }

  /// Static pods and those of a DaemonSet are missed only with their node.
  @Test func podsOfANodeAreNoWorkloadThatItsLossStops() throws {
    let plane = ["k", "l", "m"].map {
      MadeCluster.node($0, zone: $0, isControlPlane: true)
        + MadeCluster.pods("kube-apiserver-\($0)", by: "Node", on: $0)
        + MadeCluster.pods("etcd-\($0)", by: "Node", on: $0)
    }
    let devices = MadeCluster.pods("gpu", by: "DaemonSet", on: "a")
    let found = try MadeCluster.outlook(
      plane.joined(), workers.map { MadeCluster.node($0, zone: $0) }.joined(), devices,
      MadeCluster.pods("web", on: "a", "b"))
    #expect(found?.summary.hasSuffix("You may lose any node or any zone.") == true)
  }

  /// A webhook that admits its own pods keeps out all others once it is gone.
  @Test func aWebhookThatIsDownKeepsNewPodsAway() throws {
    func policies(_ selector: String) -> String {
      """
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: policy, namespace: shop}
      spec:
        replicas: 1
        selector: {matchLabels: {app: policy}}
        template:
          metadata: {labels: {app: policy}}
          spec: {containers: [{name: c, image: "example.com/policy:1"}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: policy, namespace: shop}
      spec: {selector: {app: policy}, ports: [{port: 443}]}
      ---
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingWebhookConfiguration
      metadata: {name: policy}
      webhooks:
      - name: pods.example.com
        clientConfig: {service: {name: policy, namespace: shop}}
        rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
        failurePolicy: Fail
        \(selector)

      """
    }
    let cluster = [
      workers.map { MadeCluster.node($0, zone: $0) }.joined(),
      MadeCluster.pods("mail", on: "a"),
      MadeCluster.pods("policy", by: "ReplicaSet", on: "a").replacing(
        "kind: ReplicaSet, name: policy", with: "kind: ReplicaSet, name: policy-1"
      ).replacing("labels: {app: policy}", with: "labels: {app: policy, pod-template-hash: '1'}"),
    ]
    let all = try MadeCluster.outlook(cluster.joined(), policies(""))
    #expect(all?.lines == ["zone a: DOWN DOWN never: policy mail"])
    let others = try MadeCluster.outlook(
      cluster.joined(),
      policies("namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: other}}"))
    #expect(others?.lines == ["zone a: DOWN DOWN 6 min"])
  }

  /// Three API servers help nobody who knows the address of one.
  @Test func theOneAddressThatNodesKnowStopsTheAPI() throws {
    let plane = ["k", "l", "m"].enumerated().map { number, name in
      MadeCluster.node(name, zone: name, isControlPlane: true).replacing(
        "status:", with: "status:\n  addresses: [{type: InternalIP, address: 10.0.0.\(number)}]")
    }
    let join = """
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: cluster-info, namespace: kube-public}
      data:
        kubeconfig: |
          apiVersion: v1
          kind: Config
          clusters:
          - name: ""
            cluster:
              server: https://10.0.0.1:6443

      """
    let found = try MadeCluster.outlook(
      plane.joined(), join, MadeCluster.node("a", zone: "k"), MadeCluster.pods("web", on: "a"))
    #expect(
      found?.lines.first { $0.hasPrefix("zone l") }
        == "zone l: DOWN DOWN never: the nodes reach it only through l")
    #expect(found?.ladder?.step == 8)
  }

  @Test func withoutNodesNothingIsSaid() throws {
    #expect(try MadeCluster.outlook(MadeCluster.pods("mail", on: "a")) == nil)
  }
}
