import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let uniqueBalancerAddresses = Rule(
    "network/unique-balancer-addresses",
    title: "Each fixed load balancer address belongs to one Service",
    problem: "Two Services request the same address",
    severity: .high, urgency: .broken,
    why: """
      Only one of the Services gets the address, unless both allow sharing it. The other one has no \
      external address.
      """,
    fix: """
      Give each Service its own address. With different ports and externalTrafficPolicy: Cluster, \
      they can share it: set the annotation metallb.io/allow-shared-ip or \
      lbipam.cilium.io/sharing-key to the same value on both. Before MetalLB 0.14.9, the prefix is \
      metallb.universe.tf. Across namespaces, Cilium also needs \
      lbipam.cilium.io/sharing-cross-namespace.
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
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: api, namespace: shop, annotations: {metallb.io/loadBalancerIPs: 10.0.9.11}}
      spec: {type: LoadBalancer, ports: [{port: 80}]}
      # fails
      -- web.yaml --
      apiVersion: v1
      kind: Service
      metadata: {name: web, namespace: shop, annotations: {metallb.io/loadBalancerIPs: 10.0.9.10}}
      spec: {type: LoadBalancer, ports: [{port: 80}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: api, namespace: shop, annotations: {metallb.io/loadBalancerIPs: ↓10.0.9.10}}
      spec: {type: LoadBalancer, ports: [{port: 80}]}
      """,
    further: """
      # not applicable: both allow sharing
      -- web.yaml --
      apiVersion: v1
      kind: Service
      metadata: {name: tcp, namespace: shop, annotations: {metallb.io/loadBalancerIPs: 10.0.9.10, metallb.io/allow-shared-ip: dns}}
      spec: {type: LoadBalancer, ports: [{port: 80}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: udp, namespace: shop, annotations: {metallb.io/loadBalancerIPs: 10.0.9.10, metallb.io/allow-shared-ip: dns}}
      spec: {type: LoadBalancer, ports: [{port: 80, protocol: UDP}]}
      # fails: Services that share an address need different ports
      -- web.yaml --
      apiVersion: v1
      kind: Service
      metadata: {name: web, namespace: shop, annotations: {metallb.io/allow-shared-ip: a}}
      spec: {type: LoadBalancer, loadBalancerIP: 10.0.9.10, ports: [{port: 80}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: www, namespace: shop, annotations: {metallb.io/allow-shared-ip: a}}
      spec: {type: LoadBalancer, loadBalancerIP: ↓10.0.9.10, ports: [{port: 80}]}
      """,
    judging: \.addressRequests, where: claimsAddress
  ) { request, cluster in
    guard let rival = request.rival else { return .passes }
    guard cluster.isOneCluster || rival.file === request.object.file
    else { return .notAssessed(missing: .wholeCluster) }
    let clash =
      allowsSharing(request) ? commonPort(of: request).map { " and the same port, \($0)" } : nil
    return .fails(
      "requests the same address as \(rival.title)\(clash ?? "")", at: request.node.location,
      related: [Related("the other Service", at: rival.location)]
    ).relying(on: [sharingKey(of: rival), sharingKey(of: request.object)])
  }

  @Sendable private static func claimsAddress(_ request: AddressRequest, _: Cluster) -> Bool {
    !allowsSharing(request) || commonPort(of: request) != nil
  }

  /// Whether it has a key for sharing, and the other Service has the same.
  private static func allowsSharing(_ request: AddressRequest) -> Bool {
    let own = sharingKey(of: request.object)?.text
    return own != nil && sharingKey(of: request.rival ?? request.object)?.text == own
  }

  /// A port that both Services have for the same protocol.
  private static func commonPort(of request: AddressRequest) -> String? {
    func ports(_ service: Object?) -> [String] {
      (service?.spec["ports"].items ?? []).compactMap { port in
        port["port"]?.int.map { "\($0)/\(port["protocol"].given?.text ?? "TCP")" }
      }
    }
    return ports(request.object).first(where: Set(ports(request.rival)).contains)
  }

  private static func sharingKey(of service: Object) -> Node? {
    service.annotations.node.entries.first {
      $0.key.hasSuffix("/allow-shared-ip") || $0.key.hasSuffix("sharing-key")
    }?.value
  }
}
