import Inventory
import Kubernetes
import Text
import YAML

extension Workloads {
  static let enoughBrokers = Rule(
    "workloads/enough-brokers",
    title: "Kafka has enough brokers for its replication factor",
    problem: "Replication factor exceeds the number of brokers",
    severity: .high, urgency: .broken,
    why: """
      Each replica of a partition needs its own broker. If the replication factor exceeds the \
      broker count, Strimzi rejects the Kafka resource or cannot create the topic.
      """,
    fix: """
      Add brokers until there are as many as the replication factor. If you use node pools, add \
      the brokers to a broker-only pool. A lower factor works too, but tolerates fewer failures.
      """,
    examples: """
      -- brokers.yaml --
      apiVersion: kafka.strimzi.io/v1beta2
      kind: KafkaNodePool
      metadata: {name: brokers, namespace: shop, labels: {strimzi.io/cluster: events}}
      spec: {replicas: 2, roles: [broker]}
      # passes
      -- kafka.yaml --
      apiVersion: kafka.strimzi.io/v1beta2
      kind: Kafka
      metadata: {name: events, namespace: shop}
      spec: {kafka: {listeners: [], config: {default.replication.factor: 2}}}
      ---
      apiVersion: kafka.strimzi.io/v1beta2
      kind: KafkaTopic
      metadata: {name: orders, namespace: shop, labels: {strimzi.io/cluster: events}}
      spec: {replicas: 2}
      # fails
      -- kafka.yaml --
      apiVersion: kafka.strimzi.io/v1beta2
      kind: Kafka
      metadata: {name: events, namespace: shop}
      spec: {kafka: {listeners: [], config: {default.replication.factor: ↓3}}}
      """,
    further: """
      # fails
      -- kafka.yaml --
      apiVersion: kafka.strimzi.io/v1beta2
      kind: Kafka
      metadata: {name: events, namespace: shop}
      spec: {kafka: {listeners: [], config: {default.replication.factor: 2}}}
      ---
      apiVersion: kafka.strimzi.io/v1beta2
      kind: KafkaTopic
      metadata: {name: orders, namespace: shop, labels: {strimzi.io/cluster: events}}
      spec: {replicas: ↓3}
      """,
    judging: kafkaObjects
  ) { subject, _ in
    let object = subject.object
    guard let known = subject.brokers else { return .notAssessed(missing: .objects("Kafka")) }
    guard let brokers = known.count else { return .notAssessed(missing: .objects("KafkaNodePool")) }
    // `validateIntConfigProperty` in Strimzi's `KafkaCluster.java`.
    let keys = [
      "default.replication.factor", "offsets.topic.replication.factor",
      "transaction.state.log.replication.factor", "transaction.state.log.min.isr",
    ]
    let factors: [(String, Node?)] =
      object.kind == "Kafka"
      ? keys.map { ($0, object.spec["kafka"]["config"][$0]) }
      : [("replicas", object.spec["replicas"])]
    var faults = Faults()
    for (key, node) in factors {
      guard let factor = node?.text.flatMap({ Int($0) }), factor > brokers else { continue }
      faults.add(
        Verdict.fails(
          "sets \(key) to \(factor), but there \(brokers == 1 ? "is" : "are") only \(counted(brokers, "broker"))",
          at: node?.location, related: [Related("the brokers", at: known.location)]), as: key)
    }
    return faults.verdict ?? .passes
  }
}
