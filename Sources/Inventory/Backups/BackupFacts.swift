import Flags
public import Kubernetes
public import Text
import YAML

/// A workload that takes snapshots of etcd.
public struct SnapshotJob: Sendable {
  public let workload: Workload
  /// Its known commands: arguments and mounted scripts.
  public let script: String
}

/// Something other than a workload that takes snapshots of etcd.
public struct SnapshotSetting: Sendable {
  /// `etcd-manager of kops`, `a systemd unit`, …
  public let title: String
  public let location: Location
}

/// A schedule of a backup tool for objects or volumes.
public struct BackupPlan: Sendable {
  public enum Tool: Sendable { case velero, everywhere, namespaced }

  public let object: Object
  public let tool: Tool
  /// Whether it backs up only volumes, not the objects that use them.
  public let isForVolumes: Bool
}

extension BackupFacts {
  /// Workloads that take snapshots of etcd.
  public var snapshotJobs: [SnapshotJob] {
    cluster.cache.snapshots.value {
      cluster.workloads.compactMap { workload in
        guard workload.isScheduled || workload.isLongRunning else { return nil }
        let script = script(of: workload)
        return takesSnapshots(workload, script)
          ? SnapshotJob(workload: workload, script: script) : nil
      }
    }
  }

  /// Settings of installers and operators that take snapshots of etcd, and systemd units.
  public var snapshotSettings: [SnapshotSetting] {
    var found: [SnapshotSetting] = []
    for object in cluster.configurations
    where object.group == "kops.k8s.io" && object.kind == "Cluster" {
      // etcd-manager always keeps backups, by default next to the cluster's configuration.
      found.append(.init(title: "etcd-manager of kops", location: object.location))
    }
    found += rancherSnapshots
    for (kind, group) in Self.snapshotKinds {
      for object in cluster.objects(kind, group: group) {
        found.append(.init(title: object.title, location: object.location))
      }
    }
    for pod in cluster.objects("Pod", group: "") {
      let arguments = pod.spec["containers"].items.flatMap { Container($0, role: .main).arguments }
      if let store = arguments.first(where: { $0.text?.holds("--backup-store") == true }) {
        found.append(.init(title: "etcd-manager", location: store.location))
      }
    }
    found += hostJobs.filter { SnapshotWords.areIn($0.commands) }.map(\.setting)
    return found
  }

  /// k3s and RKE2 take a snapshot of etcd twice a day and keep five (docs.k3s.io, docs.rke2.io:
  /// `0 */12 * * *`), unless `etcd-disable-snapshots` is set.
  private var rancherSnapshots: [SnapshotSetting] {
    cluster.rancherSetups.compactMap { setup in
      guard setup.hasEtcd, !setup.isOn("etcd-disable-snapshots") else { return nil }
      let place = setup.keys["etcd-snapshot-schedule-cron"]?.last?.location ?? setup.location
      return SnapshotSetting(title: "\(setup.installer.displayName)", location: place)
    }
  }

  private static let snapshotKinds = [
    ("Backup", "config.openshift.io"), ("EtcdBackup", "etcd.database.coreos.com"),
    ("EtcdBackupSchedule", "operator.etcd.io"), ("ETCDSnapshotFile", "k3s.cattle.io"),
    ("EtcdBackupConfig", "kubermatic.k8c.io"),
  ]

  /// Whether a unit or a cron job is named like a backup of etcd. Its script may not be in the input.
  public var mayHaveSnapshotScript: Bool {
    hostJobs.contains { job in
      let file = job.setting.location.path
      let paths = job.commands.pieces(" ").filter { $0.hasPrefix("/") }
      // Of a unit, only the program counts: etcd may run on a restored snapshot.
      return ([file.lastPiece("/")] + paths.prefix(SystemFile.isOfCron(file) ? .max : 1)).contains(
        where: SnapshotWords.name)
    }
  }

  /// What systemd and cron run on the hosts, each with the text of the scripts that it names.
  private var hostJobs: [(setting: SnapshotSetting, commands: String)] {
    func job(_ title: String, _ words: [Substring], at place: Location) -> (SnapshotSetting, String)
    {
      let host = HostPath.host(of: place.path) ?? ""
      let scripts = words.filter { $0.hasPrefix("/") }.prefix(16).compactMap {
        cluster.systemFile(at: String($0), on: host)
      }
      let all = words + scripts.flatMap(\.lines).flatMap(\.words)
      return (SnapshotSetting(title: title, location: place), all.joined(separator: " "))
    }
    let tables = cluster.systemFiles.keys.sorted().flatMap { cluster.systemFiles[$0] ?? [] }
      .filter { SystemFile.isOfCron($0.file.path) }
    return cluster.units.map {
      job("a systemd unit", $0.execStart.joined().map { $0.text[...] }, at: $0.location)
    } + tables.map { job("a cron job", $0.lines.flatMap(\.words), at: $0.file.location()) }
  }

  /// The command lines of a workload's containers and the scripts of ConfigMaps they mount.
  private func script(of workload: Workload) -> String {
    let words = workload.template.containers.flatMap(\.arguments).compactMap(
      \.text?.withoutComments)
    return (words + cluster.mountedTexts(of: workload)).joined(separator: " ")
  }

  private func takesSnapshots(_ workload: Workload, _ script: String) -> Bool {
    // That of Bitnami's chart saves the etcd of an application (`cronjob-snapshotter.yaml`).
    let variables = workload.template.containers.flatMap(\.environment)
    if variables.contains(where: { $0["name"]?.text == "ETCD_CLUSTER_DOMAIN" }) { return false }
    if SnapshotWords.areIn(script) { return true }
    guard workload.isScheduled else { return false }
    if script.holds("cluster-etcd-operator") { return true }
    let names = workload.template.containers.compactMap { $0.image?.baseName } + [workload.name]
    return names.contains { $0 == "talos-backup" || SnapshotWords.name($0[...]) }
  }

  /// The schedules of all known backup tools.
  public var plans: [BackupPlan] {
    Self.planKinds.flatMap { kind in
      cluster.objects(kind.kind, group: kind.group).filter(Self.takesBackups).map {
        BackupPlan(object: $0, tool: kind.tool, isForVolumes: kind.isForVolumes)
      }
    }
  }

  /// Longhorn also schedules trims and local snapshots, and Kasten reports, imports and backups of
  /// its own catalog.
  private static func takesBackups(_ plan: Object) -> Bool {
    switch plan.kind {
    case "RecurringJob": return plan.spec["task"]?.text?.holds("backup") == true
    case "Policy":
      return plan.name != "k10-disaster-recovery-policy" && plan.spec["paused"]?.bool != true
        && plan.spec["actions"].items.contains { $0["action"]?.text == "backup" }
    // backup/schedule-active reports a paused schedule of Velero.
    case "Schedule": return plan.group != "k8up.io" || plan.spec["backup"] != nil
    default: return plan.spec["paused"]?.bool != true
    }
  }

  private struct PlanKind {
    let kind: String
    let group: String
    let tool: BackupPlan.Tool
    var isForVolumes = false
  }

  private static let planKinds = [
    PlanKind(kind: "Schedule", group: "velero.io", tool: .velero),
    PlanKind(kind: "Policy", group: "config.kio.kasten.io", tool: .everywhere),
    PlanKind(kind: "Schedule", group: "k8up.io", tool: .namespaced),
    PlanKind(kind: "BackupConfiguration", group: "stash.appscode.com", tool: .namespaced),
    PlanKind(kind: "BackupConfiguration", group: "core.kubestash.com", tool: .namespaced),
    PlanKind(kind: "BackupPlan", group: "triliovault.trilio.io", tool: .namespaced),
    PlanKind(kind: "BackupPlan", group: "gkebackup.cnrm.cloud.google.com", tool: .everywhere),
    PlanKind(
      kind: "ApplicationBackupSchedule", group: "stork.libopenstorage.org", tool: .namespaced),
    PlanKind(kind: "Schedule", group: "protect.trident.netapp.io", tool: .namespaced),
    PlanKind(
      kind: "SnapshotSchedule", group: "snapscheduler.backube", tool: .namespaced,
      isForVolumes: true),
    PlanKind(
      kind: "ReplicationSource", group: "volsync.backube", tool: .namespaced, isForVolumes: true),
    PlanKind(kind: "RecurringJob", group: "longhorn.io", tool: .everywhere, isForVolumes: true),
  ]

  /// Whether the cluster runs k3s or RKE2, which take snapshots of etcd by default.
  public var hasSnapshottingDistribution: Bool {
    // Their configuration, if known, shows whether they do.
    if cluster.rancherSetups.contains(where: \.hasEtcd) {
      return false
    }
    return cluster.nodes.contains { node in
      let version = node.nodeInfo["kubeletVersion"]?.text ?? ""
      return version.contains("+k3s") || version.contains("+rke2")
    }
      || cluster.apiServers.contains { $0["etcd-cafile"].value?.contains("/rancher/") ?? false }
  }
}

/// Commands that take a snapshot of etcd.
private enum SnapshotWords {
  static func name(_ name: Substring) -> Bool {
    name.holds("etcd") && (name.holds("backup") || name.holds("snapshot"))
  }

  static func areIn(_ line: String) -> Bool {
    if line.holds("snapshot save") {
      return line.holds("etcdctl") || line.holds("etcdutl") || line.holds("ETCDCTL")
    }
    return line.holds("etcd-snapshot save") || line.holds("etcdbrctl")
      || line.holds("cluster-backup.sh") || line.holds("cluster-etcd-operator cluster-backup")
      || line.holds("talosctl") && line.holds("etcd snapshot")
  }
}

extension Workload {
  /// Whether it runs on a schedule.
  public var isScheduled: Bool { kind == "CronJob" }
}

extension BackupPlan {
  /// The claim of a VolSync source, if its name is known.
  var onlyClaim: String? {
    object.spec["sourcePVC"].flatMap { $0.isUnknown ? nil : $0.text }
  }

  func savesClaim(of workload: Workload) -> Bool {
    guard let claim = onlyClaim else { return false }
    return workload.template.volumes.contains {
      let name = $0["persistentVolumeClaim"]["claimName"]
      return name?.text == claim || name.isUnknown
    }
      || workload.spec["volumeClaimTemplates"].items.contains {
        claim.hasPrefix("\($0["metadata"]["name"]?.text ?? "")-\(workload.name)-")
      }
  }
}
