import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let reachableMeshRoutes = Rule(
    "network/reachable-mesh-routes",
    title: "No VirtualService route comes after a catch-all route",
    problem: "VirtualService route is never used",
    severity: .medium, urgency: .broken,
    why: """
      Istio uses the first route that matches. Routes listed after one with no conditions or with \
      the prefix / never receive requests.
      """,
    fix: """
      Move the catch-all route to the end of the list. The other routes then take effect, so check \
      that they are still wanted.
      """,
    examples: """
      # passes
      -- web.yaml --
      apiVersion: networking.istio.io/v1
      kind: VirtualService
      metadata: {name: web, namespace: shop}
      spec:
        hosts: [shop.example]
        http:
        - {match: [{uri: {prefix: /api}}], route: [{destination: {host: api}}]}
        - {route: [{destination: {host: web}}]}
      # fails
      -- web.yaml --
      apiVersion: networking.istio.io/v1
      kind: VirtualService
      metadata: {name: web, namespace: shop}
      spec:
        hosts: [shop.example]
        http:
        - {route: [{destination: {host: web}}]}
        - ↓{match: [{uri: {prefix: /api}}], route: [{destination: {host: api}}]}
      """,
    further: """
      # passes: the first is only for one port
      -- web.yaml --
      apiVersion: networking.istio.io/v1
      kind: VirtualService
      metadata: {name: web, namespace: shop}
      spec:
        hosts: [shop.example]
        http:
        - {match: [{uri: {prefix: /}, port: 8443}], route: [{destination: {host: api}}]}
        - {match: [{uri: {prefix: /api}}], route: [{destination: {host: api}}]}
      # fails
      -- web.yaml --
      apiVersion: networking.istio.io/v1
      kind: VirtualService
      metadata: {name: web, namespace: shop}
      spec:
        hosts: [shop.example]
        http:
        - {match: [{uri: {prefix: /}}], route: [{destination: {host: api}}]}
        - ↓{match: [{uri: {prefix: /api}}], route: [{destination: {host: api}}]}
      """,
    judging: \.virtualServices
  ) { service, _ in
    let routes = service.spec["http"].items
    // `IsCatchAllRoute` in Istio's `pilot/pkg/networking/core/route`.
    let first = routes.firstIndex { route in
      if route["delegate"] != nil { return false }
      return route["match"].items.isEmpty
        || route["match"].items.contains { match in
          match["uri"]["prefix"]?.text == "/"
            && match.entries.allSatisfy { ["uri", "name"].contains($0.key) }
        }
    }
    guard let first, first + 1 < routes.count else { return .passes }
    return .fails(
      "has \(counted(routes.count - first - 1, "route")) after one that matches all requests",
      at: routes[first + 1].location,
      related: [Related("the catch-all route", at: routes[first].location)],
      whateverValue: true)
  }
}
