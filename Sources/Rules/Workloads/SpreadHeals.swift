import Flags
import Inventory
import Kubernetes
import YAML

extension Workloads {
  static let spreadHeals = Rule(
    "workloads/spread-heals",
    title: "Spread constraints ignore failed nodes and zones",
    problem: "Spread constraint blocks pods after a failure",
    severity: .low,
    why: """
      As long as its Node objects exist, a failed zone counts as a zone with 0 pods. With \
      DoNotSchedule, the other zones are then limited to maxSkew pods each, so the replacements \
      for the lost pods stay Pending. New replicas from an autoscaler or a rollout stay Pending too.
      """,
    fix: "Add nodeTaintsPolicy: Honor to the constraint.",
    needs: [.manifests, .nodes],
    examples: """
      -- Node --
      metadata.labels: {topology.kubernetes.io/zone: a}
      status.allocatable: {cpu: "4", memory: 16Gi}
      -- Node w-2 --
      metadata.labels: {topology.kubernetes.io/zone: b}
      status.allocatable: {cpu: "4", memory: 16Gi}
      -- Node w-3 --
      metadata.labels: {topology.kubernetes.io/zone: c}
      status.allocatable: {cpu: "4", memory: 16Gi}
      # passes
      -- Deployment --
      spec.replicas: 3
      spec.template.spec.topologySpreadConstraints:
      - topologyKey: topology.kubernetes.io/zone
        maxSkew: 1
        whenUnsatisfiable: DoNotSchedule
        labelSelector: {matchLabels: {app: web}}
        nodeTaintsPolicy: Honor
      # fails
      -- Deployment --
      spec.replicas: 3
      spec.template.spec.topologySpreadConstraints:
      - topologyKey: ↓topology.kubernetes.io/zone
        maxSkew: 1
        whenUnsatisfiable: DoNotSchedule
        labelSelector: {matchLabels: {app: web}}
      """,
    further: """
      # passes: two zones are enough for two replicas
      -- Deployment --
      spec.replicas: 2
      spec.template.spec.topologySpreadConstraints:
      - topologyKey: topology.kubernetes.io/zone
        maxSkew: 1
        whenUnsatisfiable: DoNotSchedule
        labelSelector: {matchLabels: {app: web}}
      # passes: maxSkew allows two pods in each of the other zones
      -- Deployment --
      spec.replicas: 4
      spec.template.spec.topologySpreadConstraints:
      - topologyKey: topology.kubernetes.io/zone
        maxSkew: 2
        whenUnsatisfiable: DoNotSchedule
        labelSelector: {matchLabels: {app: web}}
      # not applicable: ScheduleAnyway never blocks a pod
      -- Deployment --
      spec.replicas: 3
      spec.template.spec.topologySpreadConstraints:
      - topologyKey: topology.kubernetes.io/zone
        maxSkew: 1
        whenUnsatisfiable: ScheduleAnyway
        labelSelector: {matchLabels: {app: web}}
      # not applicable: Kubernetes 1.25 does not have nodeTaintsPolicy
      -- Deployment --
      spec.replicas: 3
      spec.template.spec.topologySpreadConstraints:
      - topologyKey: topology.kubernetes.io/zone
        maxSkew: 1
        whenUnsatisfiable: DoNotSchedule
        labelSelector: {matchLabels: {app: web}}
      -- Node --
      metadata.labels: {topology.kubernetes.io/zone: a}
      status: {allocatable: {cpu: "4", memory: 16Gi}, nodeInfo: {kubeletVersion: v1.25.3}}
      # not applicable: the lost pod of a StatefulSet has no replacement until its Node is deleted
      -- StatefulSet --
      spec.replicas: 3
      spec.template.spec.topologySpreadConstraints:
      - topologyKey: topology.kubernetes.io/zone
        maxSkew: 1
        whenUnsatisfiable: DoNotSchedule
        labelSelector: {matchLabels: {app: web}}
      # not assessed: Karpenter can add nodes in more zones
      -- Deployment --
      spec.replicas: 3
      spec.template.spec.topologySpreadConstraints:
      - topologyKey: topology.kubernetes.io/zone
        maxSkew: 1
        whenUnsatisfiable: DoNotSchedule
        labelSelector: {matchLabels: {app: web}}
      -- input.yaml --
      apiVersion: karpenter.sh/v1
      kind: NodePool
      metadata: {name: all}
      spec: {}
      """,
    judging: \.placement.podGroups, where: concerns
  ) { group, cluster in
    if let unknown = cluster.unknownNodes { return unknown }
    guard let replicas = group.least else { return .notApplicable }
    for limit in group.spreadLimits(cluster.placement.current) {
      guard let most = limit.mostInFailure, replicas > most else { continue }
      // workloads/satisfiable-spread reports what blocks pods also without a failure.
      if let always = limit.most, replicas > always { return .notApplicable }
      return .fails(
        "can run only \(most) of \(replicas) replicas while one of \(limit.domains) is down",
        at: limit.location)
    }
    return .passes
  }

  private static func concerns(_ group: PodGroup, in cluster: Cluster) -> Bool {
    // `nodeTaintsPolicy` is on by default since 1.26.
    if let version = cluster.version, version < Version(major: 1, minor: 26) { return false }
    return group.workload.isReplicated && group.workload.kind != "StatefulSet"
      && (group.least ?? 0) > 1
      && group.workload.template.spec["topologySpreadConstraints"].items.contains {
        $0["whenUnsatisfiable"]?.text == "DoNotSchedule"
      }
  }
}
