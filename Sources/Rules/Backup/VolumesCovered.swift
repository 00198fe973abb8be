import Inventory
import Kubernetes
import Text
import YAML

extension Backup {
  static let volumesCovered = Rule(
    "backup/volumes-covered",
    title: "Persistent volumes are backed up",
    problem: "Volumes are not backed up",
    severity: .medium, urgency: .irreversible,
    why: """
      An etcd snapshot contains the PersistentVolumeClaims, but not the data on the volumes. If \
      you lose a volume that is not backed up, its data is gone.
      """,
    fix: """
      Include the namespace in a Velero Schedule with volume snapshots, or use a similar tool. If \
      a Schedule already includes it, check its labelSelector, excludedResources and \
      snapshotVolumes.
      """,
    aliases: [
      "backup-all-volumes", "kasten-data-protection-by-label", "velero/backup-all-volumes",
    ],
    needs: [.manifests],
    examples: """
      -- StatefulSet ↓db --
      spec.volumeClaimTemplates: [{metadata: {name: data}}]
      # passes, complete
      -- Schedule --
      spec.schedule: 0 1 * * *
      # fails, complete
      -- Schedule --
      spec.template: {includedNamespaces: [web]}
      """,
    further: """
      # fails, complete
      -- Schedule --
      spec.template: {snapshotVolumes: false}
      # passes, complete
      -- Schedule --
      spec.template: {orLabelSelectors: [{matchLabels: {app: db}}]}
      # fails, complete
      -- Schedule --
      spec.template: {excludedResources: [persistentvolumeclaims]}
      # fails, complete
      -- Schedule --
      spec.template: {labelSelector: {matchLabels: {app: web}}}
      # not assessed, complete: backup/api-objects reports that there is no schedule
      # not assessed
      # not assessed: this job of Longhorn takes no backups
      -- job.yaml --
      {apiVersion: longhorn.io/v1beta2, kind: RecurringJob, metadata: {name: trim}, spec: {task: filesystem-trim}}
      # not assessed, complete: the volumes in this group of Longhorn are not known
      -- job.yaml --
      {apiVersion: longhorn.io/v1beta2, kind: RecurringJob, metadata: {name: daily}, spec: {task: backup, groups: [gold]}}
      # passes, complete: the server backs up the files of all volumes
      -- Schedule --
      spec.template: {snapshotVolumes: false}
      -- Deployment velero/velero --
      spec.template.spec.containers:
      - {name: velero, image: "velero/velero:v1.17.0", args: [server, --default-volumes-to-fs-backup]}
      """,
    judging: \.savedWorkloads
  ) { saved, cluster in
    if saved.isCovered { return skippedByVelero(saved.workload, cluster) ?? .passes }
    // backup/api-objects reports a cluster without any schedule.
    if cluster.isWhole, !saved.hasPlans {
      return .notAssessed(missing: .other("a backup schedule"))
    }
    if let name = saved.databaseWithoutBackups {
      return .fails("runs \(name), and nothing in the input backs it up", fix: fixForDatabase)
    }
    if !cluster.isWhole { return .notAssessed(missing: .wholeCluster) }
    if saved.mayBeCovered {
      return .notAssessed(
        missing: .other("a review of the volumes that Kasten or Longhorn backs up"))
    }
    if saved.mayBeDumped {
      return .notAssessed(missing: .other("a review of the databases that CronJobs dump"))
    }
    if saved.optsOut {
      return Verdict.fails(
        "lists its claims in the annotation backup.velero.io/backup-volumes-excludes",
        fix: "Remove the annotation, unless the data is disposable or backed up elsewhere."
      ).mitigated(by: "the annotation may be set on purpose")
    }
    if saved.isLeftOut {
      return Verdict.fails(
        "has claims with the label velero.io/exclude-from-backup",
        fix: "Remove the label, unless the data is disposable or backed up elsewhere."
      ).mitigated(by: "the label may be set on purpose")
    }
    for schedule in cluster.veleroSchedules {
      guard
        let (field, node) = BackupCoverage.exclusion(
          of: saved.workload.namespace ?? "", in: schedule, savesFiles: saved.savesFiles)
      else { continue }
      return .fails(
        "has persistent volumes that Schedule \(schedule.name) excludes through \(field)",
        related: [Related(field, at: node.location)],
        fix: Fix("Change the Schedule's \(field), or back up the volumes with another Schedule."))
    }
    return .fails("has persistent volumes that no backup schedule includes")
  }

  /// Velero takes neither snapshots nor file backups of hostPath volumes, which the local-path
  /// provisioner makes by default (velero `pkg/podvolume/backupper.go`, issue 8251). Of the
  /// volumes of nfs-subdir-external-provisioner, which is no CSI driver, it takes only file backups.
  private static func skippedByVelero(_ workload: Workload, _ cluster: Cluster) -> Verdict? {
    let claims = cluster.claims(of: workload) ?? []
    guard let first = claims.first, let storage = cluster.storageClass(of: first),
      let provisioner = storage.node["provisioner"]?.text,
      provisioner.holds("local-path") || provisioner.holds("nfs-subdir"),
      claims.allSatisfy({ cluster.storageClass(of: $0) === storage }),
      workload.template.annotations["pre.hook.backup.velero.io/command"] == nil,
      cluster.backups.plans.allSatisfy({ $0.tool == .velero }),
      !cluster.dumpJobs.contains(where: { $0.namespace == workload.namespace })
    else { return nil }
    let related = [Related("the StorageClass", at: storage.location)]
    if provisioner.holds("nfs-subdir") {
      if cluster.backups.maySaveFiles(of: workload) { return nil }
      return .fails(
        "has NFS volumes from StorageClass \(storage.name), whose data Velero skips without file-system backup",
        related: related,
        fix:
          "Install Velero's node agent, set defaultVolumesToFsBackup: true in the Schedule, and test a restore. If the NFS server has its own backups, waive the finding."
      )
    }
    guard storage.annotations["defaultVolumeType"] != "local",
      claims.allSatisfy({ $0.node["metadata"]["annotations"]["volumeType"] == nil }),
      // A volume keeps the type with which it was made.
      !cluster.objects("PersistentVolume").contains(where: {
        $0.spec["storageClassName"]?.text == storage.name && $0.spec["hostPath"] == nil
      })
    else { return nil }
    return .fails(
      "has hostPath volumes from StorageClass \(storage.name), whose data Velero skips",
      related: related,
      fix:
        "Back up the data with another tool, or move it to a new claim with the annotation volumeType: local, and turn on Velero's file-system backup. Existing volumes keep their type. Then test a restore."
    )
  }

  private static let fixForDatabase: Fix = """
    Add a CronJob that dumps the database to storage outside the cluster, or include the namespace \
    in the schedule of a tool such as Velero. Then test a restore. If the disks are backed up \
    outside Kubernetes, waive the finding.
    """
}

/// A workload with persistent volumes, and whether a scheduled backup includes them.
struct SavedWorkload: Subject {
  let workload: Workload
  let isCovered: Bool
  let mayBeCovered: Bool
  /// Whether it is a database beside a job whose dumps are in a backup.
  let mayBeDumped: Bool
  let optsOut: Bool
  let isLeftOut: Bool
  let hasPlans: Bool
  let savesFiles: Bool
  /// The name of its image, if Flux or Argo CD deploys it from an input without any backups.
  let databaseWithoutBackups: String?

  var title: String { workload.title }
  var location: Location { workload.location }
  var apiObject: Object? { workload.object }
}

extension Cluster {
  fileprivate var savedWorkloads: [SavedWorkload] {
    var coverage = BackupCoverage(self)
    let savedJobs = dumpJobs.compactMap { Workload($0) }.filter {
      $0.hasPersistentVolumes && coverage.covers($0)
    }
    let dumping = Set(savedJobs.map(\.namespace))
    let stateful = statefulWorkloads
    let isWithoutBackups =
      inputs.deployment.isGitOps && !coverage.hasPlans
      && stateful.contains { $0.databaseContainer != nil } && !mayHaveBackups
    return stateful.map { workload in
      SavedWorkload(
        workload: workload, isCovered: coverage.covers(workload),
        mayBeCovered: coverage.isSelected(workload) == nil,
        mayBeDumped: workload.databaseContainer != nil && dumping.contains(workload.namespace),
        optsOut: coverage.optsOut(workload), isLeftOut: coverage.isLeftOut(workload),
        hasPlans: coverage.hasPlans, savesFiles: coverage.savesFiles,
        databaseWithoutBackups: isWithoutBackups ? syncedDatabase(of: workload) : nil)
    }
  }

  /// Brokers and object stores keep data too, but nobody dumps them.
  private func syncedDatabase(of workload: Workload) -> String? {
    let servers = ["postg", "pgvector", "timescale", "mysql", "mariadb", "mongo"]
    guard let name = workload.databaseContainer?.image?.baseName,
      servers.contains(where: name.hasPrefix),
      workload.isLongRunning, traffic.isSynced(workload.object), !isForDevelopment(workload.object)
    else { return nil }
    return name
  }

  /// Whether any object speaks of backups, or of a tool or a chart that can take them.
  private var mayHaveBackups: Bool {
    let signs: [StaticString] = [
      "ackup", "BACKUP", "dump", "napshot", "velero", "restic", "kopia", "borg", "wal-g", "WALG_",
      "archive_command", "backrest", "barman", "longhorn", "volsync", "kasten", "k8up",
    ]
    var seen: Set<ObjectIdentifier> = []
    return hasChartForBackups
      || objects.contains { object in
        seen.insert(ObjectIdentifier(object.file)).inserted
          && signs.contains { object.file.bytes.holds($0) }
      }
  }
}
