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
      An ALLOW rule then rejects the client, and a DENY rule lets it in.
      """,
    fix: """
      Remove spiffe://, as in cluster.local/ns/shop/sa/web. The rule then takes effect for the first \
      time, so test a copy of the policy with the annotation istio.io/dry-run: "true".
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
      # passes: the policy has both spellings
      -- policy.yaml --
      apiVersion: security.istio.io/v1
      kind: AuthorizationPolicy
      metadata: {name: db, namespace: shop}
      spec: {rules: [{from: [{source: {principals: ["spiffe://a/ns/b/sa/c", a/ns/b/sa/c]}}]}]}
      """,
    judging: \.meshAuthorizations
  ) { policy, _ in
    let sources = policy.spec["rules"].items.flatMap { $0["from"].items }.map { $0["source"] }
    let principals = sources.flatMap { $0["principals"].items + $0["notPrincipals"].items }
    if principals.isEmpty { return .notApplicable }
    // istio/istio, `pilot/pkg/security/authz/model/generator.go`: `srcPrincipalGenerator`.
    let prefix = "spiffe://"
    let texts = Set(principals.compactMap(\.text))
    let wrong = principals.filter {
      guard let text = $0.text, text.hasPrefix(prefix) else { return false }
      return !texts.contains(String(text.dropFirst(prefix.count)))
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
