import Inventory

extension Etcd {
  static let defragmentedDatabase = Rule(
    "etcd/defragmented-database",
    title: "The etcd database is not fragmented",
    problem: "etcd database needs defragmentation",
    severity: .low,
    why: """
      Space freed by compaction stays in the database file and still counts toward the quota. If \
      less than half of a large file is in use, the database reaches its quota much too early.
      """,
    fix: """
      Run etcdctl defrag on one member at a time, the leader last. A member does not respond while \
      it defragments its database.
      """,
    aliases: ["etcdDatabaseHighFragmentationRatio"],
    needs: [.etcd, .etcdState],
    examples: """
      # passes
      -- etcdctl/status.txt --
      https://10.0.1.11:2379, a1, 3.6.14, 3.6.0, 1.2 GB, 0.9 GB, 25%, 8.6 GB, true, false, 4, \
      900, 900, , , false
      # fails
      -- etcdctl/status.txt --
      ↓https://10.0.1.11:2379, a1, 3.6.14, 3.6.0, 1.2 GB, 0.4 GB, 67%, 8.6 GB, true, false, 4, \
      900, 900, , , false
      """,
    further: """
      # not assessed: the size in use is not known
      -- etcdctl/endpoint-status.txt --
      https://10.0.1.11:2379, a1, 3.6.14, 20 MB, true, false, 4, 900, 900,
      # fails: a large file that is almost empty
      -- etcdctl/status.txt --
      ↓https://10.0.1.11:2379, a1, 3.6.14, 3.6.0, 1.2 GB, 60 MB, 95%, 8.6 GB, true, false, 4, \
      900, 900, , , false
      # passes: defragmentation is not worthwhile for a small file
      -- etcdctl/status.txt --
      https://10.0.1.11:2379, a1, 3.6.14, 3.6.0, 90 MB, 20 MB, 78%, 8.6 GB, true, false, 4, 900, \
      900, , , false
      """,
    judging: \.etcd.seenMembers
  ) { member, _ in
    guard let status = member.status, let size = status.databaseSize else { return .notApplicable }
    guard let used = status.sizeInUse else {
      return .notAssessed(missing: .etcdctl("endpoint status --cluster -w json"))
    }
    // The alert in contrib/mixin: less than half is in use, and that is more than 100 MiB.
    // A file above 1 GiB is worth it however little is in use.
    guard used > 100 << 20 || size > 1 << 30, used < size, used < size - used else {
      return .passes
    }
    return .fails(
      "uses only \(percent(used, of: size))% of its database file (\(readable(bytes: used)) of "
        + "\(readable(bytes: size)))", at: status.location)
  }
}
