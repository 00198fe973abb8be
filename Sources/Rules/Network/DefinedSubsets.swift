import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let definedSubsets = Rule(
    "network/defined-subsets",
    title: "Subsets that VirtualServices use are defined",
    problem: "Subset is not defined",
    severity: .high, urgency: .broken,
    why: """
      If no DestinationRule defines the subset for the host, Istio has no pods to route to. \
      Requests to the subset fail with status 503.
      """,
    fix: """
      Correct the name, or add the subset to the host's DestinationRule.
      """,
    examples: """
      # passes
      -- web.yaml --
      apiVersion: networking.istio.io/v1
      kind: VirtualService
      metadata: {name: web, namespace: shop}
      spec:
        hosts: [web]
        http: [{route: [{destination: {host: web, subset: v1}}]}]
      ---
      apiVersion: networking.istio.io/v1
      kind: DestinationRule
      metadata: {name: web, namespace: shop}
      spec: {host: web.shop.svc.cluster.local, subsets: [{name: v1, labels: {version: v1}}]}
      # fails
      -- web.yaml --
      apiVersion: networking.istio.io/v1
      kind: VirtualService
      metadata: {name: web, namespace: shop}
      spec:
        hosts: [web]
        http: [{route: [{destination: {host: web, subset: ↓v2}}]}]
      ---
      apiVersion: networking.istio.io/v1
      kind: DestinationRule
      metadata: {name: web, namespace: shop}
      spec: {host: web.shop.svc.cluster.local, subsets: [{name: v1, labels: {version: v1}}]}
      """,
    further: """
      # not assessed
      -- web.yaml --
      apiVersion: networking.istio.io/v1
      kind: VirtualService
      metadata: {name: web, namespace: shop}
      spec:
        hosts: [web]
        http: [{route: [{destination: {host: api, subset: v2}}]}]
      ---
      apiVersion: networking.istio.io/v1
      kind: DestinationRule
      metadata: {name: web, namespace: shop}
      spec: {host: web.shop.svc.cluster.local, subsets: [{name: v1, labels: {version: v1}}]}
      """,
    judging: meshServices
  ) { subject, cluster in
    let service = subject.object
    let used = subject.destinationsWithSubsets
    if used.isEmpty { return .notApplicable }
    var isUnknown = false
    var faults = Faults()
    for destination in used {
      let host = meshHost(destination["host"], from: service)
      let subset = destination["subset"]
      if subject.subsetsByHost[host]?.contains(subset?.text) == true { continue }
      let rules = subject.rulesByHost[host] ?? []
      // Istio merges the rules of a host, and one elsewhere may have the subset.
      guard let rule = rules.first(where: { cluster.isWhole || $0.folder == service.folder }) else {
        isUnknown = true
        continue
      }
      faults.add(
        Verdict.fails(
          "routes to the subset \(subset?.text ?? ""), which \(rule.title) does not define",
          at: subset?.location, related: [Related("the DestinationRule", at: rule.location)]
        ).relying(on: rule.spec["subsets"].items.map { $0["name"] }),
        as: "subset \(subset?.text ?? "")", cause: rule.title)
    }
    if let found = faults.verdict { return found }
    return isUnknown ? .notAssessed(missing: .objects("DestinationRule")) : .passes
  }
}

extension Cluster {
  var virtualServices: [Object] { objects("VirtualService", group: "networking.istio.io") }
}
