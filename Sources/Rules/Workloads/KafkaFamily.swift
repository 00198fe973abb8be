import Inventory
import Kubernetes
import Text
import YAML

extension Workloads {
  @Sendable static func kafkaObjects(_ cluster: Cluster) -> [KafkaObject] {
    let kafkas = cluster.objects("Kafka", group: "kafka.strimzi.io")
    let brokers = Dictionary(kafkas.map { (ObjectIdentifier($0), Brokers(of: $0, in: cluster)) }) {
      $1
    }
    return (kafkas + cluster.objects("KafkaTopic", group: "kafka.strimzi.io")).map { object in
      let name = object.kind == "Kafka" ? object.name : object.labels["strimzi.io/cluster"] ?? ""
      let found = cluster.candidates("Kafka", name, from: object)
      return KafkaObject(
        object: object, brokers: found.count == 1 ? brokers[ObjectIdentifier(found[0])] : nil)
    }
  }
}

/// A Kafka or a KafkaTopic.
struct KafkaObject: ObjectSubject {
  let object: Object
  /// nil unless its Kafka is in the input, and only once.
  let brokers: Brokers?
}

struct Brokers {
  /// nil if the input does not tell.
  let count: Int?
  let location: Location
  /// The settings of the brokers.
  let config: Node?

  init(of kafka: Object, in cluster: Cluster) {
    let pools = cluster.nodePools(of: kafka, as: "broker")
    config = kafka.spec["kafka"]["config"]
    let sizes: [Int?] =
      pools.isEmpty
      ? [kafka.spec["kafka"]["replicas"]?.int] : pools.map { $0.spec["replicas"]?.int }
    count = sizes.contains(nil) ? nil : sizes.reduce(0) { $0 + min(max($1 ?? 0, 0), 10_000) }
    location = (pools.first ?? kafka).location
  }
}
