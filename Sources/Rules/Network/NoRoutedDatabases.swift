import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let noRoutedDatabases = Rule(
    "network/no-routed-databases",
    title: "TCP routes do not expose databases to all addresses",
    problem: "Database is exposed through a TCP route",
    severity: .medium,
    why: """
      Anyone who can reach the proxy can reach the database. If the proxy has a public address, \
      only a password protects the data, and Redis and Memcached require none by default.
      """,
    fix: """
      If only pods use the database, point them to its Service, and then remove the route. \
      Otherwise, limit the port to the client networks with a firewall, or with an ipAllowList \
      MiddlewareTCP if Traefik sees the client addresses. If the proxy is private, waive the \
      finding.
      """,
    examples: """
      # fails
      apiVersion: traefik.io/v1alpha1
      kind: IngressRouteTCP
      metadata: {name: db}
      spec:
        entryPoints: [postgres]
        routes: [{match: HostSNI(`*`), services: [{name: db, port: ↓5432}]}]
      # passes
      apiVersion: traefik.io/v1alpha1
      kind: IngressRouteTCP
      metadata: {name: db}
      spec:
        entryPoints: [postgres]
        routes: [{match: ClientIP(`10.0.0.0/8`), services: [{name: db, port: 5432}]}]
      """,
    further: """
      # not assessed: the middleware may limit the clients
      apiVersion: traefik.io/v1alpha1
      kind: IngressRouteTCP
      metadata: {name: db}
      spec:
        entryPoints: [postgres]
        routes: [{match: HostSNI(`*`), middlewares: [{name: office}], services: [{name: db, port: 5432}]}]
      # fails
      apiVersion: gateway.networking.k8s.io/v1alpha2
      kind: TCPRoute
      metadata: {name: cache}
      spec: {parentRefs: [{name: edge}], rules: [{backendRefs: [{name: cache, port: ↓6379}]}]}
      # not applicable: the gateway is internal
      apiVersion: gateway.networking.k8s.io/v1alpha2
      kind: TCPRoute
      metadata: {name: cache}
      spec: {parentRefs: [{name: internal}], rules: [{backendRefs: [{name: cache, port: 6379}]}]}
      # fails: the first condition is enough
      apiVersion: traefik.io/v1alpha1
      kind: IngressRouteTCP
      metadata: {name: db}
      spec: {routes: [{match: HostSNI(`*`) || ClientIP(`10.0.0.0/8`), services: [{name: db, port: ↓5432}]}]}
      # not applicable: the entry point is internal
      apiVersion: traefik.io/v1alpha1
      kind: IngressRouteTCP
      metadata: {name: db}
      spec: {entryPoints: [postgres-internal], routes: [{match: HostSNI(`*`), services: [{name: db, port: 5432}]}]}
      """,
    judging: tcpRoutes
  ) { route, cluster in
    let rules = route.spec["routes"].items + route.spec["rules"].items
    let ways = rules.flatMap { rule in
      (rule["services"].items + rule["backendRefs"].items).compactMap { backend in
        databasePorts[backend["port"]?.int ?? 0].map { (rule: rule, backend: backend, name: $0) }
      }
    }
    if ways.isEmpty || isInternal(route, in: cluster) { return .notApplicable }
    let open = ways.filter { !limitsClients($0.rule["match"]?.text ?? "") }
    if open.isEmpty { return .passes }
    if open.allSatisfy({ $0.rule["match"].isUnknown }) {
      return .notAssessed(missing: .finalValues)
    }
    let hasPolicies = ["SecurityPolicy", "AuthorizationPolicy"].contains {
      route.kind != "IngressRouteTCP" && !cluster.objects($0).isEmpty
    }
    guard let way = open.first(where: { $0.rule["middlewares"].items.isEmpty }), !hasPolicies,
      route.spec["tls"]["options"].given == nil
        || !cluster.objects("TLSOption").contains(where: { $0.spec["clientAuth"].given != nil })
    else { return .notAssessed(missing: .other("a manual review of who may use the TCP routes")) }
    return .fails(
      "routes to \(way.name) and does not restrict clients", at: way.backend["port"]?.location)
  }

  /// doc.traefik.io, "TCP Routers Rules & Priority"
  private static func limitsClients(_ match: String) -> Bool {
    match.pieces(around: "||").allSatisfy { admitsKnownAddresses(String($0)) }
  }

  private static func isInternal(_ route: Object, in cluster: Cluster) -> Bool {
    let parents = route.spec["parentRefs"].items
    let gateways = parents.flatMap { cluster.objects("Gateway", named: $0["name"]?.text ?? "") }
    let names =
      (route.spec["entryPoints"].items + gateways.compactMap { $0.spec["gatewayClassName"] })
      .compactMap(\.text) + [route.ingressClass]
    return route.isForStaff || cluster.traffic.hasOnlyPrivatePools
      || hasOnlyClusterAddresses(route, in: cluster)
      || parents.contains { $0["kind"]?.text == "Service" } || names.contains(where: soundsPrivate)
      || gateways.contains { gateway in
        [gateway.metadata, gateway.spec["infrastructure"]].contains {
          arePrivate($0["annotations"])
        }
          || gateway.spec["addresses"].items.contains { soundsPrivate($0["value"]?.text ?? "") }
      }
  }

  /// Whether each entry point is a port of Traefik that only a Service of type ClusterIP offers.
  private static func hasOnlyClusterAddresses(_ route: Object, in cluster: Cluster) -> Bool {
    let points = route.spec["entryPoints"].items
    for point in points {
      var isKnown = false
      for release in cluster.valuesOfTraefik {
        let (port, service) = (release.values["ports"][point.text ?? ""], release.values["service"])
        if port.node == nil { continue }
        let type = release.isOlder(than: "40") ? service["type"] : service["spec"]["type"]
        let isOffered = cluster.services.contains { other in
          other.isExternal && other.ports.contains { $0["port"]?.text == port["port"].text }
        }
        guard type.text == "ClusterIP", !isOffered,
          port["hostPort"].node == nil, release.values["hostNetwork"].text != "true",
          service["externalIPs"].node == nil, service["spec"]["externalIPs"].node == nil,
          service["additionalServices"].node == nil, release.showsAllValues
        else { return false }
        isKnown = true
      }
      if !isKnown { return false }
    }
    return !points.isEmpty
  }

  private static func tcpRoutes(_ cluster: Cluster) -> [Object] {
    cluster.objects("IngressRouteTCP")
      + ["TCPRoute", "TLSRoute"].flatMap { cluster.objects($0, group: "gateway.networking.k8s.io") }
  }
}
