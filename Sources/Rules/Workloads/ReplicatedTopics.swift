import Inventory
import Kubernetes
import Text
import YAML

extension Workloads {
  static let replicatedTopics = Rule(
    "workloads/replicated-topics",
    title: "Kafka topics stay available when one broker is down",
    problem: "Kafka topics depend on a single broker",
    severity: .medium, urgency: .irreversible,
    why: """
      A partition with one replica is offline whenever its broker restarts, and is lost if that \
      broker's disk fails. If min.insync.replicas is not lower than the replication factor, writes \
      with acks=all fail while any of the partition's brokers is down.
      """,
    fix: """
      Run at least three brokers, and use a replication factor of 3 with min.insync.replicas: 2. \
      The factor applies only to new topics: add replicas to existing ones, including \
      __consumer_offsets, with kafka-reassign-partitions.sh, and then change their KafkaTopics. \
      Only then raise min.insync.replicas, or writes to those topics will fail.
      """,
    traits: [.availability],
    examples: """
      # passes
      -- kafka.yaml --
      apiVersion: kafka.strimzi.io/v1beta2
      kind: Kafka
      metadata: {name: events, namespace: shop}
      spec: {kafka: {replicas: 3, config: {default.replication.factor: 3, min.insync.replicas: 2}}}
      # fails
      -- kafka.yaml --
      apiVersion: kafka.strimzi.io/v1beta2
      kind: Kafka
      metadata: {name: events, namespace: shop}
      spec: {kafka: {replicas: 3, config: {default.replication.factor: ↓1}}}
      # fails, mitigated: topics are created only on request, which can name a factor
      -- kafka.yaml --
      apiVersion: kafka.strimzi.io/v1beta2
      kind: Kafka
      metadata: {name: ↓events, namespace: shop}
      spec: {kafka: {replicas: 3, config: {auto.create.topics.enable: false}}}
      """,
    further: """
      # fails
      -- kafka.yaml --
      apiVersion: kafka.strimzi.io/v1beta2
      kind: Kafka
      metadata: {name: events, namespace: shop}
      spec: {kafka: {replicas: 3, config: {default.replication.factor: 3, offsets.topic.replication.factor: ↓1}}}
      # fails
      -- kafka.yaml --
      apiVersion: kafka.strimzi.io/v1beta2
      kind: Kafka
      metadata: {name: events, namespace: shop}
      spec: {kafka: {replicas: 3, config: {default.replication.factor: 3}}}
      ---
      apiVersion: kafka.strimzi.io/v1beta2
      kind: KafkaTopic
      metadata: {name: orders, namespace: shop, labels: {strimzi.io/cluster: events}}
      spec: {replicas: ↓1}
      # fails: transactions need two in-sync replicas by default
      -- kafka.yaml --
      apiVersion: kafka.strimzi.io/v1beta2
      kind: Kafka
      metadata: {name: events, namespace: shop}
      spec: {kafka: {replicas: 2, config: {transaction.state.log.replication.factor: ↓2}}}
      # fails: the default is one replica
      -- kafka.yaml --
      apiVersion: kafka.strimzi.io/v1beta2
      kind: Kafka
      metadata: {name: ↓events, namespace: shop}
      spec: {kafka: {replicas: 3, config: {}}}
      # fails: every replica has to confirm a write
      -- kafka.yaml --
      apiVersion: kafka.strimzi.io/v1beta2
      kind: Kafka
      metadata: {name: events, namespace: shop}
      spec: {kafka: {replicas: 3, config: {default.replication.factor: 3, min.insync.replicas: ↓3}}}
      # passes: the topic has a minimum of its own
      -- kafka.yaml --
      apiVersion: kafka.strimzi.io/v1beta2
      kind: Kafka
      metadata: {name: events, namespace: shop}
      spec: {kafka: {replicas: 3, config: {default.replication.factor: 3, min.insync.replicas: 2}}}
      ---
      apiVersion: kafka.strimzi.io/v1beta2
      kind: KafkaTopic
      metadata: {name: orders, namespace: shop, labels: {strimzi.io/cluster: events}}
      spec: {replicas: 2, config: {min.insync.replicas: 1}}
      # fails: one broker cannot replicate
      -- kafka.yaml --
      apiVersion: kafka.strimzi.io/v1beta2
      kind: Kafka
      metadata: {name: ↓events, namespace: shop}
      spec: {kafka: {replicas: 1, config: {}}}
      """,
    judging: kafkaObjects
  ) { subject, cluster in
    let object = subject.object
    if cluster.isForDevelopment(object) || object.annotations["strimzi.io/managed"] == "false" {
      return .notApplicable
    }
    guard let brokers = subject.brokers else { return .notAssessed(missing: .objects("Kafka")) }
    guard let count = brokers.count else { return .notAssessed(missing: .objects("KafkaNodePool")) }
    if count < 2 {
      guard count == 1, object.kind == "Kafka" else { return .notApplicable }
      return .fails(
        "has only one broker", related: [Related("the broker", at: brokers.location)],
        fix: fixForOneBroker
      )
      .mitigated(by: cluster.traffic.sideRole(ofDatabase: object)?.reason ?? cluster.limitOfOneNode)
    }
    return object.kind == "KafkaTopic"
      ? replication(ofTopic: object, brokers.config) : replication(ofBrokers: brokers.config)
  }

  private static let fixForOneBroker: Fix = """
    Add two brokers. If you use node pools, add them to a broker-only pool. Then add replicas to \
    all topics with kafka-reassign-partitions.sh, and set the replication factors to 3. Only then \
    set min.insync.replicas to 2.
    """

  private static func replication(ofTopic topic: Object, _ config: Node?) -> Verdict {
    let (factor, own) = (topic.spec["replicas"], topic.spec["config"]["min.insync.replicas"])
    let (usual, minimum) = (config["default.replication.factor"], config["min.insync.replicas"])
    // What it has in common with the brokers is judged at the Kafka.
    if own == nil, factor == nil || factor?.text == usual?.text && factor?.text != "1" {
      return .notApplicable
    }
    guard let copies = factor ?? usual else { return .notApplicable }
    return replication("replicas", copies, own ?? minimum, at: own ?? factor)
  }

  /// kafka.apache.org, "Broker Configs"; `checkKafkaReplicationConfig` in Strimzi's `KafkaSpecChecker.java`.
  private static func replication(ofBrokers config: Node?) -> Verdict {
    let (minimum, ofTransactions) = (
      config["min.insync.replicas"], config["transaction.state.log.min.isr"]
    )
    let topics: [(key: String, minimum: Node?, usual: Int)] = [
      ("offsets.topic.replication.factor", minimum, 1),
      ("transaction.state.log.replication.factor", ofTransactions, 2),
      ("default.replication.factor", minimum, 1),
    ]
    for (key, minimum, usual) in topics {
      guard let factor = config[key] else { continue }
      let verdict = replication(key, factor, minimum, orElse: usual, at: minimum ?? factor)
      if case .passes = verdict { continue }
      return verdict
    }
    if config["default.replication.factor"] != nil { return .passes }
    return .fails("does not set default.replication.factor, so new topics have one replica")
      .mitigated(
        by: config["auto.create.topics.enable"]?.text == "false"
          ? "topics are not created automatically, and may set their own replication factor" : nil)
  }

  /// `place` is where a minimum that is too high is reported.
  private static func replication(
    _ key: String, _ factor: Node, _ minimum: Node?, orElse usual: Int = 1, at place: Node?
  ) -> Verdict {
    guard let copies = Int(factor.text ?? ""),
      let least = minimum == nil ? usual : Int(minimum?.text ?? "")
    else {
      return .notAssessed(missing: .finalValues)
    }
    if copies < 1 { return .notApplicable }
    if copies == 1 {
      return .fails("sets \(key) to 1, although there are several brokers", at: factor.location)
    }
    if least < copies { return .passes }
    return .fails(
      "requires \(least) in-sync replicas and \(key) is \(copies), so writes fail while one broker is down",
      at: place?.location,
      fix: """
        Keep min.insync.replicas and transaction.state.log.min.isr below the replication factors: \
        2 of 3, or 1 of 2. With 1, one disk failure can lose an acknowledged write, so prefer \
        three replicas. To add replicas to existing topics, run kafka-reassign-partitions.sh first.
        """)
  }
}
