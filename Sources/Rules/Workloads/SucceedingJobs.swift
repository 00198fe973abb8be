import Inventory
import Kubernetes
import Text
import YAML

extension Workloads {
  static let succeedingJobs = Rule(
    "workloads/succeeding-jobs",
    title: "CronJobs have succeeded recently",
    problem: "CronJob no longer succeeds",
    severity: .medium, urgency: .broken,
    why: """
      Kubernetes raises no alert for a CronJob whose runs all fail. With concurrencyPolicy: Forbid, \
      one run that hangs prevents all later ones.
      """,
    fix: """
      Find the cause in the logs of the latest Job. Set activeDeadlineSeconds well above the usual \
      run time, and alert on kube_cronjob_status_last_successful_time.
      """,
    examples: """
      # passes, complete
      -- CronJob --
      spec.schedule: 0 3 * * *
      status: {lastScheduleTime: "2026-11-19T03:00:00Z", lastSuccessfulTime: "2026-11-18T03:05:00Z"}
      # fails, complete
      -- CronJob --
      spec.schedule: 0 3 * * *
      status: {lastScheduleTime: "2026-11-19T03:00:00Z", lastSuccessfulTime: ↓"2026-11-06T03:05:00Z"}
      """,
    further: """
      # not applicable: a manifest has no status
      -- CronJob --
      # fails: one run hangs
      -- Node --
      status.conditions: [{type: Ready, lastHeartbeatTime: "2026-11-19T08:00:00Z"}]
      -- CronJob --
      spec.schedule: 0 3 * * *
      status: {active: [{name: a}], lastScheduleTime: "2026-11-07T03:00:00Z", lastSuccessfulTime: ↓"2026-11-06T03:05:00Z"}
      # fails, mitigated
      -- Node --
      status.conditions: [{type: Ready, lastHeartbeatTime: "2026-11-19T03:10:00Z"}]
      -- CronJob --
      spec.schedule: 0 3 * * *
      status: {active: [{name: a}], lastScheduleTime: "2026-11-19T03:00:00Z", lastSuccessfulTime: ↓"2026-11-06T03:05:00Z"}
      # not applicable, complete
      -- CronJob --
      spec.suspend: true
      status: {lastScheduleTime: "2026-11-19T03:00:00Z", lastSuccessfulTime: "2026-11-06T03:05:00Z"}
      """,
    judging: observedCronJobs
  ) { job, cluster in
    let status = job.node["status"]
    guard let gap = (try? CronSchedule(job.spec["schedule"]?.text ?? ""))?.longestGap,
      let scheduled = status.time("lastScheduleTime"), let success = cluster.lastSuccess(of: job),
      let since = success.text.flatMap({ Timestamp($0) })
    else { return .notApplicable }
    let seen = status["active"].items.isEmpty ? nil : cluster.earliestDumpTime(of: job)
    // Tolerates two failed runs, and a day for those that run often or long.
    guard (seen ?? scheduled).seconds - since.seconds > Int64(gap) * 2 + 86_400 else {
      return .passes
    }
    let isTrying = seen != nil && gap > 3600 && !cluster.isAnHourOld(scheduled, in: job)
    return Verdict.fails("has had no successful run since \(since.date)", at: success.location)
      .mitigated(by: isTrying ? "a run has just started, perhaps the first after a pause" : nil)
  }

  /// backup/recent-backups judges those that create backups.
  private static func observedCronJobs(_ cluster: Cluster) -> [Object] {
    let jobs = cluster.objects("CronJob", group: "batch").filter {
      $0.isFromCluster && $0.spec["suspend"]?.bool != true && cluster.hasCurrentStatus($0)
    }
    if jobs.isEmpty { return [] }
    let backups = cluster.dumpJobs + cluster.backups.snapshotJobs.map(\.workload.object)
    let others = Set(backups.map(ObjectIdentifier.init))
    return jobs.filter { !others.contains(ObjectIdentifier($0)) }
  }
}
