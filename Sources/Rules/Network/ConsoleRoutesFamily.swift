import Flags
import Inventory
import Kubernetes
import Text
import YAML

// The routes and Services that lead to consoles.
extension Network {
  /// Whether the route leads past any sidecar, to the port of Prometheus or Alertmanager itself.
  private static func namesOwnPort(_ route: Object) -> Bool {
    let entries = route.spec?.descendants(limit: 500).flatMap(\.node.entries) ?? []
    return entries.contains {
      ["port", "number", "servicePort"].contains($0.key)
        && ["9090", "9093"].contains($0.value.text)
    }
  }

  /// Whether the values of Traefik may ask for a login, or keep its Service from the internet.
  private static func mayGuardDashboard(_ release: ChartRelease) -> Bool {
    let values = release.values
    let (route, service) = (values["ingressRoute"]["dashboard"], values["service"])
    let spec = service["spec"]
    return !route["middlewares"].items.isEmpty || route["tls"]["options"].node != nil
      || service.isOff || release.fieldOfTraefikService("type")?.text == "ClusterIP"
      || release.fieldOfTraefikService("loadBalancerClass") != nil
      || TrafficFacts.isPrivate(address: spec["loadBalancerIP"].text ?? "")
  }

  @Sendable static func routedConsoles(_ cluster: Cluster) -> [RoutedConsole] {
    var found: [RoutedConsole] = []
    var seen: Set<Location> = []
    let proxied = WebConsole.behindSidecars(in: cluster)
    for target in cluster.traffic.routeTargets {
      let route = target.route
      guard let console = WebConsole(behind: target, in: cluster),
        seen.insert(route.location).inserted
      else { continue }
      var routed = RoutedConsole(
        object: route, console: console, protection: RouteProtection(route, in: cluster))
      if proxied.contains([console.name, target.namespace]), !namesOwnPort(route) {
        routed.protection.mayBeGuarded = true
      }
      found.append(routed)
    }
    // doc.traefik.io, "API & Dashboard". The entry point `traefik` is not exposed by default.
    for route in cluster.objects("IngressRoute")
    where route.spec["entryPoints"].items.map(\.text) != ["traefik"] {
      let services = route.spec["routes"].items.filter {
        !admitsKnownAddresses($0["match"]?.text ?? "")
      }.flatMap { $0["services"].items }
      if services.contains(where: { $0["name"]?.text == "api@internal" }) {
        found.append(
          RoutedConsole(
            object: route, console: .traefik, protection: RouteProtection(route, in: cluster)))
      }
    }
    // The chart makes such a route (`templates/ingressroute.yaml`).
    for release in cluster.releases(ofChart: "traefik") {
      let route = release.values["ingressRoute"]["dashboard"]
      let entrances = route["entryPoints"].items
      // traefik/traefik-helm-chart#1111
      let isOnByDefault = (release.exactVersion?.major).map((10..<29).contains) == true
      guard route["enabled"].node?.bool ?? (isOnByDefault && release.showsAllValues),
        release.values["api"]["dashboard"].node?.bool != false,
        let open = entrances.first(where: { ["web", "websecure"].contains($0.text) })?.node,
        route["matchRule"].text?.holds("ClientIP(") != true
      else { continue }
      var routed = RoutedConsole(
        object: release.object, console: .traefik, place: open.location,
        protection: RouteProtection(route, of: release))
      if mayGuardDashboard(release) { routed.protection.mayBeGuarded = true }
      found.append(routed)
    }
    for console in WebConsole.all {
      for (chart, path) in console.ingresses {
        for release in cluster.releases(ofChart: chart) {
          let ingress = release.values[path: path]
          let keys = path.pieces(".")
          guard let enabled = ingress["enabled"].node, enabled.bool == true,
            !keys.indices.contains(where: {
              release.values[path: keys[...$0].joined(separator: ".")].isOff
            })
          else { continue }
          found.append(
            RoutedConsole(
              object: release.object, console: console, place: enabled.location,
              protection: RouteProtection(ingress, of: release)))
        }
      }
    }
    if !found.isEmpty, cluster.mayGuardAllRoutes {
      for index in found.indices { found[index].protection.mayBeGuarded = true }
    }
    return found + insecureDashboards(cluster) + balancedConsoles(cluster)
  }

  /// With `--api.insecure`, Traefik serves its dashboard at the entry point `traefik`.
  private static func insecureDashboards(_ cluster: Cluster) -> [RoutedConsole] {
    var found: [RoutedConsole] = []
    for workload in cluster.workloads {
      let server = workload.template.running.first { container in
        container.image?.baseName == "traefik"
          && container.arguments.contains {
            GoValue.bool(of: "--api.insecure", in: $0.text?.lowercased()) == true
          }
      }
      guard let server else { continue }
      let address: String? = server.settings.last {
        $0.name.lowercased() == "entrypoints.traefik.address"
      }?.value.lowercased()
      let number = address.map { String($0.lastPiece(":").prefix(while: \.isNumber)) } ?? "8080"
      if URLHost.isLoopback(address.flatMap { Endpoint($0) }?.host ?? "") { continue }
      let own = server.ports.first { $0["containerPort"]?.text == number }
      for service in cluster.services(of: workload)
      where service.isExternal {
        let names = [number, own["name"]?.text ?? number]
        guard let port = service.ports.first(where: { names.contains($0.targetPort?.text ?? "") }),
          !found.contains(where: { $0.object === service.object })
        else { continue }
        found.append(
          RoutedConsole(
            object: service.object, console: .traefik, place: port.location,
            protection: RouteProtection(service, in: cluster)))
      }
      if let port = own["hostPort"], port.int ?? 0 > 0, own["hostIP"].given == nil {
        found.append(
          RoutedConsole(
            object: workload.object, console: .traefik, place: port.location, protection: .none))
      }
    }
    return found
  }

  /// Those with a load balancer of their own.
  private static func balancedConsoles(_ cluster: Cluster) -> [RoutedConsole] {
    cluster.services.compactMap { service in
      guard service.type == "LoadBalancer", let type = service.object.spec["type"],
        let workload = cluster.workloads(of: service).first,
        let console = WebConsole(behind: service, named: service.name, in: cluster),
        service.ports.contains(where: {
          console.ports.contains(cluster.traffic.target(of: $0, in: workload).number)
        })
      else { return nil }
      var protection = RouteProtection(service, in: cluster)
      if cluster.traffic.isPrivate(service) { protection.isPrivate = true }
      protection.mayBeGuarded =
        !cluster.objects("AuthorizationPolicy").isEmpty
        || service.object.annotations.pairs.contains { RouteProtection.mayCheck($0.key) }
      return RoutedConsole(
        object: service.object, console: console, place: type.location, protection: protection)
    }
  }
}
