import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let separatePools = Rule(
    "network/separate-pools",
    title: "Address pools of MetalLB contain no address of a node",
    problem: "Address pool contains the address of a node",
    severity: .high,
    why: """
      MetalLB can give the address to a Service. Two machines then answer for it, and the node \
      loses its connections.
      """,
    fix: """
      Limit the pool to addresses that no host uses and no DHCP server assigns. Keep those that \
      Services have today.
      """,
    examples: """
      -- Node --
      status: {addresses: [{type: InternalIP, address: 10.0.1.21}]}
      # fails
      -- pool.yaml --
      {apiVersion: metallb.io/v1beta1, kind: IPAddressPool, metadata: {name: a}, spec: {addresses: [↓10.0.1.0/24]}}
      # passes
      -- pool.yaml --
      {apiVersion: metallb.io/v1beta1, kind: IPAddressPool, metadata: {name: a}, spec: {addresses: [10.0.1.200-10.0.1.250]}}
      # fails
      -- pool.yaml --
      {apiVersion: metallb.io/v1beta1, kind: IPAddressPool, metadata: {name: a}, spec: {addresses: [↓10.0.1.9-10.0.1.99]}}
      # passes: a cluster of one node shares its address on purpose
      -- pool.yaml --
      {apiVersion: metallb.io/v1beta1, kind: IPAddressPool, metadata: {name: a}, spec: {addresses: [10.0.1.21/32]}}
      """,
    judging: \.addressPools
  ) { pool, cluster in
    if cluster.nodes.isEmpty { return .notAssessed(missing: .nodes) }
    for range in pool.spec["addresses"].items {
      let node = cluster.nodes.first { node in
        node.internalAddresses.compactMap { IPAddress($0) }.contains {
          isOneOfSeveral($0, in: range.text ?? "")
        }
      }
      if let node { return .fails("contains the address of node \(node.name)", at: range.location) }
    }
    return .passes
  }

  /// A range is `10.0.1.0/24` or `10.0.1.9-10.0.1.99`.
  private static func isOneOfSeveral(_ address: IPAddress, in range: String) -> Bool {
    if let network = CIDR(range) { return network.freeBits > 0 && network.contains(address) }
    let ends = range.pieces(atAnyOf: "- ").compactMap { IPAddress(String($0))?.bytes }
    return ends.count == 2 && ends[0] != ends[1] && ends[0].count == address.bytes.count
      && !address.bytes.lexicographicallyPrecedes(ends[0])
      && !ends[1].lexicographicallyPrecedes(address.bytes)
  }
}
