import Inventory
import Kubernetes
import YAML

extension Network {
  static let matchingPolicies = Rule(
    "network/matching-policies",
    title: "NetworkPolicies select existing pods",
    problem: "NetworkPolicy selects no pods",
    severity: .low,
    why: """
      A NetworkPolicy that selects no pods has no effect, so the pods that it was meant for stay \
      unprotected.
      """,
    fix: """
      Set podSelector to the pod labels. Delete the policy only if no matching pods will be \
      created later. Check the rules first: once the policy selects pods, it blocks any traffic \
      that is not explicitly allowed.
      """,
    aliases: [
      "networkpolicy-targets-pod", "dangling-networkpolicy", "POP-1200", "C-0299", "NET023",
    ],
    needs: [.manifests],
    examples: """
      -- Deployment --
      # passes
      -- NetworkPolicy --
      spec.podSelector.matchLabels: {app: web}
      # fails
      -- NetworkPolicy --
      spec.podSelector: ↓{matchLabels: {app: wbe}}
      """,
    further: """
      # not applicable: these pods exist only during a renewal
      -- NetworkPolicy --
      spec.podSelector.matchLabels: {acme.cert-manager.io/http01-solver: "true"}
      # passes
      -- NetworkPolicy all --
      spec.podSelector: {}
      # passes: one member of a StatefulSet
      -- StatefulSet db --
      -- NetworkPolicy --
      spec.podSelector: {matchLabels: {statefulset.kubernetes.io/pod-name: db-1}}
      # not assessed: an application creates Jobs
      -- Deployment runner --
      spec.template.spec.serviceAccountName: runner
      -- Role jobs --
      rules: [{apiGroups: [batch], resources: [jobs], verbs: [create]}]
      -- RoleBinding jobs --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: jobs}
      subjects: [{kind: ServiceAccount, name: runner, namespace: shop}]
      -- NetworkPolicy --
      spec.podSelector: {matchLabels: {role: sandbox}}
      # not assessed: the pods may be in another folder
      -- b/policy.yaml --
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: web, namespace: shop}
      spec: {podSelector: {matchLabels: {app: wbe}}}
      """,
    judging: \.traffic.networkPolicies
  ) { policy, cluster in
    guard let selector = LabelSelector(policy.spec["podSelector"]) else { return .notApplicable }
    if !cluster.workloads(selectedBy: selector, of: policy).isEmpty { return .passes }
    // cert-manager runs its solvers only while it renews a certificate.
    let solver = "acme.cert-manager.io/http01-solver"
    if selector.isEmpty
      || selector.keys.contains(solver) && selector.matches({ $0 == solver ? "true" : nil })
    {
      return .notApplicable
    }
    guard cluster.isClosed(around: policy),
      cluster.isWhole || !cluster.hasUnrenderedChart(in: policy.namespace)
    else {
      return .notAssessed(missing: .wholeCluster)
    }
    if !cluster.isWhole, cluster.access.mayCreatePods(beside: policy),
      cluster.misspelt(Labels(selector.node["matchLabels"]), of: policy) == nil
    {
      return .notAssessed(missing: .wholeCluster)
    }
    return .fails("selects no pods", at: selector.node.location).missing(labels: selector.node)
  }
}
