import Inventory
import Kubernetes
import Text
import YAML

extension APIServer {
  static let auditPolicy = Rule(
    "apiserver/audit-policy",
    title: "The audit policy records security-relevant requests",
    problem: "Audit policy omits important requests",
    severity: .medium, urgency: .other,
    why: """
      An audit policy with gaps does not show who read a Secret, ran a command in a pod or changed \
      a role binding. Only the first rule that matches a request applies, and requests without a \
      matching rule are not recorded.
      """,
    fix: """
      Use level: None only for specific system users and health checks, and end the policy with a \
      rule that contains only level: Metadata.
      """,
    aliases: ["CIS 3.2.2", "C-0161", "audit_profile_set"],
    examples: """
      # passes
      -- Policy --
      rules:
      - level: Metadata
        resources: [{group: "", resources: [secrets]}]
      - level: Metadata
      # fails
      -- Policy --
      rules:
      - ↓level: None
        resources: [{group: "", resources: [secrets]}]
      - level: Metadata
      """,
    further: """
      # passes: routine requests of a certain system user need no record
      -- Policy --
      rules:
      - level: None
        users: [system:kube-proxy]
        verbs: [watch]
      - level: Metadata
      # passes
      -- Policy --
      rules:
      - level: None
        userGroups: [system:nodes]
        resources: [{group: ""}]
      - level: Metadata
      # passes
      -- Policy --
      rules:
      - level: None
        nonResourceURLs: [/healthz*]
      - level: Metadata
      # fails
      -- Policy --
      rules:
      - ↓level: None
      - level: Metadata
      # fails
      -- Policy --
      rules:
      - ↓level: None
        userGroups: [system:masters]
      - level: Metadata
      # fails
      -- Policy --
      rules:
      - ↓level: None
        resources: [{group: "", resources: ["pods/*"]}]
      - level: Metadata
      # fails
      -- Policy --
      rules:
      - level: Metadata
        verbs: [delete]
      - ↓level: None
      # fails: no rule matches the other requests
      -- ↓Policy --
      rules:
      - level: RequestResponse
        resources: [{group: rbac.authorization.k8s.io}]
      # fails
      -- Policy --
      omitStages: [RequestReceived, ↓ResponseComplete]
      rules: [{level: Metadata}, {level: Metadata}]
      """,
    judging: \.auditPolicies
  ) { object, _ in
    let policy = AuditPolicyDocument(object: object)
    let recorded = importantRequests.filter { policy.level(of: $0.request) != "None" }
    if recorded.isEmpty {
      return .fails("records nothing", at: policy.rules.first?.location ?? object.node.location)
    }
    for (request, name) in importantRequests where policy.level(of: request) == "None" {
      guard let rule = policy.rule(for: request) else {
        return .fails(
          "does not record \(name), because no rule matches these requests",
          at: object.node.location)
      }
      return .fails("does not record \(name)", at: rule.location)
    }
    for (request, _) in importantRequests {
      let stages = policy.omittedStages(of: request)
      guard let stage = stages.first(where: { $0.text == "ResponseComplete" }) else { continue }
      return .fails(
        "does not record the results of requests (omitStages: ResponseComplete)",
        at: stage.location, fix: "Remove ResponseComplete from omitStages.")
    }
    return .passes
  }

  /// The requests that matter in an investigation, with a name for each.
  private static let importantRequests: [(request: AuditedRequest, name: String)] = {
    let rbac = "rbac.authorization.k8s.io"
    var requests: [(request: AuditedRequest, name: String)] = [
      (.init(.administrator, "delete", "deployments", group: "apps"), "requests by system:masters"),
      (.init(.program, "create", "pods"), "requests by service accounts"),
    ]
    for caller in AuditedRequest.Caller.allCases {
      requests += [
        (.init(caller, "get", "secrets"), "who reads Secrets"),
        (.init(caller, "create", "pods", subresource: "exec"), "who runs commands in pods"),
        (
          .init(caller, "create", "clusterrolebindings", group: rbac, namespace: ""),
          "who changes role bindings"
        ),
        (.init(caller, "delete", "namespaces", namespace: ""), "who deletes namespaces"),
        (.init(caller, "create", "pods"), "who creates pods"),
      ]
    }
    let rest = AuditedRequest(.person, "create", "widgets", group: "shop.example.com")
    return requests + [(rest, "requests for other resources")]
  }()
}
