import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension Backup {
  static let keysSaved = Rule(
    "backup/keys-saved",
    title: "The cluster's keys are backed up together with etcd",
    problem: "Cluster keys are not backed up",
    severity: .medium, urgency: .irreversible,
    why: """
      Without the encryption configuration, encrypted Secrets in an etcd snapshot cannot be read. \
      Without sa.key and the CA, all tokens and certificates have to be created again.
      """,
    fix: """
      Back up /etc/kubernetes/pki (with Kubespray, /etc/kubernetes/ssl) and the encryption \
      configuration too, encrypted and separate from the snapshots. If another job or system \
      stores them, record this as evidence (part: service-account-key).
      """,
    needs: [.wholeCluster],
    examples: """
      -- CronJob kube-system/↓etcd-backup --
      spec.jobTemplate.spec.template.spec.containers:
      - name: etcdctl
        command: [sh, -c, "etcdctl snapshot save /snapshots/etcd.db"]
      # passes, complete
      -- CronJob kube-system/etcd-backup --
      spec.jobTemplate.spec.template.spec.containers:
      - name: etcdctl
        command: [sh, -c, "etcdctl snapshot save /snapshots/etcd.db; tar czf \
      /snapshots/pki.tgz /etc/kubernetes/pki"]
      # fails, complete
      """,
    further: """
      # passes, complete
      -- evidence.yaml --
      apiVersion: kready/v1
      kind: Evidence
      evidence:
      - {item: G-31, title: Keys in the vault, by: A. Operator, on: 2026-10-01, part: \
      service-account-key}
      # not assessed
      # not assessed, complete: the script is missing
      -- CronJob kube-system/etcd-backup --
      spec.jobTemplate.spec.template.spec.containers:
      - name: etcdctl
        command: [sh, -c, "/scripts/backup.sh etcdctl snapshot save"]
      # fails, complete: the manifests are no keys
      -- CronJob kube-system/↓etcd-backup --
      spec.jobTemplate.spec.template.spec.containers:
      - {name: a, command: [sh, -c, "etcdctl snapshot save /b/etcd.db && tar cf /b/a.tar /etc/kubernetes/manifests"]}
      """,
    judging: \.keySavingJobs
  ) { job, _ in
    if job.savesKeys { return .passes }
    guard job.isReadable else {
      return .notAssessed(missing: .other("the script that takes the snapshots"))
    }
    return .fails("backs up etcd, but no job backs up /etc/kubernetes/pki")
  }
}

/// A job that backs up etcd, and whether it or another job also backs up the keys.
struct KeySavingJob: Subject {
  let job: SnapshotJob
  let savesKeys: Bool
  let isReadable: Bool

  var title: String { job.title }
  var location: Location { job.location }
  var apiObject: Object? { job.apiObject }
}

extension Cluster {
  fileprivate var keySavingJobs: [KeySavingJob] {
    let jobs = backups.snapshotJobs
    let unitSaves = units.contains { unit in
      Self.savesKeys(unit.execStart.flatMap { $0 }.map(\.text).joined(separator: " "))
    }
    let isRecorded = evidence.contains { $0.part == "service-account-key" }
    let isSaved =
      isRecorded || unitSaves || jobs.contains { Self.savesKeys($0.script) }
      || workloads.filter(\.isScheduled).flatMap(\.template.containers).contains { container in
        let script = container.arguments.compactMap(\.text).joined(separator: " ")
        return script.holds("kubernetes") && Self.savesKeys(script)
      }
    return jobs.map { job in
      let isReadable = job.script.contains("snapshot save") && !job.script.contains(".sh ")
      return KeySavingJob(job: job, savesKeys: isSaved, isReadable: isReadable)
    }
  }

  /// Whether a script packs, copies or uploads a directory with keys. The certificates that etcdctl
  /// itself uses do not count.
  private static func savesKeys(_ script: String) -> Bool {
    let tools: Set<Substring> = [
      "tar", "cp", "restic", "rsync", "scp", "rclone", "zip", "borg", "mc", "s3cmd", "aws",
    ]
    var isCopying = false
    let separators: Set<Character> = [" ", "\n", "\t", "\"", "'"]
    for word in script.pieces(where: separators.contains) {
      let name = word.pieces("/").last ?? word
      if tools.contains(name) {
        isCopying = true
      } else if isCopying, holdsKeys(word) {
        return true
      }
      // The next command begins.
      if word.hasSuffix(";") || ["&&", "|", "||"].contains(word) { isCopying = false }
    }
    return false
  }

  private static func holdsKeys(_ word: Substring) -> Bool {
    !word.hasPrefix("--cert") && !word.hasPrefix("--key") && !word.hasPrefix("--cacert")
      && !word.holds("/etc/kubernetes/manifests")
      && (word.contains("/pki") || word.contains("/etc/kubernetes")
        || word.contains("/etc/ssl/etcd"))
  }
}
