public import Flags
import Kubernetes
public import Text
import YAML

extension Component {
  /// Whether the controller manager allocates a range of `--cluster-cidr` to each node.
  ///
  /// The flag is off by default; the masks then have no effect (app/core.go).
  public var allocatesNodeRanges: Bool { self["allocate-node-cidrs"].bool == true }

  /// The length of the range that each node gets: 24 for IPv4 and 64 for IPv6 by default
  /// (`app/core.go`, setNodeCIDRMaskSizes), with the option if one sets it.
  public func nodeMask(_ network: CIDR) -> (length: Int, option: Option?) {
    let names = [
      network.isIPv4 ? "node-cidr-mask-size-ipv4" : "node-cidr-mask-size-ipv6",
      "node-cidr-mask-size",
    ]
    for name in names where self[name].isSet {
      if let length = self[name].int, length > 0 { return (length, self[name]) }
    }
    return (network.isIPv4 ? 24 : 64, nil)
  }
}

extension TrafficFacts {
  /// The controller managers that allocate node ranges.
  public var nodeRangeMakers: [Component] {
    cluster.controllerManagers.filter { $0.allocatesNodeRanges && $0["cluster-cidr"].isSet }
  }

  /// Whether pods get addresses from outside their node's range: Calico and Cilium use their own
  /// pools by default, and clouds assign addresses of their network.
  public var hasOwnAddressPools: Bool {
    if cluster.objects("IPPool").contains(where: { $0.group.hasSuffix("projectcalico.org") }) {
      return true
    }
    let cilium = cluster.objects("ConfigMap", group: "").first { $0.name == "cilium-config" }
    if let mode = cilium?.node["data"]["ipam"]?.text, mode != "kubernetes" { return true }
    if cilium == nil, let release = cluster.releases(ofChart: "cilium").first,
      release.values[path: "ipam.mode"].text != "kubernetes"
    {
      return true
    }
    return usesNetworkOfCloud
      || cluster.mayInstall(["calico", "tigera-operator", "aws-vpc-cni", "amazon-vpc-cni-k8s"])
      || cluster.workloads.contains { workload in
        workload.kind == "DaemonSet"
          && workload.template.containers.contains { container in
            container.image?.upstream.hasSuffix("calico/node") == true
          }
      }
  }

  /// Whether pods get addresses of the machine network.
  public var usesNetworkOfCloud: Bool {
    let plugins = ["amazon-k8s-cni", "azure-cni", "azure-ipam", "gke-netd", "terway"]
    return cluster.workloads.contains { workload in
      workload.template.containers.contains { container in
        guard let name = container.image?.baseName else { return false }
        return plugins.contains { name.hasPrefix($0) }
      }
    }
  }
}
