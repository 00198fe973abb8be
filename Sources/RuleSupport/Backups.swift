public import Inventory
public import Kubernetes
import Text
public import YAML

extension Object {
  public static let dumpCommands: [StaticString] = [
    "pg_dump ", "pg_dumpall ", "mysqldump ", "mariadb-dump ", "mongodump ",
  ]
}

extension Cluster {
  /// The CronJobs that dump a database and are called a backup: others copy data between databases.
  public var dumpJobs: [Object] {
    workloads.filter { job in
      guard job.isScheduled, job.name.holds("backup"), !isForDevelopment(job.object) else {
        return false
      }
      return job.template.containers.flatMap(\.arguments).contains { argument in
        let words = (argument.text ?? "") + " "
        return Object.dumpCommands.contains(where: words.holds)
      }
    }.map(\.object)
  }

  /// When a CronJob or a ScheduledBackup last succeeded; if it never has, its creation.
  public func lastSuccess(of schedule: Object) -> Node? {
    if schedule.kind == "CronJob" {
      let status = schedule.node["status"]
      if let success = status["lastSuccessfulTime"].given { return success }
      // It has never succeeded, unless its API is too old for the field or its Jobs vanish at once.
      guard status["lastScheduleTime"].given != nil, schedule.apiVersion == "batch/v1",
        schedule.spec["jobTemplate"]["spec"]["ttlSecondsAfterFinished"]?.int != 0,
        schedule.spec["successfulJobsHistoryLimit"]?.int != 0
      else { return nil }
      return schedule.metadata["creationTimestamp"].given
    }
    // Backups by a plugin do not update the status (cloudnative-pg#8091).
    guard let name = schedule.spec["cluster"]["name"]?.text,
      let database = referenced("Cluster", name, from: schedule),
      database.spec["plugins"].items.isEmpty, database.annotations["cnpg.io/hibernation"] != "on"
    else { return nil }
    return database.node["status"]["lastSuccessfulBackup"].given
  }

  public var veleroSchedules: [Object] { objects("Schedule", group: "velero.io") }
}
