import Inventory
import Kubernetes
import Text
import YAML

extension HA {
  static let dnsAcrossZones = Rule(
    "ha/dns-across-zones",
    title: "Cluster DNS runs in at least two zones",
    problem: "Cluster DNS runs in one zone",
    severity: .medium,
    why: """
      If the zone with all DNS pods fails, no application in any zone can look up Service names \
      until the pods are replaced, which takes about 6 minutes.
      """,
    fix: """
      Add a topologySpreadConstraint for topology.kubernetes.io/zone with ScheduleAnyway to the DNS \
      Deployment. Then run kubectl rollout restart to reschedule the pods.
      """,
    needs: [.manifests, .nodes],
    examples: """
      -- Node w-{1..2} --
      metadata.labels: {topology.kubernetes.io/zone: a}
      -- Node w-3 --
      metadata.labels: {topology.kubernetes.io/zone: b}
      -- Pod kube-system/coredns-7c9-a --
      metadata.labels: {k8s-app: kube-dns}
      metadata.ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: coredns-7c9, uid: a, controller: true}]
      spec.nodeName: w-1
      status.phase: Running
      # passes
      -- Pod kube-system/coredns-7c9-b --
      metadata.labels: {k8s-app: kube-dns}
      metadata.ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: coredns-7c9, uid: a, controller: true}]
      spec.nodeName: w-3
      status.phase: Running
      # fails
      -- Pod kube-system/coredns-7c9-b --
      metadata.labels: {k8s-app: kube-dns}
      metadata.ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: coredns-7c9, uid: a, controller: true}]
      spec.nodeName: ↓w-2
      status.phase: Running
      """,
    further: """
      # not applicable: workloads/running-apart reports pods on one node
      -- Pod kube-system/coredns-7c9-b --
      metadata.labels: {k8s-app: kube-dns}
      metadata.ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: coredns-7c9, uid: a, controller: true}]
      spec.nodeName: w-1
      status.phase: Running
      # not applicable: ha/workers-across-zones reports a cluster in one zone
      -- Node w-3 --
      metadata.labels: {topology.kubernetes.io/zone: a}
      -- Pod kube-system/coredns-7c9-b --
      metadata.labels: {k8s-app: kube-dns}
      metadata.ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: coredns-7c9, uid: a, controller: true}]
      spec.nodeName: w-2
      status.phase: Running
      """,
    judging: dnsReplicas
  ) { replicas, cluster in
    let places = replicas.pods.compactMap { $0.spec["nodeName"] }
    let names = Set(places.compactMap(\.text))
    if names.count < 2 { return .notApplicable }
    let nodes = cluster.nodes.filter { names.contains($0.name) }
    let zones = Set(nodes.compactMap(\.zone))
    if zones.count > 1 { return .passes }
    guard nodes.count == names.count, nodes.allSatisfy({ $0.zone != nil }), let zone = zones.first
    else {
      return .notAssessed(missing: .other("the label topology.kubernetes.io/zone of each node"))
    }
    return .fails(
      "has all \(replicas.pods.count) pods in zone \(zone)", at: places.last?.location,
      related: nodes.prefix(5).map { Related("the zone of \($0.name)", at: $0.zoneLocation) })
  }

  @Sendable
  private static func dnsReplicas(_ cluster: Cluster) -> [RunningReplicas] {
    if Set(cluster.placement.schedulableNodes.compactMap(\.zone)).count < 2 { return [] }
    return cluster.runningReplicas(where: \.runsClusterDNS)
  }
}
