import Inventory
import Kubernetes
import YAML

extension Backup {
  static let snapshotSchedule = Rule(
    "backup/snapshot-schedule",
    title: "etcd snapshots are taken at least daily",
    problem: "etcd snapshots are too infrequent",
    severity: .high,
    why: "A restore loses all changes since the last snapshot. A suspended job takes no snapshots.",
    fix: """
      Run the CronJob at least once a day, for example with schedule: 0 */6 * * *.
      """,
    aliases: ["kasten-hourly-rpo"],
    examples: """
      # passes
      -- CronJob kube-system/etcd-backup --
      spec.schedule: 0 */6 * * *
      spec.jobTemplate.spec.template.spec.containers:
      - name: etcdctl
        command: [sh, -c, "etcdctl snapshot save /snapshots/etcd.db"]
      # fails, mitigated: snapshots are still taken every week
      -- CronJob kube-system/etcd-backup --
      spec.schedule: ↓0 2 * * 1-5
      spec.jobTemplate.spec.template.spec.containers:
      - name: etcdctl
        command: [sh, -c, "etcdctl snapshot save /snapshots/etcd.db"]
      """,
    further: """
      # fails
      -- CronJob kube-system/etcd-backup --
      spec.schedule: 0 */6 * * *
      spec.suspend: ↓true
      spec.jobTemplate.spec.template.spec.containers:
      - name: etcdctl
        command: [sh, -c, "etcdctl snapshot save /snapshots/etcd.db"]
      # passes
      -- CronJob kube-system/etcd-backup --
      spec.schedule: '@daily'
      spec.jobTemplate.spec.template.spec.containers:
      - name: etcdctl
        command: [sh, -c, "etcdctl snapshot save /snapshots/etcd.db"]
      # not applicable: an invalid schedule
      -- CronJob kube-system/etcd-backup --
      spec.schedule: every night
      spec.jobTemplate.spec.template.spec.containers:
      - name: etcdctl
        command: [sh, -c, "etcdctl snapshot save /snapshots/etcd.db"]
      """,
    judging: \.snapshotCronJobs
  ) { job, cluster in
    let spec = job.workload.object.spec
    if spec["suspend"]?.bool == true {
      let others = cluster.backups.snapshotJobs.contains {
        $0.workload.isScheduled && $0.workload.spec["suspend"]?.bool != true
      }
      return .fails("is suspended", at: spec["suspend"]?.location, fix: "Set suspend: false.")
        .mitigated(by: others ? "another job takes snapshots" : nil)
    }
    guard let text = spec["schedule"]?.text, let schedule = try? CronSchedule(text),
      let gap = schedule.longestGap
    else { return .notApplicable }
    let all = cluster.snapshotCronJobs.map(\.workload.spec).filter { $0["suspend"]?.bool != true }
      .compactMap { try? CronSchedule($0["schedule"]?.text ?? "") }
    let longest = CronSchedule.longestGap(of: all) ?? gap
    if longest <= 86_400 { return .passing(on: [spec["suspend"]]) }
    return .fails(
      "takes snapshots up to \(hours(gap)) apart", at: spec["schedule"]?.location
    ).mitigated(by: longest <= 7 * 86_400 ? "snapshots are still taken every week" : nil)
  }

  /// `36 hours`, `1 hour`, `90 minutes`
  static func hours(_ seconds: Int) -> String {
    if seconds == 3600 { return "1 hour" }
    return seconds % 3600 == 0 ? "\(seconds / 3600) hours" : "\(seconds / 60) minutes"
  }
}

extension Cluster {
  fileprivate var snapshotCronJobs: [SnapshotJob] {
    backups.snapshotJobs.filter { $0.workload.isScheduled }
  }
}
