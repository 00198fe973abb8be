import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let separateRanges = Rule(
    "network/separate-ranges",
    title: "Pod, Service and node networks do not overlap",
    problem: "Networks overlap",
    severity: .critical, urgency: .broken,
    why: """
      Where two networks overlap, packets for a machine can end up at a pod, and a Service IP can \
      shadow a database's address. This often goes unnoticed until the first address in the \
      overlap is assigned. Changing the Service range affects every Service, the API server's flag \
      and certificate, and the kubelets' clusterDNS.
      """,
    fix: """
      Choose ranges that do not overlap each other or the node network. If the network plugin has \
      IP pools, move the pods to a new pool first. The controller manager exits while a Node has a \
      podCIDR outside --cluster-cidr, so such Nodes must register again. Changing the Service \
      range requires downtime; follow "Kubernetes Default ServiceCIDR Reconfiguration".
      """,
    examples: """
      # passes
      cp-1$ kube-apiserver --service-cluster-ip-range=10.96.0.0/12
      cp-1$ kube-controller-manager --cluster-cidr=10.244.0.0/16 --allocate-node-cidrs=true
      -- Node cp-1 --
      status: {addresses: [{type: InternalIP, address: 10.0.1.11}]}
      # fails
      cp-1$ kube-apiserver --service-cluster-ip-range=10.96.0.0/12
      cp-1$ kube-controller-manager ↓--cluster-cidr=10.100.0.0/16 --allocate-node-cidrs=true
      """,
    further: """
      # fails
      cp-1$ kube-apiserver ↓--service-cluster-ip-range=10.0.0.0/16
      -- Node cp-1 --
      status: {addresses: [{type: InternalIP, address: 10.0.1.11}]}
      # fails
      cp-1$ kube-controller-manager ↓--cluster-cidr=fd00:1::/48 --allocate-node-cidrs=true
      -- Node cp-1 --
      status: {addresses: [{type: InternalIP, address: fd00:1::5}]}
      # passes: the cloud assigns addresses of the machine network to pods
      cp-1$ kube-controller-manager --cluster-cidr=10.0.0.0/16 --allocate-node-cidrs=false
      -- Node cp-1 --
      status: {addresses: [{type: InternalIP, address: 10.0.1.11}]}
      """,
    judging: \.distinctRanges
  ) { range, cluster in
    if range.role == .pods {
      let foreign = cluster.filesOfOtherClusters(than: range.location)
      let services = cluster.traffic.addressRanges.filter {
        $0.role == .services && !foreign.contains($0.location.path)
      }
      if let other = services.first(where: { $0.network.overlaps(range.network) }) {
        return .fails(
          "covers \(range.network), which overlaps the Service range \(other.network)",
          related: [Related(other.title, at: other.location)])
      }
      // A cloud or a plugin may use part of the machine network on purpose.
      let allocates = range.component.map(\.allocatesNodeRanges) ?? true
      if !allocates || cluster.traffic.usesNetworkOfCloud { return .passes }
    }
    for (host, address, location) in cluster.traffic.machineAddresses
    where range.network.contains(address) {
      if range.role == .pods, cluster.mayInstall(["aws-vpc-cni", "amazon-vpc-cni-k8s"]) {
        return .notAssessed(missing: .wholeCluster)
      }
      return .fails(
        "covers \(range.network), which contains \(host)'s address \(address)",
        related: [Related("the machine", at: location)])
    }
    return .passes
  }
}

extension Cluster {
  /// Every range once, at the first place that sets it; a component that allocates node ranges
  /// comes before those that only repeat the range.
  var distinctRanges: [AddressRange] {
    var found: [AddressRange] = []
    let all = traffic.addressRanges.filter { $0.component?.program != .kubeProxy }
    for range in all
    where !found.contains(where: { $0.role == range.role && $0.network == range.network }) {
      found.append(range)
    }
    return found
  }
}
