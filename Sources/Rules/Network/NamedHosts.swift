import Inventory
import Kubernetes
import YAML

extension Network {
  static let namedHosts = Rule(
    "network/named-hosts",
    title: "Ingress rules have a host",
    problem: "Ingress rule without a host",
    severity: .low,
    why: """
      An Ingress rule without a host catches requests for any host that no other Ingress matches. \
      It can also conflict with the paths of other applications.
      """,
    fix: """
      Set host in each rule. If you need a default backend, configure it once, in the ingress \
      controller.
      """,
    aliases: [
      "disallow-empty-ingress-host", "restrict-ingress-wildcard", "restrict-ingress-defaultbackend",
      "NET006",
    ],
    examples: """
      # passes
      -- Ingress --
      spec.rules: [{host: shop.example.com}]
      # fails
      -- Ingress --
      spec.rules: [↓{http: {paths: [{path: /}]}}]
      """,
    further: """
      # fails
      -- Ingress --
      spec.rules: [{host: ↓"*"}]
      # fails
      -- Ingress ↓web --
      spec.defaultBackend: {service: {name: web}}
      # not applicable: each alb Ingress has its own load balancer
      -- Ingress --
      spec.ingressClassName: alb
      spec.rules: [{http: {paths: [{path: /}]}}]
      # not applicable: so has each Ingress of GKE
      -- Ingress --
      metadata.annotations: {kubernetes.io/ingress.global-static-ip-name: shop}
      spec.rules: [{http: {paths: [{path: /}]}}]
      """,
    judging: \.traffic.ingresses
  ) { ingress, _ in
    if ["alb", "tailscale"].contains(ingress.ingressClass) || ingress.isForGoogleLoadBalancer {
      return .notApplicable
    }
    let rules = ingress.spec["rules"].items
    if rules.isEmpty {
      let backend = ingress.spec["defaultBackend"].given ?? ingress.spec["backend"]
      return backend == nil
        ? .notApplicable : .fails("receives all requests that no other Ingress matches")
    }
    for rule in rules {
      let host = rule["host"]?.text ?? ""
      if host.isEmpty { return .fails("has a rule without a host", at: rule.location) }
      if host == "*" { return .fails("has a rule for all hosts", at: rule["host"]?.location) }
    }
    return .passes
  }
}
