import Inventory
import Kubernetes
import YAML

extension Network {
  static let restartableWebhooks = Rule(
    "network/restartable-webhooks",
    title: "Admission webhooks do not intercept their own pods",
    problem: "Webhook blocks its own restart",
    severity: .medium, urgency: .fragile,
    why: """
      If all of the webhook's pods are gone, such as after replacing the nodes, new ones are \
      rejected because the webhook is down. To recover, you must delete the webhook configuration.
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
      "must be running to admit its own pods",
      related: [Related("the workload that serves it", at: backend.location)])
  }
}
