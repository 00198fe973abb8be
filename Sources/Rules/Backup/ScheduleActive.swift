import Inventory
import Kubernetes
import Text
import YAML

extension Backup {
  static let scheduleActive = Rule(
    "backup/schedule-active",
    title: "Backup schedules are active and keep backups for a week",
    problem: "Backup schedule is paused or its retention is too short",
    severity: .medium, urgency: .irreversible,
    why: """
      A paused schedule creates no backups. Backups that are kept for only a day or two can be \
      gone before anyone notices that data is missing.
      """,
    fix: "Set ttl to at least 168h0m0s (a week), and longer than the time between two backups.",
    aliases: ["validate-cron-schedule", "kasten-minimum-retention"],
    examples: """
      # passes
      -- Schedule --
      spec.schedule: 0 1 * * *
      spec.template: {ttl: 720h0m0s}
      # fails
      -- Schedule --
      spec.schedule: 0 1 * * *
      spec.template: {ttl: ↓24h0m0s}
      # fails, mitigated: another Schedule includes all namespaces
      apiVersion: velero.io/v1
      kind: Schedule
      metadata: {name: by-hand}
      spec: {schedule: "0 3 * * *", paused: ↓true}
      ---
      apiVersion: velero.io/v1
      kind: Schedule
      metadata: {name: nightly}
      spec: {schedule: "0 3 * * *"}
      """,
    further: """
      # fails
      -- Schedule --
      spec.schedule: 0 1 * * *
      spec.paused: ↓true
      # passes: one schedule keeps its backups for a month
      -- Schedule --
      spec.schedule: 0 1 * * *
      spec.template: {ttl: 720h0m0s}
      -- Schedule hourly --
      spec.schedule: 0 * * * *
      spec.template: {ttl: 24h0m0s}
      # fails
      -- Schedule --
      spec.schedule: ↓every day
      # passes: zero stands for the default
      -- Schedule --
      spec.schedule: "@every 6h"
      spec.template: {ttl: 0s}
      # passes: the default is 30 days
      -- Schedule --
      spec.schedule: 0 1 * * *
      # fails
      -- CronJob db-backup --
      spec.suspend: ↓true
      spec.jobTemplate.spec.template.spec.containers: [{name: a, command: [pg_dump, shop]}]
      # not applicable: people start it by hand, and another job runs on a schedule
      -- CronJob db-backup-now --
      spec.suspend: true
      spec.jobTemplate.spec.template.spec.containers: [{name: a, command: [pg_dump, shop]}]
      -- CronJob db-backup --
      spec.jobTemplate.spec.template.spec.containers: [{name: a, command: [pg_dump, shop]}]
      # fails: the longer schedule saves another namespace
      apiVersion: velero.io/v1
      kind: Schedule
      metadata: {name: shop}
      spec: {schedule: "0 * * * *", template: {includedNamespaces: [shop], ttl: ↓24h}}
      ---
      apiVersion: velero.io/v1
      kind: Schedule
      metadata: {name: wiki}
      spec: {schedule: "0 3 * * *", template: {includedNamespaces: [wiki]}}
      """,
    judging: \.schedulesToRun
  ) { schedule, cluster in
    if schedule.kind == "CronJob" {
      return .fails(
        "is suspended, so it creates no database dumps", at: schedule.spec["suspend"]?.location,
        fix: "Find out why the CronJob was suspended, and then remove suspend: true.")
    }
    if let paused = schedule.spec["paused"], paused.bool == true {
      let isCovered = cluster.veleroSchedules.prefix(100).contains {
        $0.spec["paused"]?.bool != true && savesEverything($0)
      }
      return .fails(
        "is paused", at: paused.location,
        fix: "Set paused: false. If it is only a template for manual backups, waive the finding."
      )
      .mitigated(by: isCovered ? "another Schedule includes all namespaces" : nil)
    }
    if let text = schedule.spec["schedule"]?.text {
      do throws(CronSchedule.Mistake) {
        _ = try CronSchedule(text)
      } catch {
        return .fails(
          "has an invalid schedule: \(error.message)",
          at: schedule.spec["schedule"]?.location,
          fix: "Use five fields, such as 0 3 * * * for every night.")
      }
    }
    let week = 7 * 86_400
    let ttl = schedule.spec["template"]["ttl"]
    if let kept = seconds(ttl), let text = schedule.spec["schedule"]?.text,
      let gap = (try? CronSchedule(text))?.longestGap, kept < gap
    {
      return .fails(
        "deletes backups after \(hours(kept)), but creates the next one after \(hours(gap))",
        at: ttl?.location)
    }
    guard let kept = seconds(ttl), kept < week else { return .passes }
    let longer = cluster.veleroSchedules.filter {
      // Velero keeps backups for 30 days by default.
      $0.spec["paused"]?.bool != true && seconds($0.spec["template"]["ttl"]) ?? 30 * 86_400 >= week
    }.map { cluster.scope(of: $0) }
    let names = schedule.spec["template"]["includedNamespaces"].items.compactMap(\.text)
    let hasLonger =
      !longer.isEmpty
      && names.allSatisfy { name in
        name == "*" || longer.contains { $0.covers(.namespaces([name], excluded: [])) }
      }
    return hasLonger
      ? .passes : .fails("keeps its backups for only \(hours(kept))", at: ttl?.location)
  }

  private static func savesEverything(_ schedule: Object) -> Bool {
    let template = schedule.spec["template"]
    return template["includedNamespaces"].items.allSatisfy { $0.text == "*" }
      && template["snapshotVolumes"]?.bool != false
      && [
        "excludedNamespaces", "includedResources", "includedNamespaceScopedResources",
        "excludedResources", "labelSelector", "orLabelSelectors",
      ].allSatisfy { template[$0].given == nil }
  }

  /// nil for the default. velero `pkg/controller/backup_controller.go`, `prepareBackupRequest`:
  /// a ttl of zero is replaced by the default.
  private static func seconds(_ node: Node?) -> Int? {
    let seconds = node?.text.flatMap(GoDuration.seconds)
    return seconds == 0 ? nil : seconds
  }
}

extension Cluster {
  /// Those of Velero, and the suspended dump jobs of namespaces in which no other one runs.
  fileprivate var schedulesToRun: [Object] {
    let jobs = dumpJobs
    let served = Set(jobs.filter { $0.spec["suspend"]?.bool != true }.map(\.namespace))
    return veleroSchedules
      + jobs.filter { !served.contains($0.namespace) && !$0.name.holds("manual") }
  }
}
