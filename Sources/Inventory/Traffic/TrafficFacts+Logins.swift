import Kubernetes
import Text
import YAML

// ingress-nginx, "External OAUTH Authentication": one Ingress has the annotation auth-url, and another
// for the same host leads the path of that URL to the login service.
extension TrafficFacts {
  /// Whether an entrance has only such paths, and nothing but tools is known to need the login.
  func leadsToLoginOfTools(_ entrance: Object) -> Bool {
    guard entrance.kind == "Ingress" else { return false }
    let logins = cluster.cache.loginsOfTools.value { findLoginsOfTools() }
    var count = 0
    for rule in entrance.spec["rules"].items {
      for path in rule["http"]["paths"].items {
        let start: Substring = (path["path"]?.text ?? "").pieces("/").first ?? ""
        if logins.contains(Self.address(rule, start)) { count += 1 }
      }
    }
    return count == entrance.ingressBackends.count
  }

  /// Such as `grafana.example.com/oauth2`. Empty if anything but a tool has the annotation, because
  /// it may ask the same service.
  private func findLoginsOfTools() -> Set<String> {
    let key = "nginx.ingress.kubernetes.io/auth-url"
    var found: Set<String> = []
    for target in routeTargets {
      guard let url = target.route.annotations[key] else { continue }
      let behind: [Workload] = service(of: target).map { cluster.workloads(of: $0) } ?? []
      // Of a chart's console, the input shows only the name. A dashboard may be the product.
      let isTool =
        behind.isEmpty
        ? Workload.consoles.contains(target.name) && !target.name.hasPrefix("dashboard")
        : behind.allSatisfy { $0.isConsoleOrTooling }
      guard isTool, let start = url.pieces("/").dropFirst(2).first else { return [] }
      // Below a path such as /api or /auth, the application may serve its own users too.
      guard start.hasPrefix("oauth") || start == "outpost.goauthentik.io" else { continue }
      for rule in target.route.spec["rules"].items { found.insert(Self.address(rule, start)) }
    }
    for release in cluster.releases where !found.isEmpty {
      if release.activeParts.contains(where: { $0[key].node != nil }) { return [] }
    }
    return found
  }

  private static func address(_ rule: Node, _ start: Substring) -> String {
    "\(rule["host"]?.text ?? "")/\(start)"
  }
}

extension Workload {
  var isConsoleOrTooling: Bool { isConsole || roleByName == .tooling }
}
