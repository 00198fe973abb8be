import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let routeParents = Rule(
    "network/route-parents",
    title: "Gateway API routes refer to existing Gateways that accept them",
    problem: "No Gateway listener accepts the route",
    severity: .high, urgency: .broken,
    why: """
      A route is stored but never served if its Gateway or listener does not exist or does not \
      accept routes from its namespace.
      """,
    fix:
      "Correct the route's parentRefs or the listener's allowedRoutes. Remove the route if it is not needed.",
    aliases: ["C-0302", "NET014", "NET015", "NET014..NET017"],
    examples: """
      -- Gateway --
      spec.gatewayClassName: envoy
      spec.listeners: [{name: https, port: 443}]
      # passes, complete
      -- HTTPRoute --
      spec: {parentRefs: [{namespace: shop, name: web}]}
      # fails, complete
      -- HTTPRoute --
      spec: {parentRefs: [{namespace: shop, name: ↓wbe}]}
      """,
    further: """
      # not assessed: the Gateway is only a patch
      -- HTTPRoute --
      spec: {parentRefs: [{namespace: shop, name: edge, sectionName: http}]}
      -- edge.yaml --
      {apiVersion: gateway.networking.k8s.io/v1, kind: Gateway, metadata: {name: edge, namespace: shop}}
      # fails, complete
      -- HTTPRoute --
      spec: {parentRefs: [{namespace: shop, name: web, sectionName: ↓http3}]}
      # fails, complete
      -- HTTPRoute bank/web --
      spec: {parentRefs: [{namespace: shop, name: ↓web}]}
      # passes, complete
      -- Gateway --
      spec.gatewayClassName: envoy
      spec.listeners:
      - name: https
        port: 443
        allowedRoutes: {namespaces: {from: All}}
      -- HTTPRoute bank/web --
      spec: {parentRefs: [{namespace: shop, name: web}]}
      # fails
      -- Gateway --
      spec.listeners: [{name: https, port: 443, hostname: "*.example.com"}]
      -- HTTPRoute --
      spec: {parentRefs: [{name: web}], hostnames: [↓example.com]}
      # fails, complete: the selector is for another namespace
      -- Gateway --
      spec.listeners:
      - name: https
        port: 443
        allowedRoutes:
          namespaces: {from: Selector, selector: {matchLabels: {kubernetes.io/metadata.name: shop}}}
      -- HTTPRoute bank/web --
      spec: {parentRefs: [{namespace: shop, name: ↓web}]}
      # fails: the listener is for another protocol
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata: {name: edge}
      spec: {listeners: [{name: game, port: 7777, protocol: TCP}]}
      ---
      apiVersion: gateway.networking.k8s.io/v1alpha2
      kind: UDPRoute
      metadata: {name: game}
      spec: {parentRefs: [{name: edge, sectionName: ↓game}]}
      # passes
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata: {name: edge}
      spec: {listeners: [{name: game, port: 7777, protocol: UDP}]}
      ---
      apiVersion: gateway.networking.k8s.io/v1alpha2
      kind: UDPRoute
      metadata: {name: game}
      spec: {parentRefs: [{name: edge, sectionName: game}]}
      # fails
      -- HTTPRoute --
      spec: {parentRefs: [{name: web, port: ↓8443}]}
      # fails: the listener for all hosts is only for its own namespace
      -- Gateway --
      spec.listeners:
      - {name: http, port: 80}
      - {name: https, port: 443, hostname: a.example, allowedRoutes: {namespaces: {from: All}}}
      -- HTTPRoute bank/web --
      spec: {parentRefs: [{namespace: shop, name: web}], hostnames: [↓b.example]}
      """,
    judging: \.gatewayRoutes
  ) { route, cluster in
    var compared: [Node?] = []
    var faults = Faults()
    for parent in route.spec["parentRefs"].items {
      guard parent["kind"]?.text ?? "Gateway" == "Gateway", let name = parent["name"] else {
        continue
      }
      let namespace = parent["namespace"]?.text ?? route.namespace
      let found = cluster.objects("Gateway", named: name.text ?? "").first {
        $0.group == "gateway.networking.k8s.io"
          && ($0.namespace == namespace || $0.namespace == nil)
      }
      guard
        cluster.isWhole
          || found != nil && cluster.objects("Gateway", named: name.text ?? "").count == 1
      else {
        faults.add(doubt: .notAssessed(missing: .wholeCluster))
        continue
      }
      // A patch with annotations says nothing about the listeners.
      if let found, found.spec == nil {
        faults.add(doubt: .notAssessed(missing: .objects("Gateway")))
        continue
      }
      if found?.spec["listeners"].items.contains(where: { $0["name"].isUnknown }) == true {
        continue
      }
      guard let found else {
        let verdict: Verdict =
          cluster.unrenderedChart { name.text == "traefik-gateway" && $0.holds("traefik") }
          ?? .fails(
            "refers to Gateway \(name.text ?? ""), which does not exist", at: name.location
          ).missing(name.text)
        faults.add(verdict, as: "Gateway \(name.text ?? "")")
        continue
      }
      let section = parent["sectionName"]
      var listeners = found.spec["listeners"].items.filter {
        section == nil || $0["name"]?.text == section?.text
      }
      if listeners.isEmpty, let section {
        let state = hasInComment(section, found) ? "has commented out" : "does not have"
        faults.add(
          Verdict.fails(
            "refers to listener \(section.text ?? ""), which \(found.title) \(state)",
            at: section.location, related: [Related("the Gateway", at: found.location)],
            fix:
              "Add the listener to the Gateway, with allowedRoutes for this namespace, if its controller supports the protocol. Or set sectionName to an existing listener with that protocol."
          ), as: "listener \(section.text ?? "") of \(found.name)")
        continue
      }
      if let port = parent["port"], let number = port.int {
        listeners.removeAll { $0["port"]?.int ?? number != number }
        if listeners.isEmpty {
          faults.add(
            Verdict.fails(
              "refers to port \(number), but no matching listener of \(found.title) has it",
              at: port.location, related: [Related("the Gateway", at: found.location)]),
            as: "port \(number) of \(found.name)")
          continue
        }
      }
      if let refusing = listeners.first?["protocol"],
        listeners.allSatisfy({ refuses($0, route.kind) })
      {
        faults.add(
          Verdict.fails(
            "refers to a listener for \(refusing.text ?? ""), which accepts no \(route.kind)",
            at: (section ?? name).location,
            related: [Related("the listener", at: refusing.location)],
            fix:
              "Attach the route to a listener for its own protocol. If there is none, add one to the Gateway."
          ), as: "protocol of \(found.name)")
        continue
      }
      listeners.removeAll { refuses($0, route.kind) }
      let accepting = listeners.filter { listener in
        switch listener["allowedRoutes"]["namespaces"]["from"]?.text ?? "Same" {
        case "Same":
          found.namespace == route.namespace || found.namespace == nil
            || route.namespace.map(hasPlaceholder) ?? true
        case "Selector":
          !cluster.isOneCluster
            || selects(listener, route, in: cluster) != false
        default: true
        }
      }
      let doubt: String? =
        cluster.isWhole
          || !listeners.contains {
            LabelSelector($0["allowedRoutes"]["namespaces"]["selector"])?.readsMoreThanName == true
          }
        ? nil : "something else may label the namespace"
      if accepting.isEmpty {
        faults.add(
          Verdict.fails(
            "refers to \(found.title), which accepts no routes from this namespace",
            at: name.location, related: [Related("the Gateway", at: found.location)]
          ).mitigated(by: doubt), as: "namespaces of \(found.name)")
        continue
      }
      let names = route.spec["hostnames"].items
      if accepting.allSatisfy({ $0["hostname"] != nil }) { compared = [route.spec["hostnames"]] }
      if route.spec["parentRefs"].items.count == 1, let first = names.first,
        let own = accepting.first?["hostname"],
        !names.contains(where: { name in accepting.contains { overlap(name, $0["hostname"].given) }
        })
      {
        faults.add(
          Verdict.fails(
            "has hostname \(first.text ?? ""), "
              + (Set(accepting.map { $0["hostname"]?.text }).count > 1
                ? "which matches none of the listeners that accept it"
                : "but its listener is for \(own.text ?? "")"),
            at: first.location,
            related: [Related("the listener", at: own.location)],
            fix:
              "Attach the route to a listener that matches its hostname and accepts routes from its namespace. If there is none, add one to the Gateway, with a certificate for HTTPS."
          ).mitigated(
            by: accepting.count < listeners.count && doubt != nil
              ? "another listener may accept its namespace" : nil), as: "hostnames")
      }
    }
    return faults.verdict?.leading(["objects/reconciled-resources"]) ?? .passing(on: compared)
  }

  /// Whether the file of the Gateway has a line such as `# - name: https`.
  private static func hasInComment(_ name: Node, _ gateway: Object) -> Bool {
    let ending = Array("name: \(name.text ?? "")".utf8)
    return gateway.location.file.bytes.split { $0 == 0x0A || $0 == 0x0D }.contains { line in
      line.first { $0 != 0x20 } == UInt8(ascii: "#") && line.suffix(ending.count) == ending[...]
    }
  }

  /// Whether the protocol of a listener rules out a kind of route (Gateway API, GEP-2907). Some
  /// controllers take TCPRoutes on TLS, and TLSRoutes on HTTPS with passthrough.
  private static func refuses(_ listener: Node, _ kind: String) -> Bool {
    switch listener["protocol"]?.text {
    case "HTTP": !["HTTPRoute", "GRPCRoute"].contains(kind)
    case "HTTPS": ["TCPRoute", "UDPRoute"].contains(kind)
    case "TLS": kind == "UDPRoute"
    case "TCP": kind != "TCPRoute" && kind != "TLSRoute"
    case "UDP": kind != "UDPRoute"
    default: false
    }
  }

  /// Whether the listener selects the namespace of the route; nil when its labels are not known.
  private static func selects(_ listener: Node, _ route: Object, in cluster: Cluster) -> Bool? {
    let node = listener["allowedRoutes"]["namespaces"]["selector"]
    guard let selector = LabelSelector(node), !selector.node.holdsUnknown,
      let namespace = route.namespace, !hasPlaceholder(namespace)
    else { return nil }
    return cluster.traffic.namespaceMatches(selector, namespace)
  }

  /// Whether two hostnames can match one request. A wildcard stands for one or more labels.
  static func overlap(_ one: Node, _ other: Node?) -> Bool {
    guard let a = one.text, let b = other?.text, !one.isUnknown, !other.isUnknown else {
      return true
    }
    return a == b || a.hasPrefix("*") && b.hasSuffix(String(a.dropFirst()))
      || b.hasPrefix("*") && a.hasSuffix(String(b.dropFirst()))
  }
}

extension Cluster {
  var gatewayRoutes: [Object] {
    ["HTTPRoute", "GRPCRoute", "TLSRoute", "TCPRoute", "UDPRoute"].flatMap {
      objects($0, group: Self.gatewayGroup)
    }
  }
}
