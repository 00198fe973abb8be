import Inventory
import Kubernetes
import YAML

extension Network {
  static let restartableWebhooks = Rule(
    "network/restartable-webhooks",
    title: "Admission webhooks do not admit their own pods",
    problem: "Webhook blocks its own restart",
    severity: .medium,
    why: """
      When all pods of the webhook are gone, as after replacing the nodes, new ones need its \
      approval and are refused. The cluster recovers only when somebody deletes the \
      configuration.
      """,
    fix: """
      Exclude the webhook's namespace and kube-system with a namespaceSelector on \
      kubernetes.io/metadata.name.
      """,
    examples: """
      -- Deployment --
      spec.replicas: 2
      -- Service --
      # passes
      -- ValidatingWebhookConfiguration --
      webhooks:
      - name: web.example.com
        clientConfig: {service: {name: web, namespace: shop}}
        rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
        namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: bank}}
      # fails
      -- ValidatingWebhookConfiguration --
      webhooks:
      - name: ↓web.example.com
        clientConfig: {service: {name: web, namespace: shop}}
        rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
      """,
    judging: \.traffic.admissionWebhooks
  ) { webhook, cluster in
    // network/webhook-failure-policy reports those with one replica.
    guard webhook.refusesWhenDown, webhook.seesPods, webhook.node["matchConditions"].items.isEmpty,
      let backend = cluster.traffic.backends(of: webhook).first, cluster.keepsSeveral(backend),
      let namespace = backend.namespace
    else { return .notApplicable }
    guard let isSent = cluster.traffic.isSent(to: webhook, from: namespace) else {
      return .notAssessed(missing: .objects("Namespace"))
    }
    guard isSent, webhook.selects(backend.template.labels) else { return .passes }
    return .fails(
      "has to admit the pods that serve it",
      related: [Related("the workload that serves it", at: backend.location)])
  }
}
