import Inventory
import Kubernetes
import Text
import YAML

extension APIServer {
  static let auditSecrets = Rule(
    "apiserver/audit-secrets",
    title: "The audit log does not contain Secret data",
    problem: "Audit log contains Secret data",
    severity: .medium,
    why: """
      At level Request or RequestResponse, the audit log contains Secrets, ConfigMaps and tokens \
      in plain text. Audit logs are often sent to systems that many people can read.
      """,
    fix: """
      Record secrets, configmaps, serviceaccounts/token and tokenreviews at level: Metadata, in a \
      rule before the more general rules.
      """,
    aliases: ["CIS 3.2.2"],
    examples: """
      # passes
      -- Policy --
      rules:
      - level: Metadata
        resources:
        - {group: "", resources: [secrets, configmaps, serviceaccounts/token]}
        - {group: authentication.k8s.io, resources: [tokenreviews]}
      - level: RequestResponse
      # fails
      -- Policy --
      rules:
      - ↓level: RequestResponse
      - level: Metadata
      """,
    further: """
      # passes: read requests contain no Secret data, only their responses do
      -- Policy --
      rules:
      - level: Request
        verbs: [get, list, watch]
      - level: Metadata
      # fails
      -- Policy --
      rules:
      - ↓level: Request
        resources: [{group: "", resources: [secrets, pods]}]
      - level: Metadata
      # passes: only the response contains the token
      -- Policy --
      rules:
      - level: Request
        resources: [{group: "", resources: [serviceaccounts/token]}]
      - level: Metadata
      # fails
      -- Policy --
      rules:
      - ↓level: RequestResponse
        verbs: [get]
        resources: [{group: "", resources: [configmaps]}]
      - level: Metadata
      # fails
      -- Policy --
      rules:
      - ↓level: Request
        resources: [{group: authentication.k8s.io}]
      - level: Metadata
      """,
    judging: \.auditPolicies
  ) { object, _ in
    let policy = AuditPolicyDocument(object: object)
    for caller in AuditedRequest.Caller.allCases {
      for (resource, request) in revealing(caller) {
        let level = policy.level(of: request)
        let isInResponse =
          request.verb == "get" || request.verb == "list" || request.subresource == "token"
        guard level == "RequestResponse" || (level == "Request" && !isInResponse) else { continue }
        return .fails(
          "records the content of \(resource) (level: \(level))",
          at: policy.rule(for: request)?.location)
      }
    }
    return .passes
  }

  private static func revealing(_ caller: AuditedRequest.Caller) -> [(String, AuditedRequest)] {
    let verbs = ["get", "list", "create", "update", "patch"]
    let review = AuditedRequest(
      caller, "create", "tokenreviews", group: "authentication.k8s.io", namespace: "")
    let token = AuditedRequest(caller, "create", "serviceaccounts", subresource: "token")
    return verbs.map { ("Secrets", AuditedRequest(caller, $0, "secrets")) }
      + [("tokens", token), ("tokens", review)]
      + verbs.map { ("ConfigMaps", AuditedRequest(caller, $0, "configmaps")) }
  }
}
