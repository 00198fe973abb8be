import Inventory
import Text

extension Etcd {
  static let distinctHosts = Rule(
    "etcd/distinct-hosts",
    title: "No host runs so many etcd members that its loss breaks the quorum",
    problem: "One host holds the etcd quorum",
    severity: .critical,
    why: """
      If one host runs most of the etcd members, its failure breaks the quorum and stops the \
      Kubernetes API. Two of three members on one host are no safer than a single member.
      """,
    fix: """
      Run each member on a separate machine, with a separate hypervisor, rack and power supply. \
      Two machines are not enough to survive the loss of either one, so add a third.
      """,
    needs: [.etcd],
    examples: """
      # passes
      etcd-{1..3}$ etcd --name=etcd-# --initial-cluster=\
      etcd-1=https://etcd-1:2380,etcd-2=https://etcd-2:2380,etcd-3=https://etcd-3:2380
      # fails
      a$ ↓etcd --name=e1 --initial-cluster=\
      e1=https://10.0.1.11:2380,e2=https://10.0.1.11:2382,e3=https://10.0.2.11:2380
      b$ etcd --name=e3 --initial-cluster=\
      e1=https://10.0.1.11:2380,e2=https://10.0.1.11:2382,e3=https://10.0.2.11:2380
      """,
    further: """
      # fails: two virtual machines on one hypervisor
      etcd-{1..3}$ etcd --name=etcd-# --initial-cluster=\
      etcd-1=https://etcd-1:2380,etcd-2=https://etcd-2:2380,etcd-3=https://etcd-3:2380
      -- topology.yaml --
      apiVersion: kready/v1
      kind: Topology
      domains:
      - kind: host
        name: ↓esx-1
        members: [etcd-1, etcd-2]
      # passes
      etcd-{1..3}$ etcd --name=etcd-# --initial-cluster=\
      etcd-1=https://etcd-1:2380,etcd-2=https://etcd-2:2380,etcd-3=https://etcd-3:2380
      -- topology.yaml --
      apiVersion: kready/v1
      kind: Topology
      domains:
      - kind: host
        name: esx-1
        members: [etcd-1, w-7]
      # not applicable
      etcd-1$ etcd --name=etcd-1 --initial-cluster=etcd-1=https://etcd-1:2380
      """,
    judging: \.etcdClusters
  ) { etcd, cluster in
    if etcd.voters.count < 3 { return .notApplicable }
    let machines = etcd.machines
    let groups = Dictionary(grouping: machines, by: \.machine).mapValues { $0.map(\.member) }
    let heavy = groups.filter { $0.value.count > etcd.tolerance }
    if let (place, inside) = heavy.min(by: { $0.key < $1.key }) {
      return etcd.noQuorum(without: inside, "on host \(place)", at: inside.map(\.location))
    }
    for domain in cluster.placement.failureDomains where domain.kind != "site" {
      let inside = etcd.voters.filter { domain.holds($0) }
      if inside.count > etcd.tolerance {
        return etcd.noQuorum(
          without: inside, "in \(domain.kind) \(domain.name)", at: [domain.location])
      }
    }
    if machines.count < etcd.voters.count {
      return .notAssessed(missing: .other("the host of each etcd member"))
    }
    return .passes
  }
}

extension EtcdCluster {
  /// The finding that the members outside of one place are too few for a quorum, at what puts each of
  /// the others there.
  func noQuorum(
    without members: [EtcdMember], _ place: String, at locations: [Location]
  ) -> Verdict {
    let names = members.map(\.name).sorted().joined(separator: ", ")
    return .fails(
      "has \(members.count) of \(voters.count) members \(place) (\(names)) "
        + "and loses quorum without them",
      at: locations.first,
      related: members.enumerated().map { index, member in
        let isOwn = locations.count == members.count
        return Related(
          "etcd member \(member.name)", at: isOwn ? locations[index] : member.location)
      })
  }
}

extension FailureDomain {
  /// Whether an etcd member is in the domain, by its own name or by that of its host.
  func holds(_ member: EtcdMember) -> Bool {
    members.contains(member.name) || member.host.map(members.contains) == true
  }
}
