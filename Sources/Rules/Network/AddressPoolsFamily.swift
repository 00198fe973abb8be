import Inventory
import Kubernetes
import Text
import Validation
import YAML

/// A LoadBalancer Service that asks for fixed addresses.
struct AddressRequest: ObjectSubject {
  let object: Object
  /// The annotation or field that lists them.
  let node: Node
  let addresses: [IPAddress]
  /// An earlier Service that asks for one of them.
  var rival: Object?
  /// All ranges of the input.
  var ranges: [PoolRange] = []
  var isBesideInvalidPool = false

  /// Parts of the annotations for other load balancers.
  private static let ofOthers: [StaticString] = [
    "kube-vip", "gke.io", "google.com", "service.beta.kubernetes.io", "hetzner",
  ]

  /// metallb.io/usage; docs.cilium.io, "LoadBalancer IP Address Management".
  fileprivate init?(_ service: Service) {
    let keys = [
      "metallb.io/loadBalancerIPs", "metallb.universe.tf/loadBalancerIPs", "lbipam.cilium.io/ips",
      "io.cilium/lb-ipam-ips",
    ]
    object = service.object
    let notes = object.annotations.node
    guard service.type == "LoadBalancer", object.spec["loadBalancerClass"].given == nil,
      !notes.entries.contains(where: { note in Self.ofOthers.contains(where: note.key.holds) }),
      let node = keys.compactMap({ notes[$0] }).first ?? object.spec["loadBalancerIP"]
    else { return nil }
    self.node = node
    addresses = (node.text ?? "").pieces(atAnyOf: ", ").compactMap { IPAddress($0) }
    if addresses.isEmpty { return nil }
  }
}

extension Cluster {
  var addressPools: [Object] { objects("IPAddressPool", group: "metallb.io") }

  /// The ranges of the pools of MetalLB and Cilium.
  private var pooledRanges: [PoolRange] {
    let blocks = objects("CiliumLoadBalancerIPPool").flatMap {
      $0.spec["blocks"].items + $0.spec["cidrs"].items
    }
    return (addressPools.flatMap { $0.spec["addresses"].items } + blocks).map(PoolRange.init)
  }

  /// None without a pool, because the load balancers of clouds have other rules.
  var addressRequests: [AddressRequest] {
    let ranges = pooledRanges
    if ranges.isEmpty { return [] }
    let server = validatingServer
    let hasInvalidPool: Bool = addressPools.contains { !$0.refusals(by: server).isEmpty }
    var owners: [IPAddress: Object] = [:]
    return services.compactMap(AddressRequest.init).map { request in
      var request = request
      request.ranges = ranges
      request.isBesideInvalidPool = hasInvalidPool
      for address in request.addresses {
        let owner = owners[address, default: request.object]
        owners[address] = owner
        if owner.title != request.object.title { request.rival = owner }
      }
      return request
    }
  }
}

/// `10.0.1.0/24` or `10.0.1.9-10.0.1.99` of MetalLB, or a block of Cilium.
struct PoolRange: Sendable {
  let node: Node
  private let network: CIDR?
  /// The first and the last address.
  private let ends: [[UInt8]]

  init(_ node: Node) {
    self.node = node
    let start = node["start"]?.text ?? ""
    let text = (node["cidr"] ?? node).text ?? "\(start)-\(node["stop"]?.text ?? start)"
    network = CIDR(text)
    ends = text.pieces(atAnyOf: "- ").compactMap { IPAddress($0)?.bytes }
  }

  var isOneAddress: Bool { network.map { $0.freeBits == 0 } ?? (Set(ends).count == 1) }

  func contains(_ address: IPAddress) -> Bool {
    if let network { return network.contains(address) }
    return ends.count == 2 && ends[0].count == address.bytes.count
      && !address.bytes.lexicographicallyPrecedes(ends[0])
      && !ends[1].lexicographicallyPrecedes(address.bytes)
  }
}
