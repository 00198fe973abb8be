import Inventory
import Kubernetes
import Text
import YAML

/// A policy that limits egress, with all policies that allow DNS.
struct EgressPolicy: ObjectSubject {
  let object: Object
  let openings: [Object]
  let resolver: ClusterResolver
  var excuse: String?
}

extension Cluster {
  var egressPolicies: [EgressPolicy] {
    let policies = traffic.networkPolicies.filter(Network.limitsEgress)
    let openings = policies.filter { policy in
      policy.spec["egress"].items.contains(where: Network.allowsDNS)
    }
    let resolver = ClusterResolver(self)
    let ofCilium =
      objects("CiliumNetworkPolicy", group: "cilium.io")
      + objects("CiliumClusterwideNetworkPolicy", group: "cilium.io")
    let all = openings + ofCilium.filter(Network.ciliumMayAllowDNS)
    let byNamespace = Dictionary(grouping: openings, by: \.namespace)
    let excuse = Network.ignoresPolicies(self) ? "the network plugin does not enforce it" : nil
    return policies.map { policy in
      let near =
        policy.namespace == nil
        ? openings : byNamespace[policy.namespace, default: []] + byNamespace[nil, default: []]
      return EgressPolicy(object: policy, openings: near, resolver: resolver, excuse: excuse)
    }
      + ofCilium.map { EgressPolicy(object: $0, openings: all, resolver: resolver) }
  }
}
