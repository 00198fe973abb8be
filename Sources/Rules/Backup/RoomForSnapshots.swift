import Inventory
import Kubernetes
import Text
import YAML

extension Backup {
  static let roomForSnapshots = Rule(
    "backup/room-for-snapshots",
    title: "Snapshot jobs have room for the etcd database",
    problem: "Snapshot does not fit in its volume",
    severity: .high,
    why: """
      A snapshot is as large as the database. The kubelet evicts a pod whose emptyDir exceeds its \
      sizeLimit.
      """,
    fix: """
      Raise sizeLimit to etcd's --quota-backend-bytes.
      """,
    examples: """
      -- snapshot-status.json --
      {"hash":1,"revision":9,"totalKey":900,"totalSize":409000000}
      # passes
      -- CronJob --
      spec.jobTemplate.spec.template.spec:
        volumes: [{name: b, emptyDir: {sizeLimit: 8Gi}}]
        containers:
        - name: save
          command: [etcdctl, snapshot, save, /b/etcd.db]
          volumeMounts: [{name: b, mountPath: /b}]
      # fails
      -- CronJob --
      spec.jobTemplate.spec.template.spec:
        volumes: [{name: b, emptyDir: {sizeLimit: ↓256Mi}}]
        containers:
        - name: save
          command: [etcdctl, snapshot, save, /b/etcd.db]
          volumeMounts: [{name: b, mountPath: /b}]
      """,
    judging: \.backups.snapshotJobs
  ) { job, cluster in
    let template = job.workload.template
    guard
      let path = job.script.pieces(atAnyOf: " \n\"").drop(while: { $0 != "save" }).dropFirst()
        .first,
      let name = template.containers.lazy.compactMap({ $0.mount(of: String(path))["name"]?.text })
        .first,
      let node = template.volume(named: name)["emptyDir"][
        "sizeLimit"], let limit = Quantity(node), limit > .zero
    else { return .notApplicable }
    guard let size = cluster.etcdSnapshots.compactMap(\.size).max() else {
      return .notAssessed(missing: .etcdSnapshots)
    }
    return size <= limit.units
      ? .passes
      : .fails("has room for \(limit), but a snapshot needs \(size >> 20)Mi", at: node.location)
  }
}
