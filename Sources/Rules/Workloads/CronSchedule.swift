import Inventory
import Kubernetes
import Text
import YAML

extension Workloads {
  static let cronSchedule = Rule(
    "workloads/cron-schedule",
    title: "CronJob schedules are valid",
    problem: "Invalid CronJob schedule",
    severity: .high, urgency: .rejected,
    why: """
      The API server rejects a CronJob with a schedule that it cannot parse, so the job never runs.
      """,
    fix: """
      Write five fields (minute, hour, day of month, month, day of week) or a macro such as \
      @daily. Set the time zone only in timeZone, to a name such as Etc/UTC.
      """,
    aliases: ["JOB003", "POP-1500"],
    examples: """
      # passes
      -- CronJob --
      spec.schedule: "*/15 6-20 * * MON-FRI"
      # fails
      -- CronJob --
      spec.schedule: ↓"0 3 * *"
      """,
    further: """
      # fails
      -- CronJob --
      spec.schedule: ↓"0 25 * * *"
      # passes: workloads/occurring-schedule covers dates that never occur
      -- CronJob --
      spec.schedule: "0 3 31 2 *"
      # fails
      -- CronJob --
      spec.schedule: ↓"TZ=Europe/Berlin 0 3 * * *"
      spec.timeZone: Etc/UTC
      # fails
      -- CronJob --
      spec.timeZone: ↓Local
      # fails
      -- CronJob --
      spec.timeZone: ↓local
      # fails
      -- CronJob --
      spec.schedule: ↓daily
      # fails: a duration has no unit for days
      -- CronJob --
      spec.schedule: ↓"@every 1d"
      # not applicable: an overlay replaces the word
      -- CronJob --
      spec.schedule: templated
      # not applicable
      -- Deployment --
      """,
    judging: \.cronJobs
  ) { job, _ in
    guard let written = job.spec["schedule"], let text = written.text, !hasPlaceholder(text),
      !isGap(text)
    else { return .notApplicable }
    let schedule: CronSchedule
    do throws(CronSchedule.Mistake) {
      schedule = try CronSchedule(text)
    } catch {
      return .fails("never runs: \(error.message)", at: written.location)
    }
    // kubernetes `pkg/apis/batch/validation`, `validateTimeZone` and `validateScheduleFormat`.
    if let zone = job.spec["timeZone"], let name = zone.text,
      name.isEmpty || name.lowercased() == "local"
    {
      return .fails(
        "has timeZone \"\(name)\", which the API server rejects", at: zone.location)
    }
    if schedule.timeZone != nil, job.spec["timeZone"]?.text != nil {
      return .fails(
        "sets both timeZone and TZ= in the schedule, which the API server rejects",
        at: written.location)
    }
    return .passes
  }

  /// Whether a word such as `templated` waits for the schedule; `daily` only lacks its `@`.
  private static func isGap(_ text: String) -> Bool {
    let macros = ["yearly", "annually", "monthly", "weekly", "daily", "midnight", "hourly"]
    return !text.isEmpty && text.allSatisfy { $0.isLetter || $0 == "-" || $0 == "_" }
      && !macros.contains(text.lowercased())
  }
}
