import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let roomForNodes = Rule(
    "network/room-for-nodes",
    title: "The pod network has room for more nodes",
    problem: "Pod network is running out of node ranges",
    severity: .high, urgency: .fragile,
    why: """
      When the pod network has no free range for another node, new nodes never become Ready. The \
      autoscaler then adds billable machines that cannot run pods.
      """,
    fix: Fix(
      """
      Extend --cluster-cidr to a larger range that contains the current one and overlaps neither \
      the Service range nor the node network. Change it in kube-proxy and the network plugin too. \
      A /16 has room for 256 nodes with a /24 each.
      """,
      .set("cluster-cidr")),
    needs: [.controllerManager],
    examples: """
      # passes
      cp-1$ kube-controller-manager --cluster-cidr=10.244.0.0/16 --allocate-node-cidrs=true
      -- Node a --
      status: {addresses: [{type: InternalIP, address: 10.0.0.1}]}
      -- Node b --
      status: {addresses: [{type: InternalIP, address: 10.0.0.2}]}
      -- Node c --
      status: {addresses: [{type: InternalIP, address: 10.0.0.3}]}
      # fails
      cp-1$ kube-controller-manager ↓--cluster-cidr=10.244.0.0/23 --allocate-node-cidrs=true
      -- Node a --
      status: {addresses: [{type: InternalIP, address: 10.0.0.1}]}
      -- Node b --
      status: {addresses: [{type: InternalIP, address: 10.0.0.2}]}
      """,
    further: """
      # fails
      cp-1$ kube-controller-manager --cluster-cidr=10.244.0.0/16 --allocate-node-cidrs=true \
      ↓--node-cidr-mask-size=12
      # fails
      cp-1$ kube-controller-manager ↓--cluster-cidr=10.244.0.0/16,fd00::/48 \
      --allocate-node-cidrs=true --node-cidr-mask-size-ipv6=72
      # not applicable
      cp-1$ kube-controller-manager --cluster-cidr=10.244.0.0/23
      # not assessed
      cp-1$ kube-controller-manager --cluster-cidr=10.244.0.0/23 --allocate-node-cidrs=true
      """,
    judging: \.traffic.nodeRangeMakers
  ) { manager, cluster in
    let whole = manager["cluster-cidr"]
    let nodes = cluster.nodes.count
    for network in whole.list.compactMap({ CIDR($0) }) {
      let mask = manager.nodeMask(network)
      let place = mask.option?.location ?? whole.location
      if mask.length < network.length {
        let flag = mask.option?.name ?? "node-cidr-mask-size"
        return .fails(
          "assigns a /\(mask.length) to each node, but the pod network is only \(network)",
          at: place,
          fix: Fix(
            "Set --\(flag) to more than \(network.length), or use a larger --cluster-cidr.",
            .set(flag)))
      }
      // cidr_set.go: NewCIDRSet refuses more than 2^16 node ranges of IPv6.
      let bits = mask.length - network.length
      if !network.isIPv4, bits > 16 {
        return .fails(
          "does not start: /\(mask.length) is more than 16 bits longer than \(network)",
          at: whole.location,
          fix: Fix(
            "Set --node-cidr-mask-size-ipv6 to \(network.length + 16) or less.",
            .set("node-cidr-mask-size-ipv6")))
      }
      if bits < 31, nodes > 0, (1 << bits) < nodes + nodes / 2 {
        let room = bits == 0 ? "1 node" : "\(1 << bits) nodes"
        // Canal runs Calico on the ranges of the nodes.
        let hasOwnPools =
          cluster.traffic.hasOwnAddressPools
          && !cluster.workloads.flatMap(\.template.running).contains {
            $0.image?.upstream.holds("flannel") == true
          }
        return .fails(
          "has room for \(room) in \(network) (/\(mask.length) each), and \(nodes) already exist",
          at: whole.location
        ).mitigated(
          by: hasOwnPools ? "the network plugin may use its own pools" : nil)
      }
    }
    return nodes > 0 ? .passes : .notAssessed(missing: .nodes)
  }
}
