import Inventory
import Kubernetes
import Survival
import YAML

/// A webhook without which no pod is created, and which is needed for its own pods too.
struct PodGuard {
  let name: String
  /// The titles of the workloads that serve it.
  private let backends: Set<String>
  /// The namespaces whose pods it has to admit.
  private let namespaces: Set<String>

  /// Whether its pods are gone, and nothing can make new ones.
  func isLocked(without down: Set<String>) -> Bool { backends.isSubset(of: down) }

  func covers(_ title: String) -> Bool {
    backends.contains(title)
      || namespaces.contains(String(title.prefix { $0 != "/" }))
  }

  /// Those that reject all pods when they are down, and cannot restart by themselves.
  static func all(in cluster: Cluster) -> [PodGuard] {
    let webhooks = cluster.traffic.admissionWebhooks.filter {
      $0.refusesWhenDown && $0.seesPods && $0.node["matchConditions"].items.isEmpty
    }
    if webhooks.isEmpty { return [] }
    let namespaces = Set(cluster.workloads.compactMap(\.object.namespace))
    let owners = workloadsByController(in: cluster)
    func title(_ backend: Workload) -> String? {
      let own = "\(backend.object.namespace ?? "default")/\(backend.kind)/\(backend.name)"
      guard backend.isReplica else { return own }
      return owners[backend.kind == "Pod" ? controller(of: backend.object) : own]
    }
    return webhooks.compactMap { webhook in
      let backends = cluster.traffic.backends(of: webhook).filter { title($0) != nil }
      let own = backends.allSatisfy { backend in
        cluster.traffic.isSent(to: webhook, from: backend.object.namespace ?? "default") == true
          && webhook.selects(backend.template.labels)
      }
      guard !backends.isEmpty, own else { return nil }
      // Of other pods only the namespace is looked at.
      let seesAll = LabelSelector(webhook.node["objectSelector"])?.isEmpty ?? true
      return PodGuard(
        name: webhook.name,
        backends: Set(backends.compactMap(title)),
        namespaces: seesAll
          ? namespaces.filter { cluster.traffic.isSent(to: webhook, from: $0) == true } : []
      )
    }
  }

  /// The workloads of ready pods, which need not be in the input themselves.
  private static func workloadsByController(in cluster: Cluster) -> [String: String] {
    let state = cluster.placement.state
    var titles: [String: String] = [:]
    for pod in state.pods where pod.isReady && !pod.isLeaving {
      guard let origin = pod.origin, cluster.objects[origin].controller != nil else { continue }
      titles[controller(of: cluster.objects[origin])] = state.demands[pod.demand].workload
    }
    return titles
  }

  private static func controller(of pod: Object) -> String {
    let kind: String = pod.controller["kind"]?.text ?? ""
    let name: String = pod.controller["name"]?.text ?? ""
    return "\(pod.namespace ?? "default")/\(kind)/\(name)"
  }
}
