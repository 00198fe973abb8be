import Inventory

extension Etcd {
  /// The largest lag, in log entries, that etcd tolerates.
  ///
  /// etcdserver/v3_server.go, maxGapBetweenApplyAndCommitIndex: a member rejects requests
  /// while it has more committed entries than this to apply. etcdserver/server.go,
  /// DefaultSnapshotCatchUpEntries: a follower that is further behind needs a whole snapshot.
  private static let maximumLag: UInt64 = 5000

  static let caughtUpMembers = Rule(
    "etcd/caught-up-members",
    title: "Every etcd member is in sync with the leader",
    problem: "etcd member lags behind the leader",
    severity: .high,
    why: """
      A member more than 5000 entries behind rejects requests and does not help when another \
      member fails. The leader sends it a snapshot of the whole database, and has to resend it if \
      the member's disk is too slow.
      """,
    fix: """
      Check the member's disk and network: the 99th percentile of \
      etcd_disk_wal_fsync_duration_seconds should be below 10 ms, and the round-trip time to the \
      leader below the heartbeat interval.
      """,
    needs: [.etcd, .etcdState],
    examples: """
      # passes
      -- etcdctl/endpoint-status.txt --
      https://10.0.1.11:2379, a1, 3.6.14, 20 MB, true, false, 4, 900, 900,
      https://10.0.2.11:2379, a2, 3.6.14, 20 MB, false, false, 4, 900, 900,
      https://10.0.3.11:2379, a3, 3.6.14, 20 MB, false, false, 4, 900, 900,
      # fails
      -- etcdctl/status.txt --
      https://10.0.1.11:2379, a1, 3.6.14, 20 MB, true, false, 4, 904000, 904000,
      ↓https://10.0.2.11:2379, a2, 3.6.14, 20 MB, false, false, 4, 890000, 890000,
      """,
    further: """
      # fails: 14000 committed entries are not applied
      -- etcdctl/status.txt --
      ↓https://10.0.1.11:2379, a1, 3.6.14, 20 MB, true, false, 4, 904000, 890000,
      # passes: the members are queried one after the other
      -- etcdctl/status.txt --
      https://10.0.1.11:2379, a1, 3.6.14, 20 MB, true, false, 4, 904000, 904000,
      https://10.0.2.11:2379, a2, 3.6.14, 20 MB, false, false, 4, 904210, 904190,
      # not assessed: there is no other member to compare it with
      -- etcdctl/status.txt --
      https://10.0.2.11:2379, a2, 3.6.14, 20 MB, false, false, 4, 900, 900,
      """,
    judging: \.etcd.seenMembers
  ) { member, cluster in
    guard let status = member.status, let index = status.index else { return .notApplicable }
    if let applied = status.appliedIndex, applied < index, index - applied > maximumLag {
      return .fails(
        "has not applied \(index - applied) committed entries (\(applied) of \(index) applied)",
        at: status.location)
    }
    let peers = cluster.etcd.observation(of: member)?.simultaneous.first { group in
      group.contains { $0.location == status.location }
    }
    if status.isLeader != true, (peers?.count ?? 0) < 2 {
      return .notAssessed(missing: .etcdctl("endpoint status --cluster -w json"))
    }
    let newest = peers?.compactMap(\.index).max() ?? index
    if newest > index, newest - index > maximumLag {
      return .fails(
        "is \(newest - index) entries behind another member (at \(index) of \(newest))",
        at: status.location)
    }
    return .passes
  }
}
