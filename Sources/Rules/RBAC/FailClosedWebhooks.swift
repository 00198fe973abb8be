import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension RBAC {
  static let failClosedWebhooks = Rule(
    "rbac/fail-closed-webhooks",
    title: "Authorization webhooks deny requests when they are unavailable",
    problem: "Authorization webhook fails open",
    severity: .medium,
    why: """
      With failurePolicy: NoOpinion, an attacker who makes the webhook unavailable can get \
      requests through that only the webhook would deny. A long timeout delays every request while \
      the webhook is unresponsive.
      """,
    fix: """
      First set matchConditionSubjectAccessReviewVersion: v1, and add matchConditions that exclude \
      the users that need access while the webhook is down: the control plane with \
      "!request.user.startsWith('system:kube-')", its controllers with \
      "!('system:serviceaccounts:kube-system' in request.groups)", and likewise system:nodes and \
      your administrators. Keep the double quotes. The webhook no longer grants these users \
      anything, so they need role bindings. Then set failurePolicy: Deny and timeout: 3s.
      """,
    examples: """
      # passes
      apiVersion: apiserver.config.k8s.io/v1
      kind: AuthorizationConfiguration
      authorizers:
      - {type: Node, name: node}
      - type: Webhook
        name: guard
        webhook: {failurePolicy: Deny}
      - {type: RBAC, name: rbac}
      # fails
      apiVersion: apiserver.config.k8s.io/v1
      kind: AuthorizationConfiguration
      authorizers:
      - {type: Node, name: node}
      - type: Webhook
        name: guard
        webhook:
          failurePolicy: ↓NoOpinion
      - {type: RBAC, name: rbac}
      """,
    further: """
      # fails
      apiVersion: apiserver.config.k8s.io/v1
      kind: AuthorizationConfiguration
      authorizers:
      - type: Webhook
        name: guard
        webhook:
          failurePolicy: Deny
          timeout: ↓30s
      - {type: RBAC, name: rbac}
      # passes: a request that no authorizer allows is denied
      apiVersion: apiserver.config.k8s.io/v1
      kind: AuthorizationConfiguration
      authorizers:
      - {type: Node, name: node}
      - type: Webhook
        name: guard
        webhook: {failurePolicy: NoOpinion}
      # not applicable
      apiVersion: apiserver.config.k8s.io/v1
      kind: AuthorizationConfiguration
      authorizers: [{type: Node, name: node}, {type: RBAC, name: rbac}]
      """,
    judging: \.authorizationConfigurations
  ) { configuration, _ in
    let authorizers = configuration.node["authorizers"].items
    let webhooks = authorizers.enumerated().filter { $0.element["type"]?.text == "Webhook" }
    if webhooks.isEmpty { return .notApplicable }
    for (index, authorizer) in webhooks {
      let webhook = authorizer["webhook"]
      let name = authorizer["name"]?.text ?? "webhook"
      if let policy = webhook["failurePolicy"], policy.text == "NoOpinion",
        index + 1 < authorizers.count
      {
        return .fails("skips authorizer \(name) when it is unavailable", at: policy.location)
      }
      // The API server's validation allows at most 30s.
      if let timeout = webhook["timeout"], let seconds = timeout.text.flatMap(GoValue.seconds),
        seconds > 10
      {
        return .fails("waits up to \(timeout.text ?? "") for \(name)", at: timeout.location)
      }
    }
    return .passes
  }
}
