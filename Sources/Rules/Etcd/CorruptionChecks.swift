import Flags
import Inventory

extension Etcd {
  static let corruptionChecks = Rule(
    "etcd/corruption-checks",
    title: "etcd checks for data corruption",
    problem: "etcd corruption checks are off",
    severity: .medium,
    why: """
      Without corruption checks, the members' data can diverge unnoticed, and clients get \
      inconsistent results. etcd can compare the data whenever a member starts, and also while it \
      runs.
      """,
    fix: """
      Check the version first, because etcd does not start with an unknown flag. With 3.4 and 3.5, \
      set --experimental-initial-corrupt-check=true. From 3.6 on, set \
      --feature-gates=InitialCorruptCheck=true,CompactHashCheck=true. Restart one member at a time.
      """,
    needs: [.etcd],
    examples: """
      # passes
      etcd-{1..2}$ etcd --name=etcd-# --feature-gates=InitialCorruptCheck=true \
      --initial-cluster=etcd-1=https://etcd-1:2380,etcd-2=https://etcd-2:2380
      # fails
      etcd-1$ etcd --name=etcd-1 \
      ↓--initial-cluster=etcd-1=https://etcd-1:2380,etcd-2=https://etcd-2:2380
      """,
    further: """
      # fails
      etcd-1$ etcd --name=etcd-1 ↓--feature-gates=InitialCorruptCheck=false \
      --initial-cluster=etcd-1=https://etcd-1:2380,etcd-2=https://etcd-2:2380
      # passes
      etcd-1$ etcd --name=etcd-1 --experimental-initial-corrupt-check=true \
      --initial-cluster=etcd-1=https://etcd-1:2380,etcd-2=https://etcd-2:2380
      # passes
      etcd-1$ etcd --name=etcd-1 --experimental-corrupt-check-time=4h \
      --initial-cluster=etcd-1=https://etcd-1:2380,etcd-2=https://etcd-2:2380
      # not applicable: a single member has nothing to compare with
      etcd-1$ etcd --name=etcd-1
      # not assessed
      etcd-{1..2}$ etcd --name=etcd-# --experimental-initial-corrupt-check=${CHECK}
      """,
    judging: \.etcd.members
  ) { member, cluster in
    if cluster.etcd.etcdCluster(of: member)?.members.count == 1 { return .notApplicable }
    return judge(member) { process in
      // CHANGELOG-3.3.md: the first version with these checks.
      if let version = process.version, version < Version(major: 3, minor: 3) {
        return .notApplicable
      }
      let gates = process["feature-gates"]
      let gated = ["InitialCorruptCheck", "CompactHashCheck"].contains {
        gates.map[$0].flatMap(GoValue.bool) == true
      }
      let flags = ["experimental-initial-corrupt-check", "experimental-compact-hash-check-enabled"]
      let times = ["corrupt-check-time", "experimental-corrupt-check-time"]
      if gated || flags.contains(where: { process[$0].bool == true })
        || times.contains(where: { process[$0].seconds ?? 0 > 0 })
      {
        return .passes
      }
      if gates.isUnknown || (flags + times).contains(where: { process[$0].isUnknown }) {
        return .notAssessed(missing: .finalValues)
      }
      let place = gates.isSet ? gates.location : process["initial-cluster"].location
      return .fails(
        "does not check its data against the other members", at: place,
        fix: fix(process)?.adding("Restart one member at a time."))
    }
  }

  private static func fix(_ process: Component) -> Fix? {
    guard let version = process.version else { return nil }
    let added = ["InitialCorruptCheck=true", "CompactHashCheck=true"]
    let kept = process["feature-gates"].list.filter { gate in
      !gate.isEmpty && !added.contains { $0.hasPrefix(gate.prefix { $0 != "=" } + "=") }
    }
    return version < Version(major: 3, minor: 6)
      ? .option("experimental-initial-corrupt-check", "true")
      : .option("feature-gates", (kept + added).joined(separator: ","))
  }
}
