public import Kubernetes
import Text
import YAML

// Which workloads stand behind others, and whether anything in the input says that they matter.
extension TrafficFacts {
  /// An input with no more workloads that serve requests is one application, which needs them all.
  private static let mostOfOneApplication = 8
  /// Those of PostgreSQL, MySQL and MongoDB, whose proxies keep no data themselves.
  private static let databasePorts: Set<Int?> = [5432, 6432, 3306, 27017]

  /// Whether it is one of many workloads, only other pods can reach it, and nothing says that it has to
  /// stay up: neither its own settings, nor its data, nor a client with several replicas.
  func isMinor(_ workload: Workload) -> Bool {
    guard hasOpenEntrance, hasManyApplications, !isValued(workload), !listensOnNode(workload),
      !workload.isTunnel
    else {
      return false
    }
    return cluster.services(of: workload).allSatisfy { service in
      entrances(of: service).isEmpty && service.object.spec["externalIPs"].items.isEmpty
        // GKE sends requests of its load balancers to the pods.
        && service.object.annotations["cloud.google.com/neg"]?.holds("exposed_ports") != true
        && !neededServices.contains(service.name[...])
    }
  }

  /// Whether something names its Services, but only workloads without pods and their ConfigMaps. One that
  /// has data or several replicas may have clients whose address is in a Secret.
  func hasOnlyStoppedClients(_ workload: Workload) -> Bool {
    let named = cluster.services(of: workload).flatMap { callers[$0.name[...], default: []] }
      .filter { $0 !== workload.object }
    if named.isEmpty { return false }
    let stopped = cluster.cache.stoppedCallers.value {
      // People start such tools when they need them.
      let stopped = cluster.workloads.filter { user in
        cluster.isParked(user) && !user.isConsole
          && !["tool", "debug", "console", "shell", "migrat"].contains(where: user.name.holds)
      }
      if stopped.isEmpty { return [] }
      let running = cluster.workloads.filter { !cluster.isParked($0) }
      let unread = settings(of: stopped).subtracting(settings(of: running))
      let maps = cluster.objects("ConfigMap").filter { unread.contains($0.name) }
      return Set((stopped.map(\.object) + maps).map(ObjectIdentifier.init))
    }
    return named.allSatisfy { stopped.contains(ObjectIdentifier($0)) } && !isValued(workload)
      && !listensOnNode(workload)
  }

  /// The names of the ConfigMaps that they read.
  private func settings(of workloads: [Workload]) -> Set<String> {
    Set(workloads.flatMap(\.references).filter { $0.kind == "ConfigMap" }.map(\.name))
  }

  private func isValued(_ workload: Workload) -> Bool {
    isProtected(workload) || workload.template.spec["priorityClassName"].given != nil
      || workload.keepsData && workload.hasPersistentVolumes
      || cluster.services(of: workload).flatMap(\.ports).contains {
        Self.databasePorts.contains($0["port"]?.int)
      }
  }

  private func isProtected(_ workload: Workload) -> Bool {
    workload.isLongRunning
      && (cluster.mostReplicas(of: workload) ?? 2 > 1 || cluster.autoscaler(of: workload) != nil
        || workload.canary != nil || !cluster.budgets(of: workload).isEmpty)
  }

  /// Whether the rules of a tunnel name a workload that is meant to stay up.
  func leadsToProtectedWorkload(_ tunnel: Workload) -> Bool {
    calls(of: tunnel).flatMap(\.services).flatMap(cluster.workloads).contains(where: isProtected)
  }

  /// What such a proxy names gets requests from outside, too.
  private func isRoutedProxy(_ workload: Workload) -> Bool {
    workload.isTunnel
      || (workload.runs(["envoy", "haproxy", "varnish", "nginx", "nginx-unprivileged", "caddy"])
        || workload.noun == "gateway")
        && cluster.services(of: workload).contains { !entrances(of: $0).isEmpty }
  }

  /// Whether its only known clients are Gateways of GKE, which check the pods as a HealthCheckPolicy
  /// says (GKE's documentation, "Configure Gateway resources using Policies").
  public func isCheckedByBalancer(_ workload: Workload) -> Bool {
    let policies = cluster.objects("HealthCheckPolicy", group: "networking.gke.io")
    let services = policies.isEmpty ? [] : cluster.services(of: workload)
    return !services.isEmpty
      && services.allSatisfy { service in
        let ways = entrances(of: service)
        return !ways.isEmpty && ways.allSatisfy { $0.kind == "HTTPRoute" }
          && clients(of: service).isEmpty
          && policies.contains {
            $0.spec["targetRef"]["name"]?.text == service.name && $0.namespace == service.namespace
          }
      }
  }

  /// Whether Traefik gets its error pages from the Service.
  func servesErrorPages(_ service: Service) -> Bool {
    cluster.objects("Middleware").contains {
      $0.spec["errors"]["service"]["name"]?.text == service.name
        && $0.namespace == service.namespace
    }
  }

  /// Whether clients can reach it at the address of its node.
  public func listensOnNode(_ workload: Workload) -> Bool {
    workload.template.spec["hostNetwork"]?.bool == true
      || workload.template.running.contains(where: \.hasHostPort)
  }

  private var hasManyApplications: Bool {
    cluster.cache.hasManyApplications.value {
      cluster.longRunningWorkloads.count(where: isServed) > Self.mostOfOneApplication
    }
  }

  /// The names of the Services on which a protected workload depends, directly or through a few others,
  /// or something that is no workload: a route, a chart, a custom resource, the API server.
  private var neededServices: Set<Substring> {
    cluster.cache.neededServices.value {
      let read = settings(of: cluster.workloads)
      var needed = namesInRoutes
      var valued = cluster.workloads.filter { isProtected($0) || isRoutedProxy($0) }
      for _ in 0..<4 {
        let (clients, theirs) = (
          Set(valued.map { ObjectIdentifier($0.object) }), settings(of: valued)
        )
        let found = Set(
          callers.filter { _, objects in
            objects.contains { object in
              if object.kind == "ConfigMap" {
                return theirs.contains(object.name) || !read.contains(object.name)
              }
              return object.template == nil || clients.contains(ObjectIdentifier(object))
            }
          }.keys)
        needed.formUnion(found)
        valued = cluster.workloads.filter { workload in
          cluster.services(of: workload).contains { found.contains($0.name[...]) }
        }
      }
      return needed
    }
  }

  /// The words that may be names of Services in routes of any namespace, in their annotations, and in
  /// custom resources.
  private var namesInRoutes: Set<Substring> {
    var texts = cluster.references.filter { $0.kind == "Service" }.map(\.name)
    texts += ingresses.flatMap { $0.annotations.pairs.map(\.value) }
    texts += cluster.services.compactMap { $0.object.spec["externalName"]?.text }
    let keys: Set<String> = ["service", "serviceName", "serviceRef", "upstream", "backend"]
    for object in cluster.objects
    where object.group.holds(".") && !object.group.hasSuffix(".k8s.io") && object.template == nil {
      // One route of APISIX can have all paths of an API.
      let limit = object.kind.hasSuffix("Route") ? 10_000 : 500
      for (key, value) in object.spec?.descendants(limit: limit) ?? [] {
        guard let text = (value["name"] ?? value).string else { continue }
        if keys.contains(key) || text.hasPrefix("http") || text.holds(".svc") { texts.append(text) }
      }
    }
    // `http://web.shop:80/login`
    return Set(texts.flatMap { $0.pieces(atAnyOf: ":/.").prefix(2) })
  }
}

extension Workload {
  /// Whether it only fetches requests from the internet for other workloads.
  public var isTunnel: Bool {
    template.running.count == 1 && runs(["cloudflared"])
      && template.running.flatMap(\.plainWords).contains { $0.text == "tunnel" }
  }
}
