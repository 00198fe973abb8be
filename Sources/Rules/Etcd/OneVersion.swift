import Flags
import Inventory
import Text

extension Etcd {
  static let oneVersion = Rule(
    "etcd/one-version",
    title: "All etcd members run the same version",
    problem: "etcd members run different versions",
    severity: .medium,
    why: """
      Different etcd versions are only meant to run together during an upgrade. Until all members \
      are upgraded, etcd supports only the features of the oldest version, and a bug in one \
      version can make the members' data diverge.
      """,
    fix: "Finish the upgrade, one member at a time and one minor version at a time.",
    aliases: ["etcd-version-mix"],
    needs: [.etcd],
    examples: """
      # passes
      -- etcdctl/status.txt --
      https://10.0.1.11:2379, a1, 3.6.14, 20 MB, true, false, 4, 900, 900,
      https://10.0.2.11:2379, a2, 3.6.14, 20 MB, false, false, 4, 900, 900,
      https://10.0.3.11:2379, a3, 3.6.14, 20 MB, false, false, 4, 900, 900,
      # fails
      -- etcdctl/status.txt --
      https://10.0.1.11:2379, a1, 3.5.31, 20 MB, true, false, 4, 900, 900,
      https://10.0.2.11:2379, a2, 3.5.31, 20 MB, false, false, 4, 900, 900,
      ↓https://10.0.3.11:2379, a3, 3.6.14, 20 MB, false, false, 4, 900, 900,
      """,
    further: """
      # not applicable: a single member
      -- etcdctl/member-list.txt --
      a1, started, etcd-1, https://etcd-1:2380, https://10.0.1.11:2379, false
      -- etcdctl/endpoint-status.txt --
      https://10.0.1.11:2379, a1, 3.6.14, 20 MB, true, false, 4, 900, 900,
      # not assessed
      etcd-{1..3}$ etcd --name=etcd-# --initial-cluster=\
      etcd-1=https://etcd-1:2380,etcd-2=https://etcd-2:2380,etcd-3=https://etcd-3:2380
      """,
    judging: \.etcdClusters
  ) { etcd, _ in
    if etcd.members.count == 1 { return .notApplicable }
    let running = etcd.runningVersions
    if running.count < 2 {
      return .notAssessed(missing: .etcdVersion)
    }
    let groups = Dictionary(grouping: running, by: \.version)
    guard groups.count > 1 else { return .passes }
    let versions = groups.keys.sorted().map { version in
      let names = (groups[version] ?? []).map(\.name).joined(separator: ", ")
      return "\(version) (\(names))"
    }
    // Points at the newest version of the smallest group, which was most likely changed last.
    let least = groups.values.map(\.count).min()
    let odd = groups.keys.sorted().last { groups[$0]?.count == least }
    return .fails(
      "runs " + versions.joined(separator: " and "), at: odd.flatMap { groups[$0]?.first?.place })
  }
}

extension EtcdCluster {
  /// The version of each member, from etcdctl endpoint status or else from the images.
  var runningVersions: [(name: String, version: Version, place: Location)] {
    if let seen = observations.first, !seen.statuses.isEmpty {
      return seen.members.compactMap { member in
        guard let status = member.status, let version = status.version else { return nil }
        return (member.name, version, status.location)
      }
    }
    return members.compactMap { member in
      guard let component = member.component, let version = component.version,
        version.patch != nil
      else { return nil }
      return (member.name, version, component.location)
    }
  }
}
