public import Inventory
public import Kubernetes
import Text
public import YAML

extension Cluster {
  public var localDNSCache: Workload? {
    workloads.first { $0.isDaemon && $0.runs(["k8s-dns-node-cache", "node-local-dns"]) }
  }

  /// Whether pods use a DNS cache on their node, which no selector matches.
  public var hasLocalDNSCache: Bool {
    localDNSCache != nil || mayInstall(["node-local-dns", "nodelocaldns"])
  }

  public var corefiles: [Object] {
    objects("ConfigMap", group: "").filter {
      $0.name == "coredns" && $0.namespace == "kube-system"
    }
  }
}

extension Node {
  /// Whether the peer of a NetworkPolicy selects all pods of all namespaces.
  public var isEveryPod: Bool {
    LabelSelector(self["namespaceSelector"])?.isEmpty == true
      && LabelSelector(self["podSelector"])?.isEmpty ?? true
  }
}
