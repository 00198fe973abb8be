import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let narrowWebhooks = Rule(
    "network/narrow-webhooks",
    title: "Fail-closed webhooks exclude the resources that the control plane needs",
    problem: "Webhook outage can stop the control plane",
    severity: .high, urgency: .fragile,
    why: """
      While the webhook is down, lease renewals and other writes that nodes and controllers \
      depend on fail. Nodes then appear NotReady, and the controllers that would \
      repair the cluster lose their leader lease.
      """,
    fix: """
      Limit the webhook's rules to the resources that it checks, and leave out leases, events, \
      nodes, nodes/status, pods/binding, endpointslices, serviceaccounts/token, tokenreviews and \
      subjectaccessreviews. If that is not possible, exclude them with matchConditions: a namespaceSelector does not \
      exclude cluster-scoped resources.
      """,
    aliases: ["SEC030"],
    traits: [.design],
    examples: """
      # passes
      -- ValidatingWebhookConfiguration --
      webhooks:
      - name: guard.example.com
        failurePolicy: Fail
        rules: [{apiGroups: [apps], operations: [CREATE, UPDATE], resources: [deployments]}]
      # fails
      -- ValidatingWebhookConfiguration --
      webhooks:
      - name: ↓guard.example.com
        failurePolicy: Fail
        rules: [{apiGroups: ["*"], operations: [CREATE, UPDATE], resources: ["*"]}]
      """,
    further: """
      # fails: kubelets and controllers get no tokens
      -- ValidatingWebhookConfiguration --
      webhooks:
      - name: ↓guard.example.com
        rules: [{apiGroups: [""], operations: [CREATE], resources: [serviceaccounts/token]}]
      # passes
      -- ValidatingWebhookConfiguration --
      webhooks:
      - name: guard.example.com
        failurePolicy: Ignore
        rules: [{apiGroups: ["*"], operations: [CREATE, UPDATE], resources: ["*"]}]
      # fails
      -- ValidatingWebhookConfiguration --
      webhooks:
      - name: ↓guard.example.com
        failurePolicy: Fail
        rules: [{apiGroups: [coordination.k8s.io], operations: ["*"], resources: [leases]}]
      # fails
      -- ValidatingWebhookConfiguration --
      webhooks:
      - name: ↓guard.example.com
        failurePolicy: Fail
        rules: [{apiGroups: [""], operations: [CREATE, UPDATE], resources: [nodes/status]}]
      # fails
      -- ValidatingWebhookConfiguration --
      webhooks:
      - name: ↓guard.example.com
        failurePolicy: Fail
        rules: [{apiGroups: [authentication.k8s.io], operations: ["*"], resources: [tokenreviews]}]
      # passes: limited to labelled namespaces
      -- ValidatingWebhookConfiguration --
      webhooks:
      - name: guard.example.com
        failurePolicy: Fail
        namespaceSelector: {matchLabels: {guarded: 'yes'}}
        rules: [{apiGroups: ["*"], operations: [CREATE, UPDATE], resources: ["*"], scope: Namespaced}]
      # fails: nodes have no namespace, so the selector does not exclude them
      -- ValidatingWebhookConfiguration --
      webhooks:
      - name: ↓guard.example.com
        failurePolicy: Fail
        namespaceSelector: {matchLabels: {guarded: 'yes'}}
        rules: [{apiGroups: ["*"], operations: [CREATE, UPDATE], resources: ["*"]}]
      # fails: the leases of nodes are in the namespace kube-node-lease
      -- ValidatingWebhookConfiguration --
      webhooks:
      - name: ↓guard.example.com
        failurePolicy: Fail
        namespaceSelector:
          matchExpressions:
          - {key: kubernetes.io/metadata.name, operator: NotIn, values: [kube-system, guard]}
        rules: [{apiGroups: ["*"], operations: ["*"], resources: ["*/*"], scope: Namespaced}]
      # passes
      -- ValidatingWebhookConfiguration --
      webhooks:
      - name: guard.example.com
        failurePolicy: Fail
        namespaceSelector:
          matchExpressions:
          - key: kubernetes.io/metadata.name
            operator: NotIn
            values: [kube-system, kube-node-lease, guard]
        rules: [{apiGroups: ["*"], operations: ["*"], resources: ["*/*"], scope: Namespaced}]
      # not assessed: the conditions may exclude them
      -- ValidatingWebhookConfiguration --
      webhooks:
      - name: guard.example.com
        failurePolicy: Fail
        matchConditions: [{name: a, expression: "!('system:nodes' in request.userInfo.groups)"}]
        rules: [{apiGroups: ["*"], operations: ["*"], resources: ["*"]}]
      # passes: the selector asks for a label that leases do not have
      -- ValidatingWebhookConfiguration --
      webhooks:
      - name: guard.example.com
        failurePolicy: Fail
        objectSelector: {matchLabels: {guarded: 'yes'}}
        rules: [{apiGroups: ["*"], operations: ["*"], resources: ["*"]}]
      # fails: the condition exempts only one person
      -- ValidatingWebhookConfiguration --
      webhooks:
      - name: ↓guard.example.com
        rules: [{apiGroups: ["*"], operations: ["*"], resources: ["*"]}]
        matchConditions: [{name: emergency, expression: "request.userInfo.username != 'rescue'"}]
      """,
    judging: \.traffic.admissionWebhooks
  ) { webhook, cluster in
    guard webhook.refusesWhenDown, webhook.selects(Labels(nil)) else { return .passes }
    var isUnknown = false
    var faults = Faults()
    for resource in vital where resource.isSeen(by: webhook) {
      // network/webhook-failure-policy reports these where one pod serves the webhook.
      if resource.name == "pods/binding", webhook.seesPods || !isReplicated(webhook, in: cluster) {
        continue
      }
      // The fix for the others takes tokens out too.
      if resource.name == "serviceaccounts/token", faults.verdict != nil { continue }
      let reached = resource.namespaces.map { cluster.traffic.isSent(to: webhook, from: $0) }
      if reached.contains(true) || reached.isEmpty {
        guard webhook.node["matchConditions"].items.allSatisfy(exemptsOnePerson) else {
          return .notAssessed(missing: .other("a manual review of the webhook's matchConditions"))
        }
        faults.add(
          Verdict.fails("blocks all writes to \(resource.name) while it is down"), as: resource.name
        )
      }
      isUnknown = isUnknown || reached.contains(nil)
    }
    if let found = faults.verdict { return found }
    return isUnknown ? .notAssessed(missing: .objects("Namespace")) : .passes
  }

  /// Whether the condition is `request.userInfo.username != 'NAME'`, of no part of Kubernetes.
  private static func exemptsOnePerson(_ condition: Node) -> Bool {
    let words = (condition["expression"]?.text ?? "").pieces(atAnyOf: " \n")
    return words.count == 3 && words[0] == "request.userInfo.username" && words[1] == "!="
      && ["'", "\""].contains(words[2].prefix(1)) && !words[2].holds("system:")
  }

  private static func isReplicated(_ webhook: AdmissionWebhook, in cluster: Cluster) -> Bool {
    cluster.traffic.backends(of: webhook).first.map(cluster.keepsSeveral) ?? false
  }

  private static let vital = [
    VitalResource("leases", in: "coordination.k8s.io", of: ["kube-node-lease", "kube-system"]),
    VitalResource("nodes/status"), VitalResource("nodes"),
    VitalResource("pods/binding", of: ["kube-system"], by: "CREATE"),
    VitalResource("endpointslices", in: "discovery.k8s.io", of: ["kube-system"]),
    VitalResource("events", of: ["kube-system"]),
    VitalResource("tokenreviews", in: "authentication.k8s.io", by: "CREATE"),
    VitalResource("subjectaccessreviews", in: "authorization.k8s.io", by: "CREATE"),
    VitalResource("serviceaccounts/token", of: ["kube-system"], by: "CREATE"),
  ]
}

/// A resource that nodes or the control plane must be able to write at any time.
private struct VitalResource {
  let name: String
  let group: String
  /// Where the objects are without which the cluster stops; none for those without a namespace.
  let namespaces: [String]
  let operation: String

  init(
    _ name: String, in group: String = "", of namespaces: [String] = [],
    by operation: String = "UPDATE"
  ) {
    self.name = name
    self.group = group
    self.namespaces = namespaces
    self.operation = operation
  }

  func isSeen(by webhook: AdmissionWebhook) -> Bool {
    webhook.sees(operation, name, in: group, isNamespaced: !namespaces.isEmpty)
  }

}
