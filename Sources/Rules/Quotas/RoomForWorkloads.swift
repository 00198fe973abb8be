import Inventory
import Kubernetes
import Text
import YAML

extension Quotas {
  static let roomForWorkloads = Rule(
    "quotas/room-for-workloads",
    title: "Workloads fit into the ResourceQuota of their namespace",
    problem: "ResourceQuota is too small for the workloads",
    severity: .high,
    why: """
      If the workloads need more than the quota allows, the API server rejects some of their pods. \
      This can happen after a restart of all pods, or when an autoscaler adds replicas.
      """,
    fix: "Raise the quota, or lower requests, replicas or maxReplicas.",
    needs: [.manifests],
    examples: """
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        resources: {requests: {cpu: 1}}
      -- ResourceQuota all --
      spec.hard: {requests.cpu: 3}
      # fails
      -- Deployment --
      spec.replicas: 3
      spec.template.spec.containers:
      - name: web
        resources: {requests: {cpu: 1}}
      -- ResourceQuota all --
      spec.hard: {requests.cpu: ↓2500m}
      # fails, mitigated
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        resources: {requests: {memory: 1Gi}}
      -- HorizontalPodAutoscaler --
      spec.minReplicas: 2
      spec.maxReplicas: 9
      -- ResourceQuota all --
      spec.hard: {requests.memory: ↓4Gi}
      # fails, mitigated: a rollout at minReplicas fills the quota exactly
      -- Deployment --
      spec.strategy.rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
      -- HorizontalPodAutoscaler --
      spec.minReplicas: 2
      spec.maxReplicas: 9
      -- ResourceQuota all --
      spec.hard: {pods: ↓3}
      """,
    further: """
      # fails: both entries are too small
      -- Deployment --
      spec.replicas: 3
      spec.template.spec.containers:
      - name: web
        resources: {requests: {cpu: 1}, limits: {cpu: 2}}
      -- ResourceQuota all --
      spec.hard: {requests.cpu: ↓2, limits.cpu: 4}
      # fails
      -- Deployment --
      spec.replicas: 9
      -- ResourceQuota all --
      spec.hard: {pods: ↓5}
      # fails: a rollout starts a third pod before it stops an old one
      -- Deployment --
      spec.replicas: 2
      spec.template.spec.containers:
      - name: web
        resources: {requests: {cpu: 1}}
      -- ResourceQuota all --
      spec.hard: {requests.cpu: ↓2}
      # passes
      -- Deployment --
      spec.strategy: {type: Recreate}
      spec.template.spec.containers:
      - name: web
        resources: {requests: {cpu: 1}}
      -- ResourceQuota all --
      spec.hard: {requests.cpu: 2}
      # not applicable: the quota counts only pods without requests and limits
      -- Deployment --
      spec.replicas: 9
      spec.template.spec.containers:
      - name: web
        resources: {requests: {cpu: 1}}
      -- ResourceQuota all --
      spec.hard: {pods: 2}
      spec.scopes: [BestEffort]
      # fails
      -- Deployment --
      spec.replicas: 9
      -- ResourceQuota all --
      spec.hard: {pods: ↓2}
      spec.scopes: [BestEffort]
      # fails
      -- Deployment --
      spec.replicas: 3
      spec.template.spec.priorityClassName: high
      -- ResourceQuota all --
      spec.hard: {pods: ↓2}
      spec.scopeSelector.matchExpressions:
      - {scopeName: PriorityClass, operator: In, values: [high]}
      # not applicable
      -- Deployment --
      spec.replicas: 3
      -- ResourceQuota all --
      spec.hard: {pods: 2}
      spec.scopeSelector.matchExpressions:
      - {scopeName: PriorityClass, operator: In, values: [high]}
      # fails
      -- Deployment --
      -- Service --
      spec.type: LoadBalancer
      spec.ports: [{port: 80}]
      -- ResourceQuota all --
      spec.hard: {services.loadbalancers: ↓0}
      # fails
      -- StatefulSet db --
      spec.replicas: 3
      spec.volumeClaimTemplates:
      - {metadata: {name: data}, spec: {resources: {requests: {storage: 10Gi}}}}
      -- ResourceQuota all --
      spec.hard: {persistentvolumeclaims: 3, requests.storage: ↓20Gi}
      # not applicable
      -- Deployment --
      # fails: three finished Jobs are kept
      -- CronJob --
      -- ResourceQuota --
      spec.hard: {count/jobs.batch: ↓3}
      # fails: the operator creates a claim for each replica
      -- ResourceQuota --
      spec.hard: {requests.storage: ↓150Gi}
      -- Deployment --
      -- Prometheus --
      spec.replicas: 2
      spec.storage.volumeClaimTemplate.spec.resources.requests.storage: 100Gi
      # fails: the limit of the pod is its request too
      -- Deployment --
      spec.template.spec.resources: {limits: {cpu: 2}}
      -- ResourceQuota all --
      spec.hard: {requests.cpu: ↓3}
      # passes: the API server ignores limits of extended resources in a quota
      -- Deployment --
      spec.template.spec.containers: [{name: web, resources: {limits: {nvidia.com/gpu: 1}}}]
      -- ResourceQuota all --
      spec.hard: {limits.nvidia.com/gpu: 1}
      # fails
      -- Deployment --
      -- ConfigMap one --
      -- ConfigMap two --
      -- ResourceQuota all --
      spec.hard: {configmaps: ↓1}
      # fails: each port needs a node port
      -- Deployment --
      -- Service --
      spec.type: NodePort
      spec.ports: [{name: http, port: 80}, {name: https, port: 443}]
      -- ResourceQuota all --
      spec.hard: {services.nodeports: ↓1}
      # fails: the pods do not fit at minReplicas either
      -- Deployment --
      spec.template.spec.containers: [{name: web, resources: {requests: {memory: 1Gi}}}]
      -- HorizontalPodAutoscaler --
      spec.minReplicas: 5
      spec.maxReplicas: 9
      -- ResourceQuota all --
      spec.hard: {requests.memory: ↓4Gi}
      """,
    judging: subjects
  ) { quota, cluster in
    let scopes = QuotaScopes(quota)
    let tenants = cluster.placement.podGroups(beside: quota).filter {
      scopes.isEmpty || scopes.count($0)
    }
    if tenants.isEmpty { return .notApplicable }
    let exceeded = quota.spec["hard"].entries.compactMap { entry -> Exceeded? in
      guard let hard = Quantity(entry.value),
        let demand = QuotaDemand(
          of: entry.key, by: tenants, beside: scopes.isEmpty ? quota : nil, cluster),
        let excess = demand.excess(over: hard)
      else { return nil }
      let text = "sets \(entry.key) to \(entry.value.text ?? ""), but \(excess)"
      return Exceeded(
        key: entry.key, text: text, place: entry.value.location, users: demand.users,
        onlyLimitsScaling: demand.onlyLimitsScaling(hard))
    }
    guard let first = exceeded.first else { return .passes }
    let minimum =
      first.users.contains { $0.least != nil && !$0.isJob } ? "at minReplicas" : "while no Job runs"
    let users = first.users.sorted { ($1.amount, $0.title) < ($0.amount, $1.title) }
    return .fails(
      exceeded.map(\.text).joined(separator: "; "), at: first.place,
      related: users.prefix(9).map {
        Related("\($0.title) needs \($0.amount) of \(first.key)", at: $0.location)
      },
      fix: fix(
        for: exceeded.map(\.key),
        onlyInRollouts: exceeded.allSatisfy { $0.text.holds("a rollout of") }),
      leading: ["quotas/spare-quota"]
    ).mitigated(by: exceeded.allSatisfy(\.onlyLimitsScaling) ? "they fit \(minimum)" : nil)
  }

  /// An entry of a quota that is too small.
  private struct Exceeded {
    let key: String
    let text: String
    let place: Location
    let users: [QuotaDemand.User]
    let onlyLimitsScaling: Bool
  }

  private static func fix(for keys: [String], onlyInRollouts: Bool) -> Fix {
    let raise = "Raise \(keys.list("and")) in the quota"
    if onlyInRollouts {
      return Fix(
        raise
          + ", or lower the workload's maxSurge. With maxSurge: 0, set maxUnavailable: 1; a single replica is then down during each update."
      )
    }
    let ofPods = keys.filter { key in
      ["pods", "count/pods", "cpu", "memory", "ephemeral-storage"].contains(key)
        || key.hasPrefix("limits.") || key.hasPrefix("requests.") && key != "requests.storage"
    }
    if ofPods.count < keys.count { return Fix(raise + ", or delete unneeded objects.") }
    let hasLimits = keys.contains { $0.hasPrefix("limits.") }
    let hasRequests = keys.contains { !$0.hasPrefix("limits.") && !$0.hasSuffix("pods") }
    let lists = [hasRequests ? "requests" : nil, hasLimits ? "limits" : nil].compactMap { $0 }
    let amounts =
      lists.isEmpty
      ? "" : lists.joined(separator: " and ") + " that are higher than needed, or lower "
    return Fix(raise + ", or lower \(amounts)replicas or maxReplicas.")
  }

  private static func subjects(_ cluster: Cluster) -> [Object] {
    cluster.objects("ResourceQuota", group: "")
  }
}

extension QuotaDemand {
  /// Whether everything fits, with a rollout, until an autoscaler adds pods.
  fileprivate func onlyLimitsScaling(_ hard: Quantity) -> Bool {
    let least = users.map { $0.least ?? $0.amount }.reduce(.zero, +)
    return users.contains { $0.least != nil } && least < hard
      && users.allSatisfy { least + $0.surge <= hard }
  }

  /// How the users exceed the quota; nil if they do not.
  fileprivate func excess(over hard: Quantity) -> String? {
    let sum = users.map(\.amount).reduce(.zero, +)
    let when = users.contains { $0.least != nil && !$0.isJob } ? " at maxReplicas" : ""
    if sum > hard { return "the workloads need up to \(sum)\(when)" }
    let steady: Quantity = users.filter { !$0.isHook }.map(\.amount).reduce(.zero, +)
    guard let last = users.first(where: { steady + $0.surge > hard }) else { return nil }
    return "a rollout of \(last.title) needs \(steady + last.surge) in total"
  }
}
