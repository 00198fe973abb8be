import Inventory

extension Etcd {
  static let restorableSnapshots = Rule(
    "etcd/restorable-snapshots",
    title: "etcd snapshots contain current data",
    problem: "etcd snapshot is empty or outdated",
    severity: .high,
    why: """
      An empty or very old snapshot restores a cluster without most of its objects. This often \
      goes unnoticed until an emergency.
      """,
    fix: """
      Take a new snapshot with etcdctl snapshot save, and check it with etcdutl snapshot status -w \
      table. Then find out why the scheduled snapshots are not up to date.
      """,
    needs: [.etcdSnapshots],
    examples: """
      # passes
      -- snapshot-status.json --
      {"hash": 3313456892, "revision": 480000, "totalKey": 5120, "totalSize": 36864}
      # fails
      -- snapshot-status.txt --
      ↓0, 0, 0, 20 kB
      """,
    further: """
      # fails: the cluster is at revision 480000
      -- snapshot-status.json --
      ↓{"hash": 3313456892, "revision": 60000, "totalKey": 5120, "totalSize": 36864}
      -- etcdctl/status.json --
      [{"Endpoint": "https://10.0.1.11:2379", "Status": {"header": {"cluster_id": 7, "member_id": \
      161, "revision": 480000}, "version": "3.6.14", "dbSize": 20480, "leader": 161, "raftIndex": \
      9, "raftTerm": 2, "raftAppliedIndex": 9}}]
      # passes
      -- snapshot-status.json --
      {"hash": 3313456892, "revision": 470000, "totalKey": 5120, "totalSize": 36864}
      -- etcdctl/status.json --
      [{"Endpoint": "https://10.0.1.11:2379", "Status": {"header": {"cluster_id": 7, "member_id": \
      161, "revision": 480000}, "version": "3.6.14", "dbSize": 20480, "leader": 161, "raftIndex": \
      9, "raftTerm": 2, "raftAppliedIndex": 9}}]
      """,
    judging: \.etcdSnapshots
  ) { snapshot, cluster in
    if snapshot.keys == 0 { return .fails("contains no keys") }
    guard let revision = snapshot.revision, revision > 0 else { return .fails("contains no data") }
    let statuses = cluster.etcd.observations.filter { $0.cluster == "main" }.flatMap(\.statuses)
    guard let now = statuses.compactMap(\.revision).max(), now > revision else { return .passes }
    // In a small cluster, leases alone write about 100,000 revisions a day. If more than that, and
    // more than half of all revisions, are newer, the snapshot is outdated in a busy cluster too.
    let gap = now - revision
    guard gap > 100_000, gap > revision else { return .passes }
    return .fails("is outdated: the cluster is already at revision \(now)")
  }
}
