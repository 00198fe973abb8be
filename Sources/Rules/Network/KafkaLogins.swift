import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let kafkaLogins = Rule(
    "network/kafka-logins",
    title: "External Kafka listeners require authentication",
    problem: "Kafka is exposed without authentication",
    severity: .high, urgency: .unguarded,
    why: """
      A listener without authentication accepts every client. Unless authorization is enabled, \
      anyone who can connect can read, write and delete all topics.
      """,
    fix: """
      Add another listener with tls: true and authentication, and create a KafkaUser for each \
      client. Move the clients to it, or to an internal listener if they are all pods. Then remove \
      the open listener. Each change restarts the brokers one at a time.
      """,
    examples: """
      # fails
      -- kafka.yaml --
      apiVersion: kafka.strimzi.io/v1beta2
      kind: Kafka
      metadata: {name: events}
      spec: {kafka: {listeners: [{name: out, port: 9094, type: ↓route, tls: true}]}}
      # passes
      -- kafka.yaml --
      apiVersion: kafka.strimzi.io/v1beta2
      kind: Kafka
      metadata: {name: events}
      spec: {kafka: {listeners: [{name: out, port: 9094, type: route, tls: true, authentication: {type: tls}}]}}
      # fails, mitigated: the nodes may have no public address
      -- kafka.yaml --
      apiVersion: kafka.strimzi.io/v1beta2
      kind: Kafka
      metadata: {name: events}
      spec: {kafka: {listeners: [{name: out, port: 9094, type: ↓nodeport, tls: false}]}}
      """,
    further: """
      # not assessed: ACLs decide what the user ANONYMOUS may do
      -- kafka.yaml --
      apiVersion: kafka.strimzi.io/v1beta2
      kind: Kafka
      metadata: {name: events}
      spec: {kafka: {authorization: {type: simple}, listeners: [{name: out, port: 9094, type: route, tls: true}]}}
      # not applicable
      -- kafka.yaml --
      apiVersion: kafka.strimzi.io/v1beta2
      kind: Kafka
      metadata: {name: events}
      spec: {kafka: {listeners: [{name: plain, port: 9092, type: internal, tls: false}]}}
      # fails: the range has all addresses
      -- kafka.yaml --
      apiVersion: kafka.strimzi.io/v1beta2
      kind: Kafka
      metadata: {name: events}
      spec: {kafka: {listeners: [{name: out, port: 9094, type: ↓loadbalancer, tls: true, configuration: {loadBalancerSourceRanges: [0.0.0.0/0]}}]}}
      """,
    judging: kafkas
  ) { kafka, _ in
    // strimzi.io, "GenericKafkaListener schema reference"
    let external = kafka.spec["kafka"]["listeners"].items.filter {
      ["route", "ingress", "loadbalancer", "nodeport"].contains($0["type"]?.text)
    }
    if external.isEmpty { return .notApplicable }
    var faults = Faults()
    for listener in external where listener["authentication"].given == nil {
      let name: String = listener["name"]?.text ?? ""
      let found = Verdict.fails(
        "accepts unauthenticated external clients on listener \(name)",
        at: listener["type"]?.location)
      faults.add(
        found.mitigated(by: limit(ofListener: listener, of: kafka)), as: "listener \(name)")
    }
    guard let failure = faults.verdict else {
      return external.contains { $0["authentication"]["type"]?.text == "custom" }
        ? .notAssessed(missing: .other("a manual review of the Kafka login")) : .passes
    }
    if kafka.spec["kafka"]["authorization"].given != nil {
      return .notAssessed(missing: .other("the Kafka ACLs"))
    }
    return failure
  }

  private static func kafkas(_ cluster: Cluster) -> [Object] {
    cluster.objects("Kafka", group: "kafka.strimzi.io")
  }

  /// Why the listener may not be open to the internet.
  private static func limit(ofListener listener: Node, of kafka: Object) -> String? {
    if listener["type"]?.text == "nodeport" { return "clients must be able to reach a node" }
    let settings = listener["configuration"]
    let template = kafka.spec["kafka"]["template"]["externalBootstrapService"]["metadata"]
    let ranges = settings["loadBalancerSourceRanges"].items.compactMap { $0.text?[...] }
    let isLimited =
      listener["networkPolicyPeers"].given != nil
      || areNarrow(ranges)
      || [settings["bootstrap"], template].contains { arePrivate($0["annotations"]) }
      || [settings["class"], settings["bootstrap"]["loadBalancerIP"]].contains {
        soundsPrivate($0?.text ?? "")
      }
    return isLimited ? "its settings limit who can connect" : nil
  }
}
