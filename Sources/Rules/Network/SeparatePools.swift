import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let separatePools = Rule(
    "network/separate-pools",
    title: "MetalLB address pools contain no node addresses",
    problem: "Address pool contains a node's address",
    severity: .high, urgency: .broken,
    why: """
      MetalLB can assign the node's address to a Service. Two machines then claim it, and the node \
      loses its connections.
      """,
    fix: """
      Limit the pool to addresses that no host uses and no DHCP server assigns. Keep the addresses \
      that Services already use.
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
      # fails, mitigated: the pool has autoAssign: false
      -- pool.yaml --
      apiVersion: metallb.io/v1beta1
      kind: IPAddressPool
      metadata: {name: a}
      spec: {autoAssign: false, addresses: [↓10.0.1.0/24]}
      """,
    further: """
      # fails
      -- pool.yaml --
      {apiVersion: metallb.io/v1beta1, kind: IPAddressPool, metadata: {name: a}, spec: {addresses: [↓10.0.1.9-10.0.1.99]}}
      # passes: a single address is shared with the node on purpose
      -- pool.yaml --
      {apiVersion: metallb.io/v1beta1, kind: IPAddressPool, metadata: {name: a}, spec: {addresses: [10.0.1.21/32]}}
      """,
    judging: \.addressPools
  ) { pool, cluster in
    if cluster.nodes.isEmpty { return .notAssessed(missing: .nodes) }
    for range in pool.spec["addresses"].items {
      let addresses = PoolRange(range)
      guard !addresses.isOneAddress,
        let node = cluster.nodes.first(where: {
          $0.internalAddresses.compactMap { IPAddress($0) }.contains(where: addresses.contains)
        })
      else { continue }
      return .fails("contains the address of node \(node.name)", at: range.location)
        .mitigated(
          by: pool.spec["autoAssign"]?.bool == false
            ? "Services get these addresses only on request" : nil)
    }
    return .passing(on: [pool.spec["addresses"]])
  }
}
