import Inventory
import Kubernetes
import Text
import YAML

extension Quotas {
  static let admittedPods = Rule(
    "quotas/admitted-pods",
    title: "Pods set the resources that their namespace's ResourceQuota requires",
    problem: "ResourceQuota rejects the pods",
    severity: .high,
    why: """
      If a ResourceQuota covers a resource, the API server rejects a pod unless all its containers \
      specify that resource. The workload is created, but its pods are not, unless a LimitRange \
      sets defaults.
      """,
    fix: """
      Set the requests or limits that the quota requires in every container, including init \
      containers, or set defaults with a LimitRange.
      """,
    needs: [.manifests],
    examples: """
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        resources: {requests: {cpu: 1}}
      -- ResourceQuota all --
      spec.hard: {requests.cpu: 4}
      # fails
      -- Deployment ↓web --
      -- ResourceQuota all --
      spec.hard: {limits.memory: 4Gi}
      """,
    further: """
      # passes
      -- Deployment --
      -- ResourceQuota all --
      spec.hard: {cpu: 4}
      -- LimitRange bounds --
      spec.limits:
      - {type: Container, default: {cpu: 1}}
      # fails
      -- Deployment ↓web --
      spec.template.spec.priorityClassName: high
      -- ResourceQuota all --
      spec.hard: {cpu: 4}
      spec.scopeSelector: {matchExpressions: [{scopeName: PriorityClass, operator: Exists}]}
      # passes: a quota requires nothing of pods with pod-level resources
      -- Deployment --
      spec.template.spec.resources: {limits: {memory: 1Gi}}
      -- ResourceQuota all --
      spec.hard: {cpu: 4}
      # not applicable: the quota counts only pods with a deadline
      -- Deployment --
      -- ResourceQuota all --
      spec.hard: {limits.memory: 4Gi}
      spec.scopes: [Terminating]
      # not applicable
      -- Deployment --
      # not assessed: a policy may add requests
      -- Deployment --
      -- ResourceQuota all --
      spec.hard: {cpu: 4}
      -- policy.yaml --
      apiVersion: kyverno.io/v1
      kind: ClusterPolicy
      metadata: {name: defaults}
      spec:
        rules:
        - name: requests
          match: {any: [{resources: {kinds: [Pod]}}]}
          mutate: {patchStrategicMerge: {spec: {containers: [{resources: {+(requests): {cpu: 1}}}]}}}
      """,
    judging: \.placement.podGroups, where: concerns
  ) { group, cluster in
    let workload = group.workload
    // kubernetes `pkg/quota/v1/evaluator/core/pods.go`, `Constraints`.
    if ["cpu", "memory"].contains(where: { workload.hasPodLevel("requests", $0) }) {
      return .passes
    }
    let containers = workload.template.containers.filter { $0.role != .ephemeral }
    for quota in cluster.placement.quotas(of: group) {
      for entry in quota.spec["hard"].entries {
        guard let (list, resource) = QuotaDemand.countedResource(entry.key) else { continue }
        let bare = containers.filter { container in
          list == "limits"
            ? workload.effectiveLimit(resource, of: container, group.bounds) == nil
            : workload.effectiveRequest(resource, of: container, group.bounds) == nil
        }
        if bare.isEmpty { continue }
        // Quotas are checked after all mutations.
        if cluster.mayMutate([list[...], "limits"], of: workload),
          cluster.mayMutate([resource[...]], of: workload)
        {
          return .notAssessed(missing: .finalValues)
        }
        return .fails(
          "sets no \(list).\(resource) in \(bare.named), but ResourceQuota \(quota.name) requires it",
          related: [Related("ResourceQuota", at: entry.value.location)]
        ).covering(bare.parts).relying(
          on: bare.map { $0.node["resources"] }
            + cluster.placement.objects("LimitRange", beside: workload.object).map(\.spec))
      }
    }
    return .passes
  }

  private static func concerns(_ group: PodGroup, in cluster: Cluster) -> Bool {
    group.workload.kind != "PodTemplate" && !cluster.placement.quotas(of: group).isEmpty
  }
}
