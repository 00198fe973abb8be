public import Inventory
public import Kubernetes
import Text
import YAML

extension Cluster {
  public var ingressClasses: [Object] { objects("IngressClass", group: "networking.k8s.io") }

  public static let gatewayGroup = "gateway.networking.k8s.io"

  public var gateways: [Object] { objects("Gateway", group: Self.gatewayGroup) }

  /// The Issuers and ClusterIssuers of cert-manager and its plugins.
  public var certManagerIssuers: [Object] { objects("Issuer") + objects("ClusterIssuer") }

  public var externalSecrets: [Object] { objects("ExternalSecret", group: "external-secrets.io") }

  public var defaultPriorityClasses: [Object] {
    objects("PriorityClass", group: "scheduling.k8s.io").filter {
      $0.node["globalDefault"]?.bool == true
    }
  }

  public var configMaps: [Object] { objects("ConfigMap", group: "") }

  public var secrets: [Object] { objects("Secret", group: "") }

  /// The KafkaNodePools of a Kafka that have a role.
  public func nodePools(of kafka: Object, as role: String) -> [Object] {
    placement.objects("KafkaNodePool", beside: kafka).filter {
      $0.labels["strimzi.io/cluster"] == kafka.name
        && $0.spec["roles"].items.contains { $0.text == role }
    }
  }
}
