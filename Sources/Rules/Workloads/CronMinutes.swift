import Inventory
import Kubernetes
import Text
import YAML

extension Workloads {
  static let cronMinutes = Rule(
    "workloads/cron-minutes",
    title: "Schedules for specific hours or days also set a minute",
    problem: "Schedule runs every minute of its hour or day",
    severity: .medium, urgency: .broken,
    why: """
      A schedule such as * 3 * * * runs 60 times rather than once at 3:00, and * * 1 * * runs \
      1,440 times on the first day of the month. That many pods can fill the cluster, and the job \
      repeats work that was meant to be done once.
      """,
    fix: "Replace * with 0 in the minute and hour fields, as in 0 3 * * * or 0 0 * * SUN.",
    examples: """
      # passes
      -- CronJob --
      spec.schedule: "0 3 * * *"
      # fails
      -- CronJob --
      spec.schedule: ↓"* 3 * * *"
      """,
    further: """
      # fails
      -- CronJob --
      spec.schedule: ↓"* * 1 * *"
      # fails
      -- CronJob --
      spec.schedule: ↓"* */6 * * *"
      # fails
      apiVersion: velero.io/v1
      kind: Schedule
      metadata: {name: weekly, namespace: velero}
      spec: {schedule: ↓"* * * * SUN"}
      # passes: every minute is meant
      -- CronJob --
      spec.schedule: "* * * * *"
      # passes: a range of hours and days is hardly a single run
      -- CronJob --
      spec.schedule: "* 8-18 * * MON-FRI"
      # passes: a step tells that several runs are meant
      -- CronJob --
      spec.schedule: "*/10 3 * * *"
      # not applicable
      -- CronJob --
      spec.schedule: "* 3 * * *"
      spec.suspend: true
      # fails
      apiVersion: argoproj.io/v1alpha1
      kind: CronWorkflow
      metadata: {name: invoices}
      spec: {schedules: ["0 3 * * *", ↓"* * 1 * *"]}
      # fails
      apiVersion: longhorn.io/v1beta2
      kind: RecurringJob
      metadata: {name: nightly}
      spec: {task: backup, cron: ↓"* 3 * * *"}
      """,
    judging: \.scheduledObjects
  ) { object, cluster in
    guard object.spec["suspend"]?.bool != true, object.spec["paused"]?.bool != true else {
      return .notApplicable
    }
    if let written = object.spec["schedule"] { return minutes(of: written, isElsewhere: false) }
    // Argo Workflows has a list since 3.6, and Longhorn a name of its own.
    var schedules = object.spec["schedules"].items + [object.spec["cron"]].compactMap(\.self)
    // K8up has one for each task.
    schedules += ["backup", "check", "prune", "archive"].compactMap { object.spec[$0]["schedule"] }
    for release in cluster.releases(ofChart: "velero") where release.object === object {
      schedules += release.values["schedules"].entries.filter {
        $0.value["disabled"].text != "true"
      }
      .compactMap { $0.value["schedule"].node }
    }
    let verdicts = schedules.map { minutes(of: $0, isElsewhere: true) }
    return verdicts.first { if case .fails = $0 { true } else { false } } ?? verdicts.first
      ?? .notApplicable
  }

  private static func minutes(of written: Node, isElsewhere: Bool) -> Verdict {
    guard let text = written.text, (try? CronSchedule(text)) != nil else { return .notApplicable }
    var fields = text.pieces(where: \.isWhitespace)
    if fields.first?.contains("=") == true { fields.removeFirst() }
    guard fields.count == 5, ["*", "*/1", "0-59"].contains(fields[0]) else { return .passes }
    if fields[1] != "*" {
      guard isPoint(fields[1]) else { return .passes }
      fields[0] = "0"
      return .fails(
        "runs every minute, 60 times an hour, in the hours that match \(fields[1])",
        at: written.location, fix: once(fields, isElsewhere))
    }
    guard [fields[2], fields[4]].contains(where: isPoint) else { return .passes }
    fields[0] = "0"
    fields[1] = "0"
    return .fails(
      "runs every minute of the days that match, 1,440 times a day", at: written.location,
      fix: once(fields, isElsewhere))
  }

  /// Whether a field names single values or a step, which are meant as points in time.
  private static func isPoint(_ field: Substring) -> Bool {
    field != "*" && field != "?" && (field.contains("/") || !field.contains("-"))
  }

  private static func once(_ fields: [Substring], _ isElsewhere: Bool) -> Fix {
    let schedule = fields.joined(separator: " ")
    if isElsewhere { return Fix("Replace it with \"\(schedule)\" if it should run once.") }
    return Fix(
      "Set schedule: \"\(schedule)\" if it should run once.",
      .write("spec.schedule", as: "\"\(schedule)\""))
  }
}

extension Cluster {
  /// CronJobs and other objects with a schedule of five fields.
  fileprivate var scheduledObjects: [Object] {
    objects("CronJob", group: "batch") + objects("CronWorkflow", group: "argoproj.io")
      + objects("Schedule", group: "velero.io") + objects("RecurringJob", group: "longhorn.io")
      + objects("Schedule", group: "k8up.io") + releases(ofChart: "velero").map(\.object)
  }
}
