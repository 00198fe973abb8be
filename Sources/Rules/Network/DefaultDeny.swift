import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let defaultDeny = Rule(
    "network/default-deny",
    title: "Namespaces have a default-deny NetworkPolicy",
    problem: "No default-deny NetworkPolicy",
    severity: .medium,
    why: """
      Without a default-deny policy, a single compromised pod can connect to every database and \
      internal endpoint in the cluster.
      """,
    fix: fixForDenial,
    aliases: [
      "CIS 5.3.2", "netpols", "configure_network_policies_namespaces", "network-policy-deny-all",
      "add-network-policy", "C-0206", "C-0049", "C-0054", "C-0260", "C-0030", "CKV2_K8S_6",
      "NET004",
      "missingNetworkPolicy", "pod-networkpolicy", "non-isolated-pod", "require-netpol",
      "check_default_deny_policy_exists", "POP-1204",
    ],
    needs: [.manifests],
    examples: """
      # passes
      -- Deployment --
      -- NetworkPolicy deny --
      spec: {podSelector: {}, policyTypes: [Ingress]}
      # fails
      -- Deployment ↓web --
      -- NetworkPolicy open --
      spec: {podSelector: {}, ingress: [{}]}
      """,
    further: """
      # fails: Kyverno adds a policy only to other namespaces
      -- Deployment ↓web --
      -- NetworkPolicy open --
      spec: {podSelector: {}, ingress: [{}]}
      -- kyverno.yaml --
      apiVersion: kyverno.io/v1
      kind: ClusterPolicy
      metadata: {name: deny}
      spec:
        rules:
        - match: {any: [{resources: {kinds: [Namespace], names: ["ci-*"]}}]}
          generate: {kind: NetworkPolicy, data: {spec: {podSelector: {}, policyTypes: [Ingress]}}}
      # not assessed: Kyverno adds a policy to each namespace
      -- Deployment --
      -- NetworkPolicy open --
      spec: {podSelector: {}, ingress: [{}]}
      -- kyverno.yaml --
      apiVersion: kyverno.io/v1
      kind: ClusterPolicy
      metadata: {name: deny}
      spec: {rules: [{generate: {kind: NetworkPolicy, data: {spec: {podSelector: {}, policyTypes: [Ingress]}}}}]}
      # passes
      -- Deployment --
      -- NetworkPolicy same-namespace --
      spec: {podSelector: {}, ingress: [{from: [{podSelector: {}}]}]}
      # passes, complete
      -- Deployment --
      -- input.yaml --
      apiVersion: cilium.io/v2
      kind: CiliumClusterwideNetworkPolicy
      metadata: {name: deny}
      spec: {endpointSelector: {}, ingress: [{}]}
      # passes, complete: it selects the pods of every namespace but one
      -- Deployment --
      -- input.yaml --
      apiVersion: cilium.io/v2
      kind: CiliumClusterwideNetworkPolicy
      metadata: {name: deny}
      spec:
        endpointSelector:
          matchExpressions:
          - {key: "k8s:io.kubernetes.pod.namespace", operator: NotIn, values: [kube-system]}
        ingress: [{fromEntities: [health]}]
      # fails, complete: the policy is for another namespace
      -- Deployment ↓web --
      -- input.yaml --
      apiVersion: projectcalico.org/v3
      kind: GlobalNetworkPolicy
      metadata: {name: deny}
      spec: {namespaceSelector: projectcalico.org/name == 'bank', types: [Ingress]}
      # fails, complete: it allows everything
      -- Deployment --
      -- input.yaml --
      apiVersion: cilium.io/v2
      kind: CiliumClusterwideNetworkPolicy
      metadata: {name: open}
      spec: {endpointSelector: {}, ingress: [↓{fromEntities: [all]}]}
      # passes: it selects the pods of every workload
      -- Deployment --
      -- NetworkPolicy --
      spec: {podSelector: {matchLabels: {app: web}}, ingress: []}
      # passes: one workload is open on purpose
      -- Deployment --
      -- NetworkPolicy --
      spec: {podSelector: {matchLabels: {app: web}}, ingress: [{}]}
      # fails, complete
      -- Deployment --
      -- Namespace ↓shop --
      # not assessed: the policies may be in another input
      -- Deployment --
      -- Namespace --
      # not applicable
      -- Deployment kube-system/web --
      # passes, complete: it selects the pods by their service account
      -- Deployment --
      spec.template.spec.serviceAccountName: web
      -- input.yaml --
      apiVersion: cilium.io/v2
      kind: CiliumClusterwideNetworkPolicy
      metadata: {name: deny}
      spec: {endpointSelector: {matchLabels: {io.cilium.k8s.policy.serviceaccount: web}}, ingress: [{}]}
      # passes: the namespace that kustomize gives to a policy for the whole cluster has no effect
      -- Deployment --
      -- NetworkPolicy other --
      spec.podSelector: {matchLabels: {app: other}}
      -- cilium.yaml --
      apiVersion: cilium.io/v2
      kind: CiliumClusterwideNetworkPolicy
      metadata: {name: deny, namespace: kube-system}
      spec: {endpointSelector: {}, ingress: [{fromEntities: [host]}]}
      # fails: it admits every pod of the cluster
      -- Deployment ↓web --
      -- NetworkPolicy open --
      spec: {podSelector: {}, ingress: [{from: [{namespaceSelector: {}}]}]}
      """,
    judging: \.namespaces
  ) { namespace, cluster in
    if namespace.isSystem { return .notApplicable }
    if namespace.name.isEmpty {
      return .notAssessed(missing: .other("the namespace of the workloads"))
    }
    if let rule = cluster.traffic.pluginRule(opening: namespace.name) {
      return .fails(
        "is open to all pods of the cluster through a Cilium policy, which no NetworkPolicy can restrict",
        at: rule.location,
        fix:
          "This rule may also serve other namespaces. First allow the connections that all pods it selects need, including DNS. Only then remove it, and keep a policy that denies ingress by default."
      )
    }
    if namespace.networkPolicies.contains(where: isolatesNamespace) { return .passes }
    if isolatesEachWorkload(namespace, in: cluster) { return .passes }
    guard cluster.isWhole || !namespace.networkPolicies.isEmpty else {
      return .notAssessed(missing: .wholeCluster)
    }
    if !cluster.isWhole, isGenerated(for: namespace.name, in: cluster) {
      return generatedPolicies
    }
    let lack =
      namespace.networkPolicies.isEmpty
      ? "limits ingress to its pods" : "selects all pods and denies ingress by default"
    let solves = cluster.certManagerIssuers.prefix(50).contains {
      $0.spec["acme"]["solvers"].items.contains { $0["http01"] != nil }
    }
    return .fails(
      "has no NetworkPolicy that \(lack)", fix: solves ? fixForDenial.adding(aboutSolvers) : nil
    )
    .missing("NetworkPolicy", in: namespace.name)
  }

  private static let fixForDenial: Fix = """
    Find out which connections the pods need. Then apply a NetworkPolicy with podSelector: {} \
    and policyTypes: [Ingress] together with policies that allow these connections.
    """

  /// cert-manager.io, "Best Practice", network requirements.
  private static let aboutSolvers = """
    To renew certificates, the ingress controller must also reach port 8089 of pods with the label \
    acme.cert-manager.io/http01-solver.
    """

  /// Whether Kyverno may generate a policy for all pods of the namespace.
  private static func isGenerated(for name: String, in cluster: Cluster) -> Bool {
    cluster.generatingRules.contains { rule in
      let spec: Node? = rule["generate"]["data"]["spec"]
      func isNamed(by node: Node) -> Bool {
        guard let text = node.text, !text.holds("{{") else { return true }
        return Glob(text.utf8).matches(Array(name.utf8)[...])
      }
      let match: Node? = rule["match"]
      let filters: [Node?] = (match["any"].items + match["all"].items).map { $0["resources"] }
      let isMatched = (filters.isEmpty ? [match["resources"]] : filters).contains {
        $0["names"].items.isEmpty || $0["kinds"].items.contains { $0.text != "Namespace" }
          || $0["names"].items.contains(where: isNamed)
      }
      return isMatched && rule["generate"]["namespace"].map(isNamed) ?? true
        && spec["podSelector"].entries.isEmpty
        && !spec["ingress"].items.contains { $0.entries.isEmpty }
        && spec["policyTypes"].items.contains { $0.text == "Ingress" }
        && rule["exclude"]?.descendants().contains { $0.node.text == name } != true
    }
  }

  /// Whether the policies together isolate the pods of every workload.
  private static func isolatesEachWorkload(_ namespace: NamespaceView, in cluster: Cluster) -> Bool
  {
    var isolated: Set<Location> = []
    for policy in namespace.networkPolicies where NetworkReach.limits(policy, .ingress) {
      // Who opens the pods of one workload to all has decided it.
      guard let selector = LabelSelector(podsOf: policy),
        limitsIngress(policy) || !selector.isEmpty
      else { continue }
      isolated.formUnion(cluster.workloads(selectedBy: selector, of: policy).map(\.location))
    }
    return namespace.workloads.allSatisfy {
      isolated.contains($0.location) || cluster.traffic.isIsolatedByPlugin($0)
    }
  }

  /// Whether the policy isolates the pods that it selects for ingress.
  private static func limitsIngress(_ policy: Object) -> Bool {
    let types = policy.spec["policyTypes"].items.compactMap(\.text)
    return policy.group == "networking.k8s.io" && (types.isEmpty || types.contains("Ingress"))
      && !policy.spec["ingress"].items.contains { rule in
        let peers = rule["from"].items
        return rule.isMapping && rule["ports"].items.isEmpty
          && (peers.isEmpty || peers.contains(where: \.isEveryPod))
      }
  }

  /// Whether the policy isolates every pod of its namespace.
  private static func isolatesNamespace(_ policy: Object) -> Bool {
    guard let selector = LabelSelector(podsOf: policy), selector.isEmpty else {
      return false
    }
    return limitsIngress(policy)
  }
}
