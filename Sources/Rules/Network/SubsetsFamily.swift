import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static func meshServices(_ cluster: Cluster) -> [MeshService] {
    let rules = Dictionary(grouping: cluster.objects("DestinationRule")) {
      meshHost($0.spec["host"], from: $0)
    }
    let subsets = rules.mapValues { rules in
      Set(rules.flatMap { $0.spec["subsets"].items }.map { $0["name"]?.text })
    }
    return cluster.virtualServices.map {
      MeshService(object: $0, rulesByHost: rules, subsetsByHost: subsets)
    }
  }

  /// Istio completes a name without dots with the namespace of the object.
  static func meshHost(_ host: Node?, from object: Object) -> String {
    let text = host?.text ?? ""
    return text.holds(".") ? text : "\(text).\(object.namespace ?? "").svc.cluster.local"
  }
}

/// A VirtualService.
struct MeshService: ObjectSubject {
  let object: Object
  /// All DestinationRules of the input.
  let rulesByHost: [String: [Object]]
  let subsetsByHost: [String: Set<String?>]

  /// Those that get requests.
  var destinationsWithSubsets: [Node?] {
    let routes: [Node] = ["http", "tcp", "tls"].flatMap { object.spec[$0].items }.flatMap { rule in
      // Beside others, a destination without a weight gets nothing.
      let all = rule["route"].items
      let hasWeights = all.count > 1 && all.contains { $0["weight"] != nil }
      return all.filter { $0["weight"]?.int != 0 && (!hasWeights || $0["weight"] != nil) }
    }
    return routes.map { $0["destination"] }.filter { $0["subset"].given != nil }
  }
}
