import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let matchingPrincipals = Rule(
    "network/matching-principals",
    title: "AuthorizationPolicies name principals without spiffe://",
    problem: "Principal matches no workload",
    severity: .high, urgency: .broken,
    why: """
      Istio adds spiffe:// to each principal itself, so one that already begins with it never matches. \
      The policy then treats that client like any other: it is rejected where it should be allowed, \
      or allowed where it should be rejected.
      """,
    fix: """
      Remove spiffe://, as in cluster.local/ns/shop/sa/web. This changes which requests are \
      allowed, so test a copy of the policy with the annotation istio.io/dry-run: "true".
      """,
    examples: """
      # passes
      -- policy.yaml --
      apiVersion: security.istio.io/v1
      kind: AuthorizationPolicy
      metadata: {name: db, namespace: shop}
      spec: {rules: [{from: [{source: {principals: [cluster.local/ns/shop/sa/web]}}]}]}
      # fails
      -- policy.yaml --
      apiVersion: security.istio.io/v1
      kind: AuthorizationPolicy
      metadata: {name: db, namespace: shop}
      spec: {rules: [{from: [{source: {principals: [↓"spiffe://cluster.local/ns/shop/sa/web"]}}]}]}
      """,
    further: """
      # fails: the right spelling is in another rule
      -- policy.yaml --
      apiVersion: security.istio.io/v1
      kind: AuthorizationPolicy
      metadata: {name: db, namespace: shop}
      spec:
        rules:
        - when: [{key: source.principal, values: [↓"spiffe://a/ns/b/sa/c"]}]
        - from: [{source: {principals: [a/ns/b/sa/c]}}]
      # passes: the rule has both spellings
      -- policy.yaml --
      apiVersion: security.istio.io/v1
      kind: AuthorizationPolicy
      metadata: {name: db, namespace: shop}
      spec: {rules: [{from: [{source: {principals: ["spiffe://a/ns/b/sa/c", a/ns/b/sa/c]}}]}]}
      """,
    judging: \.meshAuthorizations
  ) { policy, _ in
    let lists = policy.spec["rules"].items.map { rule -> [Node] in
      let sources = rule["from"].items.map { $0["source"] }
      let conditions = rule["when"].items.filter { $0["key"]?.text == "source.principal" }
      return sources.flatMap { $0["principals"].items + $0["notPrincipals"].items }
        + conditions.flatMap { $0["values"].items + $0["notValues"].items }
    }
    let principals = Array(lists.joined())
    if principals.isEmpty { return .notApplicable }
    // istio/istio, `pilot/pkg/security/authz/model/generator.go`: `srcPrincipalGenerator`.
    let prefix = "spiffe://"
    let wrong = lists.flatMap { list -> [Node] in
      let texts = Set(list.compactMap(\.text))
      return list.filter {
        guard let text = $0.text, text.hasPrefix(prefix) else { return false }
        return !texts.contains(String(text.dropFirst(prefix.count)))
      }
    }
    guard let first = wrong.first else { return .passing(on: principals) }
    return .fails(
      "has the principal \(first.text ?? "")\(othersNote(of: wrong.count)), which never matches",
      at: first.location
    ).covering(places: wrong.map(\.location))
  }
}

extension Cluster {
  fileprivate var meshAuthorizations: [Object] {
    objects("AuthorizationPolicy", group: "security.istio.io")
  }
}
