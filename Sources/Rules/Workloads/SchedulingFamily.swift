import Inventory
import Kubernetes
import Text

extension SpreadLimit {
  /// The term or constraint in a few words.
  var demand: String {
    switch kind {
    case .antiAffinity: "required anti-affinity"
    case .spreadConstraint(let maxSkew): "DoNotSchedule with maxSkew \(maxSkew)"
    }
  }

  /// The nodes or zones that can run the pods: `3 nodes (1 more has taints)`.
  var domains: String {
    let others =
      taintedCount > 0 ? " (\(taintedCount) more \(taintedCount == 1 ? "has" : "have") taints)" : ""
    return switch topologyKey {
    case "kubernetes.io/hostname": counted(domainCount, "node") + others
    case "topology.kubernetes.io/zone": counted(domainCount, "zone") + others
    default: "\(counted(domainCount, "value")) of \(topologyKey)" + others
    }
  }
}
