import Flags
import Inventory
import Kubernetes
import Text
import YAML

// The consoles that a Service exposes without a route.
extension Network {
  /// With `--api.insecure`, Traefik serves its dashboard at the entry point `traefik`.
  static func insecureDashboards(_ cluster: Cluster) -> [RoutedConsole] {
    cluster.services.compactMap { service in
      guard service.type == "NodePort" || service.type == "LoadBalancer" else { return nil }
      let server = cluster.workloads(of: service).flatMap(\.template.running).first { container in
        container.image?.baseName == "traefik"
          && container.arguments.contains {
            GoValue.bool(of: "--api.insecure", in: $0.text?.lowercased()) == true
          }
      }
      guard let server else { return nil }
      let address: String? = server.settings.last {
        $0.name.lowercased() == "entrypoints.traefik.address"
      }?.value.lowercased()
      let number = address.map { String($0.lastPiece(":").prefix(while: \.isNumber)) } ?? "8080"
      let own = server.ports.first { $0["containerPort"]?.text == number }?["name"]?.text ?? number
      guard
        let port = service.ports.first(where: {
          [number, own].contains($0.targetPort?.text)
        })
      else { return nil }
      return RoutedConsole(.traefik, service: service, at: port.location, in: cluster)
    }
  }

  /// Those with a load balancer of their own.
  static func balancedConsoles(_ cluster: Cluster) -> [RoutedConsole] {
    cluster.services.compactMap { service in
      guard service.type == "LoadBalancer", let type = service.object.spec["type"],
        let workload = cluster.workloads(of: service).first,
        let console = WebConsole(behind: service, named: service.name, in: cluster),
        service.ports.contains(where: {
          console.ports.contains(cluster.traffic.target(of: $0, in: workload).number)
        })
      else { return nil }
      var routed = RoutedConsole(console, service: service, at: type.location, in: cluster)
      if cluster.traffic.isPrivate(service) { routed.isPrivate = true }
      routed.mayBeGuarded =
        !cluster.objects("AuthorizationPolicy").isEmpty
        || service.object.annotations.pairs.contains { RoutedConsole.mayCheck($0.key) }
      return routed
    }
  }
}
