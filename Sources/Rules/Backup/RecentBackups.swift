import Inventory
import Kubernetes
import Text
import YAML

extension Backup {
  static let recentBackups = Rule(
    "backup/recent-backups",
    title: "The latest backup of each schedule is recent and complete",
    problem: "Latest backup failed or is too old",
    severity: .high,
    why: """
      Having a schedule does not mean that backups succeed. They can fail unnoticed for months \
      because of an expired key or a volume without snapshots.
      """,
    fix: """
      Find the cause with velero backup describe and velero backup logs, and create an alert for \
      failed backups.
      """,
    examples: """
      # passes, complete
      -- Schedule daily --
      spec.schedule: 0 1 * * *
      -- backup.yaml --
      apiVersion: velero.io/v1
      kind: Backup
      metadata:
        name: daily-1
        creationTimestamp: "2026-11-20T01:00:00Z"
        labels: {velero.io/schedule-name: daily}
      status: {phase: Completed}
      # fails, complete
      -- Schedule daily --
      spec.schedule: 0 1 * * *
      -- backup.yaml --
      apiVersion: velero.io/v1
      kind: Backup
      metadata:
        name: daily-1
        creationTimestamp: "2026-11-20T01:00:00Z"
        labels: {velero.io/schedule-name: daily}
      status: {phase: ↓PartiallyFailed}
      """,
    further: """
      # fails, complete: the latest backup is too old
      -- Schedule ↓daily --
      spec.schedule: 0 1 * * *
      -- backup.yaml --
      apiVersion: velero.io/v1
      kind: Backup
      metadata:
        name: daily-1
        creationTimestamp: "2026-11-01T01:00:00Z"
        labels: {velero.io/schedule-name: daily}
      status: {phase: Completed}
      # fails, complete: the Schedule tells of its latest backup
      -- Schedule daily --
      spec.schedule: 0 1 * * *
      status: {phase: Enabled, lastBackup: ↓"2026-10-01T01:00:00Z"}
      # not assessed, complete: lastBackup does not show that the backup succeeded
      -- Schedule daily --
      spec.schedule: 0 1 * * *
      status: {phase: Enabled, lastBackup: "2026-11-20T01:00:00Z"}
      # not assessed, complete: the only backup has not finished
      -- Schedule daily --
      spec.schedule: 0 1 * * *
      -- backup.yaml --
      apiVersion: velero.io/v1
      kind: Backup
      metadata: {name: daily-1, labels: {velero.io/schedule-name: daily}}
      status: {phase: Finalizing}
      # not assessed, complete: the Backup objects are missing
      -- Schedule daily --
      spec.schedule: 0 1 * * *
      # fails: the nodes show that this is a dump
      -- Node --
      -- Schedule daily --
      spec.schedule: 0 1 * * *
      status: {lastBackup: ↓"2026-10-01T01:00:00Z"}
      # not assessed: the backup was recent at the time of the dump
      -- Node --
      status.conditions: [{type: Ready, lastHeartbeatTime: "2026-10-01T09:00:00Z"}]
      -- Schedule daily --
      spec.schedule: 0 1 * * *
      status: {lastBackup: "2026-10-01T01:00:00Z"}
      # fails
      -- CronJob db-backup --
      spec.jobTemplate.spec.template.spec.containers: [{name: a, command: [pg_dump, shop]}]
      status: {lastScheduleTime: "2026-11-20T03:00:00Z", lastSuccessfulTime: ↓"2026-10-01T03:01:00Z"}
      # fails, mitigated, complete
      -- CronJob db-backup --
      spec.schedule: 0 3 * * *
      spec.jobTemplate.spec.template.spec.containers: [{name: a, command: [pg_dump, shop]}]
      status: {lastScheduleTime: "2026-11-19T03:00:00Z", lastSuccessfulTime: ↓"2026-11-18T03:01:00Z"}
      # passes: its latest known run succeeded
      -- CronJob db-backup --
      spec.jobTemplate.spec.template.spec.containers: [{name: a, command: [pg_dump, shop]}]
      status: {lastScheduleTime: "2026-10-01T03:00:00Z", lastSuccessfulTime: "2026-10-01T03:01:00Z"}
      # fails
      apiVersion: postgresql.cnpg.io/v1
      kind: Cluster
      metadata: {name: db}
      status: {lastSuccessfulBackup: ↓"2026-10-01T03:01:00Z"}
      ---
      apiVersion: postgresql.cnpg.io/v1
      kind: ScheduledBackup
      metadata: {name: daily}
      spec: {cluster: {name: db}, schedule: 0 0 3 * * *}
      status: {lastScheduleTime: "2026-11-20T03:00:00Z"}
      # fails: it has never succeeded
      -- CronJob db-backup --
      metadata.creationTimestamp: ↓"2026-10-01T03:00:00Z"
      spec.jobTemplate.spec.template.spec.containers: [{name: a, command: [pg_dump, shop]}]
      status: {lastScheduleTime: "2026-11-20T03:00:00Z"}
      """,
    judging: \.recordedSchedules
  ) { recorded, cluster in
    let status = recorded.schedule.node["status"]
    if let success = recorded.success {
      guard let seen = cluster.dumpTime ?? status.time("lastScheduleTime") else {
        return .notApplicable
      }
      let fix: Fix =
        "Find the cause in the logs of the latest run, and create an alert for failed backups."
      let isNew = recorded.schedule.kind == "CronJob" && status["lastSuccessfulTime"].given == nil
      return age(success, of: recorded.schedule, seen, fix: fix)
        ?? failedRun(of: recorded.schedule, in: cluster, fix: fix)
        ?? (isNew ? .notAssessed(missing: .other("a successful run of the job")) : .passes)
    }
    // Without nodes, a status may have been saved with the manifest long ago.
    guard cluster.isWhole || !cluster.nodes.isEmpty else {
      return .notAssessed(missing: .wholeCluster)
    }
    let seen = cluster.dumpTime ?? cluster.now
    guard cluster.isWhole, let last = recorded.last else {
      // Velero sets lastBackup when it creates a backup, whatever the result.
      return age(status["lastBackup"], of: recorded.schedule, seen)
        ?? .notAssessed(missing: cluster.isWhole ? .objects("Backup") : .wholeCluster)
    }
    let phase = last.node["status"]["phase"]
    if let text = phase?.text, text.holds("Failed") {
      return .fails(
        "did not complete its latest backup: \(last.name) is \(text)", at: phase?.location,
        related: [Related("schedule", at: recorded.schedule.location)])
    }
    return age(last.metadata["creationTimestamp"], of: recorded.schedule, seen) ?? .passes
  }

  /// The finding if the latest Job of a CronJob has ended without success, hours after the last success.
  private static func failedRun(of job: Object, in cluster: Cluster, fix: Fix) -> Verdict? {
    let status = job.node["status"]
    guard job.kind == "CronJob", status["active"].items.isEmpty, cluster.hasCurrentStatus(job),
      let last = status.time("lastScheduleTime"), let success = status.time("lastSuccessfulTime"),
      last.seconds - success.seconds > 6 * 3600
    else { return nil }
    return Verdict.fails(
      "did not complete its run of \(last.date)", at: status["lastSuccessfulTime"]?.location,
      fix: fix
    ).mitigated(by: "a recent run succeeded")
  }

  /// `32 days`, `50 hours`
  private static func past(_ seconds: Int) -> String {
    seconds >= 3 * 86_400 ? "\(seconds / 86_400) days" : hours(seconds / 3600 * 3600)
  }

  /// The finding if the latest backup is too old for its schedule.
  private static func age(_ latest: Node?, of schedule: Object, _ now: Timestamp, fix: Fix? = nil)
    -> Verdict?
  {
    var text = schedule.spec["schedule"]?.text ?? ""
    // The schedules of CloudNativePG begin with the seconds.
    if schedule.kind == "ScheduledBackup", !text.hasPrefix("@") {
      text = text.pieces(" ").dropFirst().joined(separator: " ")
    }
    guard let gap = (try? CronSchedule(text))?.longestGap, gap < 366 * 86_400,
      let latest, let moment = latest.text.flatMap({ Timestamp($0) })
    else { return nil }
    let age = Int(clamping: now.seconds) - Int(clamping: moment.seconds)
    // Tolerates one missed run, and one that is not finished yet.
    if age <= gap * 2 + 3600 { return nil }
    return .fails(
      "has not created a backup for \(past(age))",
      at: latest.location.path == schedule.location.path && schedule.node["status"] != nil
        ? latest.location : nil, fix: fix)
  }
}

/// A schedule with what the inputs tell of its latest backup.
struct RecordedSchedule: Subject {
  let schedule: Object
  /// The newest completed or failed backup of a Velero schedule.
  var last: Object?
  /// When a backup last succeeded, for the schedules of other tools; without one, their creation.
  var success: Node?

  var title: String { schedule.title }
  var location: Location { schedule.location }
  var apiObject: Object? { schedule }
}

extension Cluster {
  fileprivate var recordedSchedules: [RecordedSchedule] {
    var newest: [String: Object] = [:]
    for backup in objects("Backup", group: "velero.io") {
      guard let name = backup.labels["velero.io/schedule-name"],
        let phase = backup.node["status"]["phase"]?.text,
        phase == "Completed" || phase.holds("Failed")
      else { continue }
      let moment = backup.metadata["creationTimestamp"]?.text ?? ""
      let known = newest[name]?.metadata["creationTimestamp"]?.text ?? ""
      if newest[name] == nil || moment > known { newest[name] = backup }
    }
    var found = veleroSchedules.filter { $0.spec["paused"]?.bool != true }.map {
      RecordedSchedule(schedule: $0, last: newest[$0.name])
    }
    let jobs: [Object] = dumpJobs + backups.snapshotJobs.map(\.workload.object)
    for schedule in jobs + objects("ScheduledBackup", group: "postgresql.cnpg.io") {
      guard schedule.spec["suspend"]?.bool != true, let success = lastSuccess(of: schedule) else {
        continue
      }
      found.append(RecordedSchedule(schedule: schedule, success: success))
    }
    return found
  }
}
