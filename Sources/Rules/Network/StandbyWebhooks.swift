import Inventory
import Kubernetes
import YAML

extension Network {
  static let standbyWebhooks = Rule(
    "network/standby-webhooks",
    title: "Fail-closed webhooks have at least two replicas",
    problem: "Fail-closed webhook with one replica",
    severity: .medium, urgency: .fragile,
    why: """
      While the only replica of a fail-closed webhook is down, the API server rejects every \
      request that the webhook should check. This blocks rollouts, scaling and repairs.
      """,
    fix: "Run at least two replicas on different nodes, with a PodDisruptionBudget.",
    aliases: ["C-0036", "C-0039"],
    examples: """
      -- Service --
      spec.ports: [{port: 443}]
      -- ValidatingWebhookConfiguration --
      webhooks:
      - name: ↓guard.shop.example
        rules: [{apiGroups: [apps], operations: [CREATE], resources: [deployments]}]
        clientConfig: {service: {name: web, namespace: shop}}
      -- Deployment --
      spec.replicas: 1
      # passes
      -- Deployment --
      spec.replicas: 2
      # fails
      """,
    further: """
      # not applicable
      -- ValidatingWebhookConfiguration --
      webhooks:
      - name: guard.shop.example
        rules: [{apiGroups: [apps], operations: [CREATE], resources: [deployments]}]
        clientConfig: {service: {name: web, namespace: shop}}
        failurePolicy: Ignore
      # fails: reported once per Service
      -- ValidatingWebhookConfiguration --
      webhooks:
      - name: ↓guard.shop.example
        rules: [{apiGroups: [apps], operations: [CREATE], resources: [deployments]}]
        clientConfig: {service: {name: web, namespace: shop}}
      - name: more.shop.example
        rules: [{apiGroups: [apps]}]
        clientConfig: {service: {name: web, namespace: shop}}
      # not applicable: only affects its own resources
      -- ValidatingWebhookConfiguration --
      webhooks:
      - name: guard.shop.example
        rules: [{apiGroups: [shop.example], operations: [CREATE], resources: [carts]}]
        clientConfig: {service: {name: web, namespace: shop}}
      # not assessed
      -- no Service --
      """,
    judging: \.firstWebhooks
  ) { webhook, cluster in
    // network/webhook-failure-policy reports webhooks that can block their own or system pods.
    if mayStopItself(webhook, in: cluster) { return .notApplicable }
    if webhook.node["clientConfig"]["service"].given == nil { return .passes }
    guard let backend = cluster.traffic.backends(of: webhook).first else {
      return .notAssessed(missing: .other("the workload that serves the webhook"))
    }
    if backend.isReplica { return .notAssessed(missing: .controllers) }
    guard let replicas = cluster.leastReplicas(of: backend), replicas < 2 else { return .passes }
    return .fails(
      "fails closed, but has fewer than two replicas",
      related: [Related("the workload that serves it", at: backend.location)])
  }

  /// Whether it judges resources of Kubernetes itself, and not only those of its own program.
  fileprivate static func isCommon(_ webhook: AdmissionWebhook) -> Bool {
    webhook.node["rules"].items.contains { rule in
      rule["apiGroups"].items.contains { group in
        let name = group.text ?? ""
        return name == "*" || !name.contains(".") || common.contains(name)
      }
    }
  }

  /// Groups of Kubernetes' own API that have a dot.
  private static let common: Set<String> = [
    "networking.k8s.io", "rbac.authorization.k8s.io", "storage.k8s.io", "coordination.k8s.io",
    "discovery.k8s.io", "admissionregistration.k8s.io", "apiextensions.k8s.io",
    "certificates.k8s.io", "scheduling.k8s.io", "authentication.k8s.io", "authorization.k8s.io",
  ]
}

extension Cluster {
  /// The fail-closed webhooks, one for each configuration and Service.
  fileprivate var firstWebhooks: [AdmissionWebhook] {
    var seen: Set<String> = []
    return traffic.admissionWebhooks.filter { webhook in
      let service = webhook.node["clientConfig"]["service"]
      let key =
        "\(webhook.object.location) \(service["namespace"]?.text ?? "")/\(service["name"]?.text ?? "")"
      return webhook.refusesWhenDown && Network.isCommon(webhook) && seen.insert(key).inserted
    }
  }
}
