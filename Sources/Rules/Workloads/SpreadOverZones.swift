import Inventory
import Kubernetes
import YAML

extension Workloads {
  static let spreadOverZones = Rule(
    "workloads/spread-over-zones",
    title: "Replicas are spread over zones",
    problem: "Replicas may all run in one zone",
    severity: .low,
    why: """
      Without a spread constraint for zones, the scheduler can place all replicas in one zone. If \
      this zone fails, the workload is down.
      """,
    fix: """
      Add topologySpreadConstraints with maxSkew 1, topologyKey topology.kubernetes.io/zone, \
      whenUnsatisfiable ScheduleAnyway and a labelSelector that matches the pods.
      """,
    aliases: ["lifecycle-topology-spread-constraint", "topologyspreadconstraints-policy"],
    needs: [.manifests, .controllers, .nodes],
    examples: """
      -- Node --
      metadata.labels: {topology.kubernetes.io/zone: a}
      -- Node w-2 --
      metadata.labels: {topology.kubernetes.io/zone: b}
      # passes
      -- Deployment --
      spec.replicas: 2
      spec.template.spec.topologySpreadConstraints:
      - topologyKey: topology.kubernetes.io/zone
        maxSkew: 1
        whenUnsatisfiable: ScheduleAnyway
        labelSelector: {matchLabels: {app: web}}
      # fails
      -- Deployment ↓web --
      spec.replicas: 2
      spec.template.spec.topologySpreadConstraints:
      - topologyKey: kubernetes.io/hostname
        maxSkew: 1
        whenUnsatisfiable: ScheduleAnyway
        labelSelector: {matchLabels: {app: web}}
      """,
    further: """
      # not applicable: workloads/spread covers workloads without any constraint
      -- Deployment --
      spec.replicas: 2
      # not applicable: the nodes are not in different zones
      -- Deployment --
      spec.replicas: 2
      spec.template.spec.topologySpreadConstraints:
      - topologyKey: kubernetes.io/hostname
        maxSkew: 1
        whenUnsatisfiable: ScheduleAnyway
        labelSelector: {matchLabels: {app: web}}
      -- Node w-2 --
      metadata.labels: {topology.kubernetes.io/zone: a}
      """,
    judging: subjects, where: concerns
  ) { workload, _ in
    let own = workload.template.spreadTerms.filter {
      LabelSelector($0["labelSelector"])?.matches(podsOf: workload) == true
    }
    if own.isEmpty { return .notApplicable }
    let keys = ["topology.kubernetes.io/zone", "failure-domain.beta.kubernetes.io/zone"]
    let isSpread = own.contains { keys.contains($0["topologyKey"]?.text ?? "") }
    return isSpread ? .passes : .fails("is spread over nodes, but not over zones")
  }

  private static func concerns(_ workload: Workload, in cluster: Cluster) -> Bool {
    cluster.keepsSeveral(workload) && !workload.template.spreadSelectors.isEmpty
  }

  private static func subjects(_ cluster: Cluster) -> [Workload] {
    let zones = Set(cluster.placement.schedulableNodes.compactMap(\.zone))
    return zones.count < 2
      ? [] : cluster.workloads
  }
}
