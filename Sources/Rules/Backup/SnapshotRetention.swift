import Inventory
import Kubernetes
import Text
import YAML

extension Backup {
  static let snapshotRetention = Rule(
    "backup/snapshot-retention",
    title: "etcd snapshots are kept for at least a week and then deleted",
    problem: "Bad etcd snapshot retention",
    severity: .low,
    why: """
      Mistakes often go unnoticed for a few days, and by then the last two days of snapshots \
      contain them too. If old snapshots are never deleted, the disk fills up and new ones are \
      incomplete.
      """,
    fix: """
      Delete old snapshots at the end of the job, for example with find DIRECTORY -name '*.db' \
      -mtime +14 -delete, where DIRECTORY is the one that the job writes to.
      """,
    examples: """
      # passes
      -- CronJob kube-system/etcd-backup --
      spec.jobTemplate.spec.template.spec.containers:
      - name: etcdctl
        command: [sh, -c, "etcdctl snapshot save /snapshots/etcd.db; find /snapshots -mtime \
      +14 -delete"]
      # fails
      -- CronJob kube-system/↓etcd-backup --
      spec.jobTemplate.spec.template.spec.containers:
      - name: etcdctl
        command: [sh, -c, "etcdctl snapshot save /snapshots/etcd.db; find /snapshots -mtime +2 \
      -delete"]
      """,
    further: """
      # fails
      -- CronJob kube-system/↓etcd-backup --
      spec.jobTemplate.spec.template.spec.containers:
      - name: etcdctl
        command: [sh, -c, "etcdctl snapshot save /snapshots/etcd-$(date +%s).db"]
      # not applicable: each run overwrites the same file
      -- CronJob kube-system/etcd-backup --
      spec.jobTemplate.spec.template.spec.containers:
      - name: etcdctl
        command: [sh, -c, "etcdctl snapshot save /snapshots/etcd.db"]
      # not applicable: the bucket deletes old files
      -- CronJob kube-system/etcd-backup --
      spec.jobTemplate.spec.template.spec.containers:
      - name: etcdctl
        command: [sh, -c, "etcdctl snapshot save /snapshots/etcd.db; aws s3 cp \
      /snapshots/etcd.db s3://backups/"]
      # not assessed: only the local copies are deleted early
      -- CronJob kube-system/etcd-backup --
      spec.jobTemplate.spec.template.spec.containers:
      - name: etcdctl
        command: [sh, -c, "etcdctl snapshot save /s/a.db; aws s3 cp /s/a.db s3://b/; find /s \
      -mtime +2 -delete"]
      # not assessed: the script is missing
      -- CronJob kube-system/etcd-backup --
      spec.jobTemplate.spec.template.spec.containers:
      - name: etcdctl
        command: [sh, -c, "/scripts/backup.sh etcdctl snapshot save"]
      """,
    judging: \.backups.snapshotJobs
  ) { job, _ in
    let script = job.script
    if let days = daysKept(script) {
      // A copy outlives the local file; a mirror does not.
      let copies = ["s3 cp", "s3cmd put", "gsutil cp", "storage cp", "azcopy copy", "rclone copy"]
      if days < 7, copies.contains(where: script.contains) {
        return .notAssessed(missing: .other("the snapshot bucket's retention"))
      }
      let kept = counted(days, "day")
      return days < 7 ? .fails("keeps its snapshots for only \(kept)") : .passes
    }
    let deletes = ["-delete", "rm ", "xargs", "forget", "prune", "--keep", "retention", "unlink"]
    if deletes.contains(where: script.contains) { return .passes }
    let leaves = ["s3", "gs://", "azcopy", "rclone", "curl", "mc ", "scp", "rsync", "velero"]
    guard script.contains("snapshot save"), !script.contains(".sh ") else {
      return .notAssessed(missing: .other("the script that takes the snapshots"))
    }
    // A bucket has its own rules for old files, and a file without a date is overwritten.
    if !script.contains("date") || leaves.contains(where: script.contains) {
      return .notApplicable
    }
    return .fails("creates a new file on every run and never deletes old ones")
  }

  /// The number of days after `-mtime +`, or of minutes after `-mmin +`.
  private static func daysKept(_ script: String) -> Int? {
    let words = script.pieces(where: { $0 == " " || $0 == "\n" || $0 == "\t" })
    for (word, next) in zip(words, words.dropFirst()) where next.hasPrefix("+") {
      guard let number = Int(next.dropFirst()) else { continue }
      if word == "-mtime" { return number }
      if word == "-mmin" { return number / 1440 }
    }
    return nil
  }
}
