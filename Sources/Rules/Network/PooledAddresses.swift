import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let pooledAddresses = Rule(
    "network/pooled-addresses",
    title: "Fixed load balancer addresses are in an address pool",
    problem: "Requested address is not in any pool",
    severity: .high, urgency: .broken,
    why: """
      MetalLB and Cilium assign addresses only from their pools. A Service that requests any other \
      address gets no external address.
      """,
    fix: """
      Request an address from a pool. Or add the address to a pool, if no host uses it and no DHCP \
      server assigns it.
      """,
    examples: """
      -- pool.yaml --
      apiVersion: metallb.io/v1beta1
      kind: IPAddressPool
      metadata: {name: lan, namespace: shop}
      spec: {addresses: [10.0.9.10-10.0.9.99]}
      # passes
      -- web.yaml --
      apiVersion: v1
      kind: Service
      metadata: {name: web, namespace: shop, annotations: {metallb.io/loadBalancerIPs: 10.0.9.10}}
      spec: {type: LoadBalancer, ports: [{port: 80}]}
      # fails, complete
      -- web.yaml --
      apiVersion: v1
      kind: Service
      metadata: {name: web, namespace: shop, annotations: {metallb.io/loadBalancerIPs: ↓10.0.9.9}}
      spec: {type: LoadBalancer, ports: [{port: 80}]}
      """,
    further: """
      # not assessed: the pool may be that of another cluster
      -- web.yaml --
      apiVersion: v1
      kind: Service
      metadata: {name: web, namespace: shop, annotations: {metallb.io/loadBalancerIPs: 10.0.9.9}}
      spec: {type: LoadBalancer, ports: [{port: 80}]}
      # passes
      -- web.yaml --
      apiVersion: v1
      kind: Service
      metadata: {name: web, namespace: shop, annotations: {metallb.io/loadBalancerIPs: 10.0.8.1}}
      spec: {type: LoadBalancer, ports: [{port: 80}]}
      ---
      apiVersion: cilium.io/v2
      kind: CiliumLoadBalancerIPPool
      metadata: {name: lan}
      spec: {blocks: [{start: 10.0.8.1}]}
      """,
    judging: \.addressRequests
  ) { request, cluster in
    let ranges = request.ranges
    let outside = request.addresses.first { address in
      !ranges.contains { $0.contains(address) }
    }
    guard let outside, request.object.node["status"]["loadBalancer"]["ingress"].items.isEmpty
    else { return .passes }
    if request.isBesideInvalidPool { return .reportedElsewhere }
    let kinds = ["IPAddressPool", "CiliumLoadBalancerIPPool"]
    if !cluster.isOneCluster || !cluster.isWhole && kinds.contains(where: cluster.valuesContain) {
      return .notAssessed(missing: .objects("IPAddressPool"))
    }
    return .fails(
      "requests \(outside.description), which is not in any address pool",
      at: request.node.location,
      related: ranges.prefix(1).map { Related("a pool", at: $0.node.location) }
    ).relying(on: ranges.map(\.node))
      .mitigated(
        by: cluster.isWhole || cluster.showsStartOfFlux
          ? nil : "a pool outside the input may contain it")
  }
}
