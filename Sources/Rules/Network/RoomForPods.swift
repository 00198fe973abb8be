import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let roomForPods = Rule(
    "network/room-for-pods",
    title: "Each node has twice as many addresses as pods",
    problem: "Too few pod addresses per node",
    severity: .medium, urgency: .fragile,
    why: """
      Each node needs about two IP addresses per pod, because the address of a deleted pod is not \
      reused at once. With fewer, rollouts wait for free addresses. With fewer than one \
      per pod, the node never reaches maxPods.
      """,
    fix: """
      In a running cluster, drain one node at a time and lower its maxPods to half its address \
      count. Do not change the mask size: two nodes could get the same addresses. In a new \
      cluster, keep --node-cidr-mask-size at 24 for up to 110 pods per node.
      """,
    aliases: ["max pods"],
    needs: [.controllerManager],
    examples: """
      # passes
      cp-1$ kube-controller-manager --cluster-cidr=10.244.0.0/16 --allocate-node-cidrs=true
      # fails
      cp-1$ kube-controller-manager --cluster-cidr=10.244.0.0/16 --allocate-node-cidrs=true \
      ↓--node-cidr-mask-size=25
      """,
    further: """
      # passes
      cp-1$ kube-controller-manager --cluster-cidr=10.244.0.0/16 --allocate-node-cidrs=true \
      --node-cidr-mask-size=25
      w-1$ kubelet --max-pods=60
      # passes
      cp-1$ kube-controller-manager --cluster-cidr=fd00::/56 --allocate-node-cidrs=true
      # not applicable: no node ranges are allocated
      cp-1$ kube-controller-manager --cluster-cidr=10.244.0.0/16 --node-cidr-mask-size=26
      """,
    judging: \.traffic.nodeRangeMakers
  ) { manager, cluster in
    if cluster.traffic.hasOwnAddressPools { return .notApplicable }
    let whole = manager["cluster-cidr"]
    let busiest = cluster.kubelets.filter { !$0.lacksConfigFile }.compactMap { kubelet in
      kubelet["max-pods"].int.map { (most: $0, location: kubelet["max-pods"].location) }
    }.max { $0.most < $1.most }
    // nodes/pods-per-node reports more than 110.
    let most = max(0, min(busiest?.most ?? 110, 110))
    for network in whole.list.compactMap({ CIDR($0) }) where network.isIPv4 {
      let mask = manager.nodeMask(network)
      guard let count = CIDR(network.address, length: mask.length)?.count,
        count < 2 * most
      else { continue }
      return .fails(
        "assigns each node \(count) addresses (/\(mask.length)) for up to \(most) pods",
        at: mask.option?.location ?? whole.location,
        related: busiest.map { [Related("the highest maxPods", at: $0.location)] } ?? [])
    }
    return .passes
  }
}
