import Inventory
import Kubernetes
import Text
import YAML

extension APIServer {
  static let matchingRules = Rule(
    "apiserver/matching-rules",
    title: "Admission and audit rules name resources that exist",
    problem: "Admission or audit rule misses its resource",
    severity: .medium, urgency: .other,
    why: """
      A singular name or the wrong API group never matches a request. The API server accepts such \
      a rule, but does not apply the webhook, admission policy or audit level to that resource.
      """,
    fix: """
      Use the plural name and the API group that kubectl api-resources shows. Test the change \
      first, because a webhook or admission policy may then reject requests that it did not see before. \
      In an audit policy, check the level first: None drops the events, and levels above Metadata \
      write the values of Secrets to the log.
      """,
    examples: """
      # passes
      -- ValidatingWebhookConfiguration --
      webhooks: [{name: a.example.com, rules: [{apiGroups: ["", apps], resources: [pods, deployments]}]}]
      # fails
      -- ValidatingWebhookConfiguration --
      webhooks: [{name: a.example.com, rules: [↓{apiGroups: [""], resources: [deployments]}]}]
      """,
    further: """
      # fails
      -- ValidatingAdmissionPolicy no-root --
      spec: {matchConstraints: {resourceRules: [↓{apiGroups: [""], resources: [pod]}]}}
      # fails
      -- Policy --
      rules: [{level: Request, resources: [↓{resources: [deployments]}]}]
      # passes: another rule covers everything
      -- ValidatingWebhookConfiguration --
      webhooks:
      - name: a.example.com
        rules: [{apiGroups: [""], resources: [pod]}, {apiGroups: ["*"], resources: ["*/*"]}]
      # passes: another rule covers the whole group
      -- Policy --
      rules: [{level: Request, resources: [{resources: [deployments]}, {group: apps}]}]
      """,
    judging: \.requestFilters
  ) { object, _ in
    // Both compare names exactly (apiserver `pkg/admission/plugin/webhook/predicates/rules/rules.go`
    // and `pkg/audit/policy/checker.go`).
    var lists: [Node?] = object.node["webhooks"].items.map { $0["rules"] }
    lists.append(object.spec["matchConstraints"]["resourceRules"])
    lists.append(object.spec["matchResources"]["resourceRules"])
    let admitted: [Node] = lists.flatMap { $0.items }
    let audited: [Node] = object.node["rules"].items.flatMap { $0["resources"].items }
    let rules: [PolicyRule] = admitted.map { PolicyRule($0) } + audited.map(auditedResources)
    // Unlike in RBAC, this matches all resources and subresources.
    if rules.contains(where: { $0.resources.contains("*/*") && $0.apiGroups.contains("*") }) {
      return .passes
    }
    return rules.isEmpty ? .notApplicable : rules.misnamedResource ?? .passes
  }

  private static func auditedResources(_ node: Node) -> PolicyRule {
    let names: [String] = node["resources"].items.compactMap(\.text)
    return PolicyRule(
      verbs: [], apiGroups: [node["group"]?.text ?? ""], resources: names.isEmpty ? ["*"] : names,
      resourceNames: [], nonResourceURLs: [], at: node.location)
  }
}

extension Cluster {
  fileprivate var requestFilters: [Object] {
    objects.filter { $0.group == "admissionregistration.k8s.io" } + auditPolicies
  }
}
