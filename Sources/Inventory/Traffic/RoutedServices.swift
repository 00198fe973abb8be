public import Kubernetes
import Text
public import YAML

/// A Service as an Ingress or a route names it.
public struct RouteTarget {
  public let name: String
  /// That of the route, unless it names another.
  public let namespace: String?
  public let route: Object
}

extension TrafficFacts {
  /// The Services that get requests from outside the cluster through an Ingress or a route, each with
  /// that object.
  public var routedServices: [(service: Service, source: Object)] {
    routeTargets.compactMap { target in service(of: target).map { ($0, target.route) } }
  }

  /// The Service that a route leads to; nil if it is not in the input.
  public func service(of target: RouteTarget) -> Service? {
    let object =
      target.namespace == target.route.namespace
      ? cluster.referenced("Service", target.name, from: target.route)
      : cluster.objects("Service", named: target.name).first { $0.namespace == target.namespace }
    return object.flatMap(Service.init)
  }

  private var outerRoutes: [Object] {
    Self.routes.flatMap { cluster.objects($1, group: $0) }.filter { !Self.isWithinMesh($0) }
  }

  /// How many Services get such requests in namespaces of which the input has no workload, and are
  /// not in the input either.
  public var countOfUnseenServices: Int {
    let seen: Set<String?> = Set(cluster.workloads.map(\.namespace))
    var names: Set<String> = []
    for target in routeTargets where !seen.contains(target.namespace) {
      guard let namespace = target.namespace, service(of: target) == nil else { continue }
      names.insert("\(namespace)/\(target.name)")
    }
    return names.count
  }

  /// Where Ingresses and routes lead, whether these Services are in the input or not.
  public var routeTargets: [RouteTarget] {
    var found: [RouteTarget] = []
    for ingress in ingresses where !ingress.onlyRedirects {
      for backend in ingress.ingressBackends {
        if let name = (backend["service"]["name"] ?? backend["serviceName"])?.text {
          found.append(RouteTarget(name: name, namespace: ingress.namespace, route: ingress))
        }
      }
    }
    let granting = Set(cluster.objects("ReferenceGrant").map(\.namespace))
    for route in outerRoutes {
      for backend in route.references where backend.kind == "Service" {
        // Without a grant, a Gateway refuses a backend in another namespace than that of the route.
        let isRefused =
          route.group == "gateway.networking.k8s.io" && backend.namespace != route.namespace
          && !granting.contains(backend.namespace)
        if isRefused { continue }
        found.append(RouteTarget(name: backend.name, namespace: backend.namespace, route: route))
      }
      if route.kind == "VirtualService" { found += Self.qualifiedTargets(of: route) }
    }
    return found
  }

  /// The destinations with a full host name that requests from outside reach.
  private static func qualifiedTargets(of route: Object) -> [RouteTarget] {
    let rules = route.meshRules.filter { rule in
      // Such a rule leads the requests of pods to an egress gateway.
      let matches = rule["match"].items
      return matches.isEmpty || !matches.allSatisfy { $0["gateways"].items.map(\.text) == ["mesh"] }
    }
    return route.qualifiedDestinations(in: rules).map {
      RouteTarget(name: $0.name, namespace: $0.namespace, route: route)
    }
  }

  /// Whether an Ingress or a route leads to the Service, so that it has users whatever its ports are
  /// called.
  func isRouted(_ service: Service) -> Bool {
    routesByService[ObjectIdentifier(service.object)] != nil
  }

  /// The Ingresses and routes that lead to each Service, by its object.
  public var routesByService: [ObjectIdentifier: [Object]] {
    cluster.cache.routes.value {
      routedServices.reduce(into: [:]) {
        $0[ObjectIdentifier($1.service.object), default: []].append($1.source)
      }
    }
  }

  /// Without a gateway, a VirtualService or a route of Gateway API routes only between sidecars.
  private static func isWithinMesh(_ route: Object) -> Bool {
    let parents = route.spec["parentRefs"].items
    if !parents.isEmpty { return parents.allSatisfy { $0["kind"]?.text == "Service" } }
    return route.kind == "VirtualService"
      && route.spec["gateways"].items.allSatisfy { $0.text == "mesh" }
  }

  /// The objects that lead requests from outside to Services, besides Ingresses.
  private static let routes = [
    ("gateway.networking.k8s.io", "HTTPRoute"), ("gateway.networking.k8s.io", "GRPCRoute"),
    ("gateway.networking.k8s.io", "TLSRoute"), ("gateway.networking.k8s.io", "TCPRoute"),
    ("gateway.networking.k8s.io", "UDPRoute"),
    ("traefik.io", "IngressRoute"), ("traefik.io", "IngressRouteTCP"),
    ("traefik.containo.us", "IngressRoute"), ("traefik.containo.us", "IngressRouteTCP"),
    ("projectcontour.io", "HTTPProxy"), ("route.openshift.io", "Route"),
    ("networking.istio.io", "VirtualService"),
  ]
}

extension Object {
  /// The backends of an Ingress, in the format of `networking.k8s.io/v1` or an older one.
  public var ingressBackends: [Node] {
    [spec["defaultBackend"], spec["backend"]].compactMap(\.self)
      + spec["rules"].items.flatMap { rule in
        rule["http"]["paths"].items.compactMap { $0["backend"] }
      }
  }

  /// The class of an Ingress as written; empty for the default class.
  public var ingressClass: String {
    spec["ingressClassName"]?.text ?? annotations["kubernetes.io/ingress.class"] ?? ""
  }

  /// Whether the class of an Ingress is not that of another well-known controller.
  public var mayBeForIngressNginx: Bool {
    let others = [
      "alb", "gce", "traefik", "haproxy", "kong", "contour", "istio", "cilium",
      "azure-application-gateway",
    ]
    return !others.contains(ingressClass)
      && (ingressClass.holds("nginx") || !others.contains { ingressClass.hasPrefix($0 + "-") })
  }

  /// Whether ingress-nginx answers the requests of an Ingress itself, so that none reaches a backend.
  public var onlyRedirects: Bool {
    let keys = ["permanent", "temporal"].map { "nginx.ingress.kubernetes.io/\($0)-redirect" }
    return keys.contains { annotations[$0]?.isEmpty == false } && mayBeForIngressNginx
  }
}

extension TrafficFacts {
  /// The Ingresses with a rule for a host as it is written; nil stands for rules without a host.
  public func ingresses(for host: String?) -> [Object] {
    cluster.cache.ingressesByHost.value {
      var found: [String?: [Object]] = [:]
      for ingress in ingresses {
        for host in Set(ingress.spec["rules"].items.map { $0["host"]?.text }) {
          found[host, default: []].append(ingress)
        }
      }
      return found
    }[host] ?? []
  }
}
