import Inventory
import Kubernetes
import YAML

extension Network {
  static let routeBackends = Rule(
    "network/route-backends",
    title: "Gateway API routes have existing backends",
    problem: "Route backend does not exist",
    severity: .high, urgency: .broken,
    why: """
      Requests to a route whose Service or port does not exist fail with status 500. The same \
      happens if the Service is in another namespace without a ReferenceGrant for the route.
      """,
    fix: "Correct backendRefs, or add a ReferenceGrant in the Service's namespace.",
    aliases: ["C-0302", "NET016", "NET017"],
    examples: """
      -- Service --
      spec.ports: [{port: 80}]
      # passes
      -- HTTPRoute --
      spec.rules: [{backendRefs: [{name: web, port: 80}]}]
      # fails
      -- HTTPRoute --
      spec.rules: [{backendRefs: [{name: web, port: ↓8080}]}]
      # fails, mitigated: the grant is for another namespace
      -- grant.yaml --
      apiVersion: gateway.networking.k8s.io/v1beta1
      kind: ReferenceGrant
      metadata: {name: blog, namespace: bank}
      spec: {from: [{kind: HTTPRoute, namespace: blog}], to: [{kind: Service}]}
      -- HTTPRoute --
      spec.rules: [{backendRefs: [{name: ↓api, namespace: bank, port: 80}]}]
      """,
    further: """
      # fails, complete
      -- HTTPRoute --
      spec.rules: [{backendRefs: [{name: ↓wbe, port: 80}]}]
      # passes, complete
      -- HTTPRoute --
      spec.rules: [{backendRefs: [{name: db, namespace: bank, port: 80}]}]
      -- Service bank/db --
      spec.ports: [{port: 80}]
      -- input.yaml --
      apiVersion: gateway.networking.k8s.io/v1beta1
      kind: ReferenceGrant
      metadata: {name: shop, namespace: bank}
      spec:
        from: [{group: gateway.networking.k8s.io, kind: HTTPRoute, namespace: shop}]
        to: [{group: "", kind: Service}]
      # passes, complete: an operator makes the Service
      -- HTTPRoute --
      spec.rules: [{backendRefs: [{name: logs-kb-http, port: 5601}]}]
      -- input.yaml --
      apiVersion: kibana.k8s.elastic.co/v1
      kind: Kibana
      metadata: {name: logs, namespace: shop}
      # fails, complete: one grant admits the route, and another offers the Service
      -- Service bank/api --
      spec.ports: [{port: 80}]
      -- grants.yaml --
      apiVersion: gateway.networking.k8s.io/v1beta1
      kind: ReferenceGrant
      metadata: {name: shop, namespace: bank}
      spec: {from: [{kind: HTTPRoute, namespace: shop}], to: [{kind: Secret}]}
      ---
      apiVersion: gateway.networking.k8s.io/v1beta1
      kind: ReferenceGrant
      metadata: {name: blog, namespace: bank}
      spec: {from: [{kind: HTTPRoute, namespace: blog}], to: [{kind: Service}]}
      -- HTTPRoute --
      spec.rules: [{backendRefs: [{name: ↓api, namespace: bank, port: 80}]}]
      # fails, complete: the grant is for another Service
      -- Service bank/api --
      spec.ports: [{port: 80}]
      -- grant.yaml --
      apiVersion: gateway.networking.k8s.io/v1beta1
      kind: ReferenceGrant
      metadata: {name: shop, namespace: bank}
      spec: {from: [{kind: HTTPRoute, namespace: shop}], to: [{kind: Service, name: other}]}
      -- HTTPRoute --
      spec.rules: [{backendRefs: [{name: ↓api, namespace: bank, port: 80}]}]
      # not assessed
      -- no Service --
      -- HTTPRoute --
      spec.rules: [{backendRefs: [{name: web, port: 80}]}]
      # fails, complete: no ReferenceGrant
      -- HTTPRoute --
      spec.rules: [{backendRefs: [{name: ↓db, namespace: bank, port: 80}]}]
      -- Service bank/db --
      spec.ports: [{port: 80}]
      # fails: the ReferenceGrant belongs in the namespace of the Service
      -- HTTPRoute --
      spec.rules: [{backendRefs: [{name: ↓db, namespace: bank, port: 80}]}]
      -- input.yaml --
      apiVersion: gateway.networking.k8s.io/v1beta1
      kind: ReferenceGrant
      metadata: {name: shop, namespace: shop}
      spec:
        from: [{group: gateway.networking.k8s.io, kind: HTTPRoute, namespace: shop}]
        to: [{group: "", kind: Service}]
      """,
    judging: \.gatewayRoutes
  ) { route, cluster in
    var isUnknown = false
    var faults = Faults()
    for backend in route.spec["rules"].items.flatMap({ $0["backendRefs"].items }) {
      guard backend["kind"]?.text ?? "Service" == "Service", backend["group"]?.text ?? "" == "",
        let name = backend["name"], let text = name.text
      else { continue }
      let namespace = backend["namespace"]?.text
      let isForeign = namespace != nil && namespace != route.namespace
      // The routes of a mesh need no grant (istio, `convertHTTPRoute`).
      let parents = route.spec["parentRefs"].items
      let isOfMesh = !parents.isEmpty && parents.allSatisfy { $0["kind"]?.text == "Service" }
      if isForeign, route.namespace != nil, !isOfMesh, let namespace,
        !cluster.traffic.grants.allow("Service", text, in: namespace, to: route)
      {
        let failure = Verdict.fails(
          "routes to Service \(text) in \(namespace), which has no ReferenceGrant for it",
          at: name.location
        ).leadingMinor(["objects/resolved-references"])
        // In the namespace of the route, a grant has no effect.
        let isMisplaced = cluster.traffic.grants.allow(
          "Service", text, in: route.namespace ?? "", to: route)
        if cluster.isWhole || isMisplaced {
          faults.add(failure, as: "grant for \(text)", cause: namespace)
          continue
        }
        // The grants for one Service are usually kept together.
        if cluster.traffic.grants.areKnown(for: "Service", text, in: namespace),
          !route.metadata["namespace"].isUnknown, !cluster.mayBeKustomizedLater(route)
        {
          faults.add(
            failure.mitigated(by: "another ReferenceGrant may be created elsewhere"),
            as: "grant for \(text)", cause: namespace)
        }
      }
      let services = cluster.services(named: text, in: namespace ?? route.namespace, for: route)
      guard let service = services.first else {
        if cluster.isWhole {
          if cluster.makes("Service", text, for: route, in: namespace) { continue }
          faults.add(
            Verdict.fails("routes to Service \(text), which does not exist", at: name.location)
              .missing(text),
            as: "Service \(text)", cause: text)
          continue
        }
        isUnknown = true
        continue
      }
      // A name with a placeholder may be that of another Service.
      if services.contains(where: { $0.name != text }) {
        isUnknown = true
      } else if let port = backend["port"], service.type != "ExternalName",
        !services.flatMap(\.ports).contains(where: { $0["port"]?.int == port.int })
      {
        guard cluster.isWhole || service.object.file === route.file else {
          isUnknown = true
          continue
        }
        let verdict = Verdict.fails(
          "routes to port \(port.text ?? ""), which Service \(text) does not expose",
          at: port.location, related: [Related("the Service", at: service.object.location)]
        ).relying(on: services.flatMap(\.ports).map { $0["port"] })
        faults.add(verdict, as: "port \(port.text ?? "") of \(text)", cause: text)
      }
    }
    if let found = faults.verdict { return found }
    return isUnknown ? .notAssessed(missing: .wholeCluster) : .passes
  }
}

extension Cluster {
  fileprivate func services(named name: String, in namespace: String?, for route: Object)
    -> [Service]
  {
    if namespace != route.namespace {
      return traffic.service(name, in: namespace).map { [$0] } ?? []
    }
    return candidates("Service", name, from: route).compactMap(Service.init)
  }
}
