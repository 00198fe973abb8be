import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let uniqueRoutes = Rule(
    "network/unique-routes",
    title: "Each host and path of a Gateway belongs to one HTTPRoute",
    problem: "Two HTTPRoutes have the same host and path",
    severity: .medium, urgency: .broken,
    why: """
      If two routes match the same requests, the older route receives all of them. A restore or \
      rebuild can change which route is older.
      """,
    fix: """
      Give each route its own hostname or path. To split traffic between backends, list them with \
      weights in one rule.
      """,
    examples: """
      # passes
      -- routes.yaml --
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: web, namespace: shop}
      spec:
        parentRefs: [{name: public}]
        hostnames: [shop.example]
        rules: [{matches: [{path: {value: /}}], backendRefs: [{name: web, port: 80}]}]
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: api, namespace: shop}
      spec:
        parentRefs: [{name: public}]
        hostnames: [shop.example]
        rules: [{matches: [{path: {value: /api}}], backendRefs: [{name: api, port: 80}]}]
      # fails
      -- routes.yaml --
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: web, namespace: shop}
      spec:
        parentRefs: [{name: public}]
        hostnames: [shop.example]
        rules: [{matches: [{path: {value: /}}], backendRefs: [{name: web, port: 80}]}]
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: api, namespace: shop}
      spec:
        parentRefs: [{name: public}]
        hostnames: [↓shop.example]
        rules: [{matches: [{path: {value: /}}], backendRefs: [{name: api, port: 80}]}]
      """,
    further: """
      # passes: both lead to the same Service
      -- routes.yaml --
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: web, namespace: shop}
      spec:
        parentRefs: [{name: public}]
        hostnames: [shop.example]
        rules: [{matches: [{path: {value: /}}], backendRefs: [{name: web, port: 80}]}]
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: api, namespace: shop}
      spec:
        parentRefs: [{name: public}]
        hostnames: [shop.example]
        rules: [{matches: [{path: {value: /}}], backendRefs: [{name: web, port: 80}]}]
      """,
    judging: \.routeClaims
  ) { claim, _ in
    guard let (rival, host, path) = claim.conflict else { return .passes }
    return .fails(
      "serves \(host.text ?? "")\(path), which \(rival.title) also serves", at: host.location,
      related: [Related("the other route", at: rival.location)])
  }
}

/// An HTTPRoute, and an earlier one that sends the same requests elsewhere.
private struct RouteClaim: ObjectSubject {
  let object: Object
  var conflict: (rival: Object, host: Node, path: String)?
}

extension Cluster {
  fileprivate var routeClaims: [RouteClaim] {
    var owners: [[String?]: (route: Object, backends: [String?])] = [:]
    return gatewayRoutes.filter { $0.kind == "HTTPRoute" }.map { route in
      var claim = RouteClaim(object: route)
      guard let parent = route.spec["parentRefs"].items.first, !parent.holdsUnknown else {
        return claim
      }
      let listener: [String?] = [
        isOneCluster ? nil : route.file.path, parent["namespace"]?.text ?? route.namespace,
        parent["name"]?.text, parent["sectionName"]?.text, parent["port"]?.text,
      ]
      for rule in route.spec["rules"].items.prefix(64) where rule["backendRefs"].given != nil {
        let backends: [String?] =
          [route.namespace] + rule["backendRefs"].items.map { $0["name"]?.text }
        let matches = rule["matches"].items.prefix(64)
        let paths: [Node?] =
          matches.isEmpty
          ? [nil]
          : matches.filter { $0.entries.count { Optional($0.value).given != nil } == 1 }.compactMap
          { $0["path"] }
        for host in route.spec["hostnames"].items.prefix(16) where !host.isUnknown {
          for path in paths {
            let text = path["value"]?.text ?? "/"
            let key = listener + [host.text, path["type"]?.text ?? "PathPrefix", text]
            guard let owner = owners[key] else {
              owners[key] = (route, backends)
              continue
            }
            if owner.route.title != route.title, owner.backends != backends {
              claim.conflict = claim.conflict ?? (owner.route, host, text)
            }
          }
        }
      }
      return claim
    }
  }
}
