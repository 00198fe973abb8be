import Inventory
import Kubernetes
import Text
import YAML

extension Workloads {
  static let matchingAffinity = Rule(
    "workloads/matching-affinity",
    title: "Required pod affinity matches existing pods",
    problem: "Required pod affinity matches no pods",
    severity: .high, urgency: .broken,
    why: """
      A pod that must run alongside others stays Pending until a pod with matching labels exists. \
      Running pods are not affected, so the problem appears at the next rollout or drain.
      """,
    fix: """
      Copy the labels of the other pods into labelSelector. If they run in another namespace, add \
      it to the namespaces field. Alternatively, use preferred affinity.
      """,
    needs: [.manifests],
    examples: """
      -- Deployment cache --
      # passes, complete
      -- Deployment --
      spec.template.spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution:
      - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: cache}}}
      # fails, complete
      -- Deployment --
      spec.template.spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution:
      - {topologyKey: kubernetes.io/hostname, labelSelector: ↓{matchLabels: {app: redis}}}
      """,
    further: """
      # not assessed
      -- Deployment --
      spec.template.spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution:
      - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: redis}}}
      # not assessed: the input has no such pods in that namespace
      -- Deployment --
      spec.template.spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution:
      - {topologyKey: kubernetes.io/hostname, namespaces: [data], labelSelector: {matchLabels: {app: cache}}}
      """,
    judging: \.workloads
  ) { workload, cluster in
    let terms = workload.template.spec["affinity"]["podAffinity"][
      "requiredDuringSchedulingIgnoredDuringExecution"
    ].items
    if terms.isEmpty || cluster.isParked(workload) { return .notApplicable }
    for term in terms
    where term["namespaces"].given == nil && term["namespaceSelector"].given == nil {
      guard let selector = LabelSelector(term["labelSelector"]),
        cluster.workloads(selectedBy: selector, of: workload.object).isEmpty,
        !cluster.ownsPods(matching: selector, beside: workload.object)
      else { continue }
      // Static pods and the pods of operators are in no manifest.
      let isMade =
        workload.namespace == "kube-system"
        || cluster.mayMakePods(labelled: selector.requiredLabels)
      if isMade { return .notAssessed(missing: .objects("Pod")) }
      guard cluster.isWhole else { return .notAssessed(missing: .wholeCluster) }
      return .fails(
        "must run alongside pods that do not exist in its namespace", at: selector.node.location)
    }
    for term in terms
    where term["namespaces"].given != nil || term["namespaceSelector"].given != nil {
      guard let selector = LabelSelector(term["labelSelector"]) else { continue }
      let names = term["namespaces"].items.map(\.text)
      let isMatched = cluster.workloads.contains {
        $0.hasPods(where: selector.matches)
          && (term["namespaceSelector"].given != nil || names.contains($0.namespace))
      }
      if !isMatched { return .notAssessed(missing: .objects("Pod")) }
    }
    return .passes
  }
}
