import Inventory
import Rules
import Testing
import Text

/// Where the usual fix of a rule would break something, the finding has another one.
@Suite struct HarmlessFixTests {
  private func fix(_ id: String, _ text: String) throws -> String {
    try #require(Judged.failures(id, text).first).fix?.text ?? ""
  }

  @Test(arguments: [("clusterroles", true), ("configmaps", false)])
  func anOperatorKeepsWhatItPassesOn(_ resource: String, _ isKept: Bool) throws {
    let text = """
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: {name: operator}
      rules:
      - {apiGroups: [""], resources: [nodes/proxy], verbs: [get]}
      - {apiGroups: ["", rbac.authorization.k8s.io], resources: [\(resource)], verbs: [create]}
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: operator}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: operator}
      subjects: [{kind: ServiceAccount, name: operator, namespace: shop}]
      """
    #expect(try fix("rbac/no-node-proxy", text).holds("may grant nodes/proxy") == isKept)
  }

  @Test(arguments: [("longhorn", true), ("podinfo", false)])
  func theChartOfAnAgentDoesNotMeetBaseline(_ chart: String, _ isAgent: Bool) throws {
    let text = """
      apiVersion: v1
      kind: Namespace
      metadata: {name: shop}
      ---
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: a, namespace: shop}
      spec: {chart: {spec: {chart: \(chart)}}}
      ---
      {apiVersion: v1, kind: Pod, metadata: {name: a, namespace: shop}, spec: {containers: [{name: a, image: a}]}}
      """
    #expect(
      try fix("pods/namespace-level", text).hasPrefix(
        "Change the release a to meet baseline. If that") == isAgent)
  }

  @Test(arguments: [
    ("ephemeral", "persistent-claim", "KafkaNodePool named kafka"),
    ("persistent-claim", "ephemeral", "MirrorMaker 2"),
  ]) func kafkaKeepsItsBrokers(_ brokers: String, _ zookeeper: String, _ step: String) throws {
    let text = """
      apiVersion: kafka.strimzi.io/v1beta2
      kind: Kafka
      metadata: {name: events, namespace: shop}
      spec: {kafka: {storage: {type: \(brokers)}}, zookeeper: {storage: {type: \(zookeeper)}}}
      """
    #expect(try fix("storage/durable-brokers", text).contains(step))
  }

  @Test func aPathWithoutATypeBecomesAPrefix() throws {
    let text = """
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: web, namespace: shop}
      spec: {rules: [{http: {paths: [{backend: {service: {name: web, port: {number: 80}}}}]}}]}
      """
    #expect(try fix("input/required-fields", text).hasPrefix("Add pathType: Prefix, and path: /"))
  }

  private func overlay(_ changes: String, beside object: String) -> String {
    """
    -- prod/kustomization.yaml --
    resources: [../base]
    \(changes)
    -- base/kustomization.yaml --
    resources: [web.yaml]
    -- base/web.yaml --
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      replicas: 1
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec:
          containers: [{name: web, image: "web:1", volumeMounts: [{name: pages, mountPath: /pages, readOnly: true}]}]
          volumes: [{name: pages, hostPath: {path: /srv/pages}}]
    ---
    {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
    ---
    \(object)
    """
  }

  @Test(arguments: ["", "replicas: [{name: web, count: 3}]"])
  func theReplicasOfABaseMustNotComeBack(_ changes: String) throws {
    let scaler = """
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: web}
      spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, maxReplicas: 6}
      """
    let text = try fix("workloads/replicas-left-to-autoscaler", overlay(changes, beside: scaler))
    #expect(text.holds("op: remove") == !changes.isEmpty)
  }

  @Test func theSuffixOfAnOverlayStaysOutOfTheBase() throws {
    let route = """
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: web}
      spec: {rules: [{backendRefs: [{name: web, port: 80}]}]}
      """
    #expect(
      try fix("objects/resolved-references", overlay("nameSuffix: -prod", beside: route)).holds(
        "not in the base"))
  }

  @Test func anotherNodeMayLackTheFiles() throws {
    #expect(
      try fix("workloads/replicas", overlay("", beside: "")).holds("every node has its files"))
  }
}
