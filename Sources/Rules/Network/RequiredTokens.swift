import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let requiredTokens = Rule(
    "network/required-tokens",
    title: "Each RequestAuthentication comes with an AuthorizationPolicy",
    problem: "Requests without a token are accepted",
    severity: .medium,
    why: """
      A RequestAuthentication rejects only requests with an invalid token. Requests with no token \
      are allowed unless an AuthorizationPolicy requires one.
      """,
    fix: """
      If the application requires a token itself, waive the finding. Otherwise, add an \
      AuthorizationPolicy with the same selector or targetRefs and action: DENY for \
      notRequestPrincipals: ["*"]. Limit it to the containers' HTTP ports, not the Service ports. \
      Exempt public paths, OPTIONS and callers that send no token. Test the policy first with the \
      annotation istio.io/dry-run: "true".
      """,
    examples: """
      -- tokens.yaml --
      apiVersion: security.istio.io/v1
      kind: RequestAuthentication
      metadata: {name: ↓web, namespace: shop}
      spec: {jwtRules: [{issuer: "https://login.example"}]}
      # fails, complete
      -- Deployment --
      # passes
      -- policy.yaml --
      apiVersion: security.istio.io/v1
      kind: AuthorizationPolicy
      metadata: {name: web, namespace: shop}
      spec: {action: DENY, rules: [{from: [{source: {notRequestPrincipals: ["*"]}}]}]}
      """,
    further: """
      # not assessed: the policy may be elsewhere
      -- Deployment --
      """,
    judging: requestAuthentications
  ) { subject, cluster in
    let own = subject.object
    let selector = own.spec["selector"]["matchLabels"]
    let isRequired = subject.demands.contains { policy in
      !allowsEveryone(policy)
        && policy.spec["selector"]["matchLabels"].entries.allSatisfy {
          selector[$0.key]?.text == $0.value.text
        }
        && policy.spec["targetRefs"].items.map { $0["name"]?.text }
          == own.spec["targetRefs"].items.map { $0["name"]?.text }
    }
    if isRequired { return .passes }
    if subject.hasPolicies {
      return .notAssessed(missing: .other("a manual review of the AuthorizationPolicies"))
    }
    return cluster.isWhole
      ? .fails("checks tokens, but no AuthorizationPolicy requires one")
      : .notAssessed(missing: .objects("AuthorizationPolicy"))
  }

  private struct TokenCheck: ObjectSubject {
    let object: Object
    /// The policies of its namespace and of the whole mesh that speak of tokens.
    let demands: [Object]
    /// Whether any policy may apply to its pods, or to those behind its gateway.
    let hasPolicies: Bool
  }

  private static func requestAuthentications(_ cluster: Cluster) -> [TokenCheck] {
    // The namespace of Istio stands for the whole mesh.
    func place(_ object: Object) -> String? {
      object.namespace?.hasSuffix("istio-system") == true ? nil : object.namespace
    }
    let policies = cluster.objects("AuthorizationPolicy", group: "security.istio.io").filter {
      $0.annotations["istio.io/dry-run"] != "true"
    }
    let places = Set(policies.map(place))
    let demands = Dictionary(grouping: policies.filter(speaksOfTokens), by: place)
    return cluster.objects("RequestAuthentication", group: "security.istio.io").map { object in
      let own = place(object)
      return TokenCheck(
        object: object,
        demands: Array(demands[own, default: []].prefix(50) + demands[nil, default: []].prefix(50)),
        hasPolicies: own == nil ? !policies.isEmpty : places.contains(own) || places.contains(nil))
    }
  }

  /// Any one rule is enough, so a dash too many opens it (istio.io, "Security Problems").
  private static func allowsEveryone(_ policy: Object) -> Bool {
    policy.spec["action"]?.text ?? "ALLOW" == "ALLOW"
      && policy.spec["rules"].items.contains { rule in
        let operations = rule["to"].items.map { $0["operation"] }
        return rule["from"] == nil && rule["when"] == nil
          && operations.allSatisfy {
            $0.entries.map(\.key) == ["methods"] && $0["methods"].items.map(\.text) != ["OPTIONS"]
          }
      }
  }

  private static func speaksOfTokens(_ policy: Object) -> Bool {
    (policy.spec?.descendants(limit: 500).flatMap(\.node.entries) ?? []).contains {
      $0.key.hasSuffix("equestPrincipals") || $0.value.text?.hasPrefix("request.auth.") == true
    }
  }
}
