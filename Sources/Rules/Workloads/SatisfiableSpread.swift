import Inventory
import Kubernetes
import Text
import YAML

extension Workloads {
  static let satisfiableSpread = Rule(
    "workloads/satisfiable-spread",
    title: "The cluster has enough nodes for required spread constraints",
    problem: "Not enough nodes for the spread constraints",
    severity: .high,
    why: """
      Replicas stay Pending if required anti-affinity or DoNotSchedule leaves no node for them. \
      With as many replicas as nodes, rollouts can get stuck: the new pod waits for an old one to \
      stop, and the old one waits for the new one to be ready.
      """,
    fix: """
      Add nodes, or make the rule a preference (ScheduleAnyway or preferred anti-affinity). If \
      only rollouts get stuck, set maxSurge: 0 and maxUnavailable: 1, so that an old pod stops \
      first.
      """,
    needs: [.manifests, .nodes],
    examples: """
      -- Node --
      metadata.labels: {kubernetes.io/hostname: w-1}
      status.allocatable: {cpu: "4", memory: 16Gi}
      -- Node w-2 --
      metadata.labels: {kubernetes.io/hostname: w-2}
      status.allocatable: {cpu: "4", memory: 16Gi}
      # passes
      -- Deployment --
      spec.replicas: 3
      spec.template.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution:
      - topologyKey: kubernetes.io/hostname
        labelSelector: {matchLabels: {app: web}}
      -- Node w-{3..4} --
      metadata.labels: {kubernetes.io/hostname: w-#}
      status.allocatable: {cpu: "4", memory: 16Gi}
      # fails
      -- Deployment --
      spec.replicas: 3
      spec.template.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution:
      - topologyKey: ↓kubernetes.io/hostname
        labelSelector: {matchLabels: {app: web}}
      """,
    further: """
      # fails: the new pod of a rollout needs a third node
      -- Deployment --
      spec.replicas: 2
      spec.strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
      spec.template.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution:
      - topologyKey: ↓kubernetes.io/hostname
        labelSelector: {matchLabels: {app: web}}
      # passes: a rollout stops an old pod first
      -- Deployment --
      spec.replicas: 2
      spec.strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}
      spec.template.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution:
      - topologyKey: kubernetes.io/hostname
        labelSelector: {matchLabels: {app: web}}
      # passes: matchLabelKeys ignores pods of the old version
      -- Deployment --
      spec.replicas: 2
      spec.strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
      spec.template.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution:
      - topologyKey: kubernetes.io/hostname
        labelSelector: {matchLabels: {app: web}}
        matchLabelKeys: [pod-template-hash]
      # fails: the tainted node counts as one without pods, which limits the others
      -- Deployment --
      spec.replicas: 3
      spec.template.spec.topologySpreadConstraints:
      - topologyKey: ↓kubernetes.io/hostname
        maxSkew: 1
        whenUnsatisfiable: DoNotSchedule
        labelSelector: {matchLabels: {app: web}}
      -- Node cp-1 --
      metadata.labels: {kubernetes.io/hostname: cp-1}
      spec.taints: [{key: dedicated, effect: NoSchedule}]
      status.allocatable: {cpu: "4", memory: 16Gi}
      # passes: nodeTaintsPolicy Honor ignores the tainted node
      -- Deployment --
      spec.replicas: 3
      spec.template.spec.topologySpreadConstraints:
      - topologyKey: kubernetes.io/hostname
        maxSkew: 1
        whenUnsatisfiable: DoNotSchedule
        labelSelector: {matchLabels: {app: web}}
        nodeTaintsPolicy: Honor
      -- Node cp-1 --
      metadata.labels: {kubernetes.io/hostname: cp-1}
      spec.taints: [{key: dedicated, effect: NoSchedule}]
      status.allocatable: {cpu: "4", memory: 16Gi}
      # passes: anti-affinity does not apply to nodes without the label
      -- Deployment --
      spec.replicas: 3
      spec.template.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution:
      - topologyKey: rack
        labelSelector: {matchLabels: {app: web}}
      # not assessed
      -- no Node w-2 --
      -- Deployment --
      spec.replicas: 3
      spec.template.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution:
      - topologyKey: kubernetes.io/hostname
        labelSelector: {matchLabels: {app: web}}
      # not assessed: Karpenter can add nodes
      -- Deployment --
      spec.replicas: 3
      spec.template.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution:
      - topologyKey: kubernetes.io/hostname
        labelSelector: {matchLabels: {app: web}}
      -- input.yaml --
      apiVersion: karpenter.sh/v1
      kind: NodePool
      metadata: {name: all}
      spec: {}
      # not applicable
      -- Deployment --
      # not applicable: the term keeps only the pods of other applications away
      -- Deployment --
      spec.replicas: 3
      spec.template.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution:
      - topologyKey: kubernetes.io/hostname
        labelSelector: {matchExpressions: [{key: app, operator: Exists}]}
        mismatchLabelKeys: [app]
      """,
    judging: \.placement.podGroups, where: concerns
  ) { group, cluster in
    if let unknown = cluster.unknownNodes { return unknown }
    guard let least = group.least else { return .notApplicable }
    let placement = cluster.placement.current
    // workloads/matching-nodes reports pods that no node matches.
    if placement.nodes(for: group).isEmpty { return .notApplicable }
    let extra = group.strategy?.extraPods(for: least) ?? 0
    for limit in group.spreadLimits(placement) {
      guard let most = limit.most else { continue }
      if least > most {
        return .fails(
          "has \(least) replicas, but \(limit.demand) allows only \(most) on \(limit.domains)",
          at: limit.location)
      }
      if extra > most - least, !limit.countsOneVersion {
        if group.strategy?.routesTraffic == true {
          return .fails(
            "cannot roll out: it needs \(counted(extra, "more pod")), but \(limit.demand) allows only \(most) in total on \(limit.domains)",
            at: limit.location,
            fix:
              "Add nodes, or make the rule a preference (ScheduleAnyway or preferred anti-affinity)."
          )
        }
        return .fails(
          """
          cannot roll out: its \(least) replicas fill \(limit.domains) (\(limit.demand)), and none \
          is allowed to stop before a new one is ready
          """, at: limit.location)
      }
      if let peak = group.most, peak > most {
        return .fails(
          "can scale to \(peak) replicas, but \(limit.demand) allows only \(most) on "
            + limit.domains, at: limit.location)
      }
    }
    return .passes
  }

  private static func concerns(_ group: PodGroup, in cluster: Cluster) -> Bool {
    let placement = cluster.placement.current
    return group.workload.isReplicated && group.least != 0 && !group.spreadLimits(placement).isEmpty
  }
}
