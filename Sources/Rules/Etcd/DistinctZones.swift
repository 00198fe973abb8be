import Inventory
import Kubernetes

extension Etcd {
  static let distinctZones = Rule(
    "etcd/distinct-zones",
    title: "No zone holds so many etcd members that its loss breaks the quorum",
    problem: "One zone holds the etcd quorum",
    severity: .high,
    why: """
      When a zone with too many etcd members fails, the remaining members lose quorum. The \
      Kubernetes API then rejects every write until the zone is back.
      """,
    fix: "Distribute the members evenly over three zones. Move one member at a time.",
    needs: [.etcd],
    examples: """
      # passes
      etcd-{1..3}$ etcd --name=etcd-# --initial-cluster=\
      etcd-1=https://etcd-1:2380,etcd-2=https://etcd-2:2380,etcd-3=https://etcd-3:2380
      -- Node etcd-1 --
      metadata.labels: {topology.kubernetes.io/zone: a}
      -- Node etcd-2 --
      metadata.labels: {topology.kubernetes.io/zone: b}
      -- Node etcd-3 --
      metadata.labels: {topology.kubernetes.io/zone: c}
      # fails
      etcd-{1..3}$ etcd --name=etcd-# --initial-cluster=\
      etcd-1=https://etcd-1:2380,etcd-2=https://etcd-2:2380,etcd-3=https://etcd-3:2380
      -- Node etcd-1 --
      metadata.labels: {topology.kubernetes.io/zone: ↓a}
      -- Node etcd-2 --
      metadata.labels: {topology.kubernetes.io/zone: b}
      -- Node etcd-3 --
      metadata.labels: {topology.kubernetes.io/zone: a}
      """,
    further: """
      # fails
      etcd-{1..3}$ etcd --name=etcd-# --initial-cluster=\
      etcd-1=https://etcd-1:2380,etcd-2=https://etcd-2:2380,etcd-3=https://etcd-3:2380
      -- topology.yaml --
      apiVersion: kready/v1
      kind: Topology
      domains:
      - {kind: site, name: ↓berlin, members: [etcd-1, etcd-2]}
      # not assessed: the zones are not known
      etcd-{1..3}$ etcd --name=etcd-# --initial-cluster=\
      etcd-1=https://etcd-1:2380,etcd-2=https://etcd-2:2380,etcd-3=https://etcd-3:2380
      # not applicable: a single member
      etcd-1$ etcd --name=etcd-1 --initial-cluster=etcd-1=https://etcd-1:2380
      -- Node etcd-1 --
      # not applicable: ha/control-plane-across-zones reports a control plane in one zone
      etcd-{1..3}$ etcd --name=etcd-# --initial-cluster=\
      etcd-1=https://etcd-1:2380,etcd-2=https://etcd-2:2380,etcd-3=https://etcd-3:2380
      -- Node etcd-{1..3} --
      metadata.labels: {node-role.kubernetes.io/control-plane: "", topology.kubernetes.io/zone: a}
      """,
    judging: \.etcdClusters
  ) { etcd, cluster in
    let voters = etcd.voters
    if voters.count < 3 { return .notApplicable }
    let zones = Dictionary(grouping: voters) { member in
      member.zone ?? member.host.flatMap { cluster.placement.node(ofHost: $0)?.zone } ?? ""
    }
    // ha/control-plane-across-zones reports a control plane that is completely in one zone.
    if zones.count == 1, cluster.hasControlPlaneInOneZone(with: voters) { return .notApplicable }
    let heavy = zones.filter { !$0.key.isEmpty && $0.value.count > etcd.tolerance }
    if let (zone, inside) = heavy.min(by: { $0.key < $1.key }) {
      let places = inside.map { member in
        member.host.flatMap { cluster.placement.node(ofHost: $0)?.zoneLocation } ?? member.location
      }
      return etcd.noQuorum(without: inside, "in zone \(zone)", at: places)
    }
    let sites = cluster.placement.failureDomains.filter { $0.kind == "site" }
    for site in sites {
      let inside = voters.filter { site.holds($0) }
      if inside.count > etcd.tolerance {
        return etcd.noQuorum(without: inside, "at site \(site.name)", at: [site.location])
      }
    }
    for member in zones[""] ?? [] where !sites.contains(where: { $0.holds(member) }) {
      return .notAssessed(
        missing: .other("the zone of each etcd member (zone labels of the Node objects)"))
    }
    return .passes
  }
}

extension Cluster {
  /// Whether the members run on control-plane nodes that are all in one zone.
  fileprivate func hasControlPlaneInOneZone(with voters: [EtcdMember]) -> Bool {
    let control = controlPlaneNodes
    let hosts = Set(control.map(\.name))
    return control.count > 2 && Set(control.map(\.zone)).count == 1 && control.first?.zone != nil
      && voters.allSatisfy { $0.host.map(hosts.contains) == true }
  }
}
