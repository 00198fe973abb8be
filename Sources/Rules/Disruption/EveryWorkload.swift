import Inventory
import Kubernetes
import Text
import YAML

extension Disruption {
  static let everyWorkload = Rule(
    "disruption/every-workload",
    title: "Replicated workloads have a PodDisruptionBudget",
    problem: "No PodDisruptionBudget",
    severity: .medium,
    why: """
      Without a PodDisruptionBudget, node upgrades and autoscalers can evict all replicas of a \
      workload at once.
      """,
    fix: """
      Create a PodDisruptionBudget with maxUnavailable: 1 and a selector that matches the \
      pods. Name it differently from the workload, so that patches for the workload skip it. Set \
      unhealthyPodEvictionPolicy: AlwaysAllow, unless replicas resync data while they are not ready.
      """,
    aliases: [
      "deployment-has-poddisruptionbudget", "statefulset-has-poddisruptionbudget",
      "missingPodDisruptionBudget", "POP-206", "K8S004", "WRK006", "WRK012", "require-pdb",
    ],
    needs: [.manifests, .controllers],
    traits: [.availability, .replicas],
    examples: """
      # passes
      -- Deployment --
      spec.replicas: 2
      -- PodDisruptionBudget --
      spec.maxUnavailable: 1
      # fails
      -- Deployment ↓web --
      spec.replicas: 2
      -- PodDisruptionBudget --
      spec.selector.matchLabels.app: shop
      spec.maxUnavailable: 1
      """,
    further: """
      # passes
      -- Deployment --
      spec.replicas: 2
      -- PodDisruptionBudget all --
      spec.maxUnavailable: 1
      spec.selector.matchExpressions: [{key: app, operator: Exists}]
      # not applicable: with a single pod, a budget could only block drains
      -- Deployment --
      spec.replicas: 1
      # not applicable
      -- DaemonSet --
      spec.minReadySeconds: 5
      # not applicable: only the leader of Flux's source-controller becomes ready
      -- Deployment --
      spec.replicas: 2
      spec.template.spec.containers: [{name: a, image: "ghcr.io/fluxcd/source-controller:v1.7.0"}]
      # fails: the budget protects no pod
      -- Deployment --
      spec.replicas: 2
      -- PodDisruptionBudget --
      spec.minAvailable: ↓0
      """,
    judging: \.workloads, where: concerns
  ) { workload, cluster in
    let budgets = cluster.budgets(of: workload)
    if let budget = budgets.first {
      // Other rules judge quorums, and budgets that several workloads share.
      guard budgets.count == 1, !workload.votes, let pods = cluster.leastReplicas(of: workload),
        budget.allowedDisruptions(of: pods) >= pods,
        let selector = LabelSelector(budget.object.spec["selector"]),
        cluster.workloads(selectedBy: selector, of: budget.object).count == 1
      else { return .passing(on: [budget.limit]) }
      return .fails(
        "has a PodDisruptionBudget that allows all \(pods) pods to be evicted at once",
        at: budget.limit?.location,
        fix: "Set maxUnavailable: 1 in the budget, and remove minAvailable.")
    }
    // `kubectl get all` does not list budgets.
    if workload.object.wasStored, !cluster.isWhole, cluster.budgets.isEmpty {
      return .notAssessed(missing: .objects("PodDisruptionBudget"))
    }
    if workload.canary != nil, let label = workload.object.primaryLabel {
      return .fails(
        "has no PodDisruptionBudget for the primary pods that Flagger runs",
        fix: Fix(
          "Create a PodDisruptionBudget that selects them (\(label.key): \(label.value), unless Flagger has other -selector-labels), with maxUnavailable: 1 and unhealthyPodEvictionPolicy: AlwaysAllow."
        )
      ).missing("PodDisruptionBudget", in: workload.namespace)
    }
    if workload.kind == "Rollout" {
      for budget in cluster.placement.objects("PodDisruptionBudget", beside: workload.object)
        .prefix(200)
      {
        let selector = Labels(budget.spec["selector"]["matchLabels"])
        if let verdict = cluster.missedRollout(workload, by: selector, of: budget) {
          return verdict
        }
      }
    }
    return .fails(
      "has no PodDisruptionBudget", fix: workload.template.sharesOneNode ? fixForOneNode : nil
    ).missing("PodDisruptionBudget", in: workload.namespace)
  }

  private static let fixForOneNode: Fix = """
    The pods are tied to one node, where a budget would only block drains. So first let the \
    pods run on other nodes, with storage that those nodes can mount. Then create a budget with \
    maxUnavailable: 1. Set unhealthyPodEvictionPolicy: AlwaysAllow, unless replicas resync data \
    while they are not ready.
    """

  private static func concerns(_ workload: Workload, in cluster: Cluster) -> Bool {
    // Only its leader becomes ready, so a budget would block the drain of its node.
    let hasOneReadyPod = workload.program?.repository.hasSuffix("fluxcd/source-controller") == true
    return cluster.keepsSeveral(workload) && !workload.isLoadGenerator && !hasOneReadyPod
  }
}
