import Inventory
import Kubernetes
import YAML

extension Workloads {
  static let noFixedZone = Rule(
    "workloads/no-fixed-zone",
    title: "Replicas may run in more than one zone",
    problem: "All replicas are tied to one zone",
    severity: .medium,
    why: """
      When this zone fails, all replicas stop, and the scheduler cannot start them in another \
      zone.
      """,
    fix: """
      First check that other zones have nodes, and that those nodes can reach the pods' \
      dependencies. Then remove the zone from nodeSelector, or list more zones in nodeAffinity. If \
      the pods have to stay in this zone, waive the finding.
      """,
    needs: [.manifests],
    traits: [.availability],
    examples: """
      -- Service --
      spec.ports: [{port: 80}]
      # fails
      -- Deployment --
      spec.replicas: 3
      spec.template.spec.nodeSelector: {topology.kubernetes.io/zone: ↓eu-1a}
      # passes
      -- Deployment --
      spec.replicas: 3
      spec.template.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms:
        - matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [eu-1a, eu-1b]}]
      """,
    further: """
      # fails
      -- Deployment --
      spec.replicas: 3
      spec.template.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms:
        - matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [↓eu-1a]}]
      # passes: each zone has its own Deployment
      -- Deployment --
      spec.replicas: 3
      spec.template.spec.nodeSelector: {topology.kubernetes.io/zone: eu-1a}
      -- Deployment web-b --
      spec.replicas: 3
      spec.template.metadata.labels: {app: web}
      spec.template.spec.nodeSelector: {topology.kubernetes.io/zone: eu-1b}
      # not applicable: its volume is in this zone
      -- Deployment --
      spec.replicas: 3
      spec.template.spec.nodeSelector: {topology.kubernetes.io/zone: eu-1a}
      spec.template.spec.volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
      # not applicable: ha/workers-across-zones covers clusters with one zone
      -- Deployment --
      spec.replicas: 3
      spec.template.spec.nodeSelector: {topology.kubernetes.io/zone: eu-1a}
      -- Node --
      metadata.labels: {topology.kubernetes.io/zone: eu-1a}
      """,
    judging: subjects, where: concerns
  ) { workload, cluster in
    guard let zone = NodeSelection.onlyZone(of: workload.template) else { return .passes }
    let peers = cluster.services(of: workload).flatMap { cluster.workloads(of: $0).prefix(16) }
    if peers.contains(where: { NodeSelection.onlyZone(of: $0.template)?.text != zone.text }) {
      return .passes
    }
    return .fails("runs only in zone \(zone.text ?? "")", at: zone.location)
  }

  private static func concerns(_ workload: Workload, in cluster: Cluster) -> Bool {
    cluster.keepsSeveral(workload) && cluster.traffic.isServed(workload)
      && workload.spec["volumeClaimTemplates"].items.isEmpty
      && !workload.template.volumes.contains(where: \.holdsData)
  }

  private static func subjects(_ cluster: Cluster) -> [Workload] {
    Set(cluster.placement.schedulableNodes.compactMap(\.zone)).count == 1 ? [] : cluster.workloads
  }
}
