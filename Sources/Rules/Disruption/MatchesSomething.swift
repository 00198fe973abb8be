import Inventory
import Kubernetes
import Text
import YAML

extension Disruption {
  static let matchesSomething = Rule(
    "disruption/matches-something",
    title: "PodDisruptionBudgets select existing pods",
    problem: "PodDisruptionBudget selects no pods",
    severity: .medium,
    why: """
      A budget whose selector matches no pods protects nothing. Often the pod labels were changed, \
      but the selector was not.
      """,
    fix: """
      If the pods have no other budget, copy their labels into the selector. If minAvailable is at \
      least the replica count, replace it with maxUnavailable: 1, or the budget blocks every \
      drain. Delete the budget only if kubectl describe pdb shows a total of 0 pods.
      """,
    aliases: ["POP-900", "dangling-poddisruptionbudget"],
    examples: """
      # passes
      -- Deployment --
      -- PodDisruptionBudget --
      spec.maxUnavailable: 1
      # fails
      -- Deployment --
      -- PodDisruptionBudget ↓web --
      spec.selector.matchLabels.app: shop
      spec.maxUnavailable: 1
      """,
    further: """
      # not assessed: the workload may be in another file
      -- PodDisruptionBudget --
      spec.selector.matchLabels.app: shop
      spec.maxUnavailable: 1
      # not assessed: an operator creates the pods
      -- Deployment --
      -- PodDisruptionBudget --
      spec.selector.matchLabels.app: prometheus
      spec.maxUnavailable: 1
      -- input.yaml --
      apiVersion: monitoring.coreos.com/v1
      kind: Prometheus
      metadata: {name: k8s, namespace: shop}
      spec: {replicas: 2}
      # not assessed, complete: the pods of the database are not in the input
      -- PodDisruptionBudget --
      spec.selector.matchLabels.app: db
      spec.maxUnavailable: 1
      -- input.yaml --
      {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: db, namespace: shop}}
      # passes, complete: an operator created the StatefulSet
      -- PodDisruptionBudget --
      spec.selector.matchLabels.app: db
      spec.maxUnavailable: 1
      -- StatefulSet db --
      metadata.ownerReferences: [{apiVersion: db.example/v1, kind: Db, name: db, uid: "1"}]
      # fails: a database of another namespace makes no pods here
      -- kustomization.yaml --
      resources: [all.yaml]
      -- all.yaml --
      {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: ↓agent, namespace: tools}, spec: {maxUnavailable: 1, selector: {matchLabels: {app: agent}}}}
      ---
      {apiVersion: v1, kind: Pod, metadata: {name: web, namespace: shop}, spec: {containers: [{name: web}]}}
      ---
      {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: db, namespace: shop}}
      # not assessed: the remote base may have the pods
      -- kustomization.yaml --
      resources: [all.yaml, "https://example.com/agent.yaml"]
      -- all.yaml --
      {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: agent, namespace: tools}, spec: {maxUnavailable: 1, selector: {matchLabels: {app: agent}}}}
      ---
      {apiVersion: v1, kind: Pod, metadata: {name: web, namespace: shop}, spec: {containers: [{name: web}]}}
      ---
      {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: db, namespace: shop}}
      """,
    judging: \.budgets
  ) { budget, cluster in
    guard let selector = LabelSelector(budget.object.spec["selector"]) else {
      return .fails("has no selector, so it covers no pods")
    }
    // An empty selector matches every pod of the namespace.
    if selector.isEmpty || isOnlyForUpgrades(budget) { return .notApplicable }
    if !cluster.workloads(selectedBy: selector, of: budget.object).isEmpty { return .passes }
    if cluster.ownsPods(matching: selector, beside: budget.object) { return .passes }
    if !cluster.isWhole, let count = budget.object.node["status"]["expectedPods"]?.int, count > 0 {
      return .notAssessed(missing: .wholeCluster)
    }
    // Installers and operators create pods that are in no manifest.
    let isOfOthers =
      budget.object.namespace == "kube-system"
      || selector.keys.contains {
        $0.hasSuffix("/gateway-name") || $0.hasSuffix("/owning-gateway-name")
      }
      || selector.requiredLabel("app.kubernetes.io/managed-by")?.holds("operator")
        == true
    // So do charts, unless the name or the selector resembles a workload beside the budget.
    let isOfChart =
      budget.object.namespace.map(cluster.releases(into:))?.isEmpty == false
      && !cluster.workloads(besides: budget.object).contains { workload in
        budget.object.name.contains(workload.name)
          || selector.requiredLabels.contains { workload.name.contains($0.value) }
      }
    if !cluster.isClosed(around: budget.object) || (isOfOthers || isOfChart) && !cluster.isWhole
      || cluster.mayLackPods(labelled: selector.requiredLabels)
      // The pods may be in a file that the kustomization beside it lacks.
      || cluster.inputs.deployment.refused.contains(where: {
        !$0.isBuilt && $0.place.path.folder == budget.object.location.path.folder
      })
    {
      return .notAssessed(missing: .wholeCluster)
    }
    return .fails("selects no pods").missing(labels: selector.node)
  }
}
