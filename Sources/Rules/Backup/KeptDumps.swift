import Inventory
import Kubernetes
import Text
import YAML

extension Backup {
  static let keptDumps = Rule(
    "backup/kept-dumps",
    title: "Database dumps outlive the pod that writes them",
    problem: "Dump is deleted with its pod",
    severity: .high,
    why: """
      Files in an emptyDir or in the container are deleted with the pod. The job succeeds every \
      time, but there is no backup to restore.
      """,
    fix: """
      Upload the dump to an object store, or write it to a PersistentVolumeClaim that is not on \
      the database's disk. Then test a restore.
      """,
    needs: [.manifests],
    examples: """
      # passes
      -- CronJob backup --
      spec.jobTemplate.spec.template.spec:
        containers:
        - {name: dump, command: [sh, -c, "pg_dump shop > /b/shop"], volumeMounts: [{name: b, mountPath: /b}]}
        volumes: [{name: b, persistentVolumeClaim: {claimName: backups}}]
      # fails: the upload is commented out
      -- CronJob backup --
      spec.jobTemplate.spec.template.spec.containers:
      - name: dump
        lifecycle: {preStop: null}
        command: [sh, -c, ↓"F=/tmp/$(date +%F).gz; pg_dump shop | gzip > $F\\n# aws s3 cp $F s3://b"]
      """,
    further: """
      # fails: find only deletes old dumps
      -- CronJob backup --
      spec.jobTemplate.spec.template.spec.containers:
      - {name: dump, command: [sh, -c, ↓'pg_dump shop > /tmp/a.sql; find /tmp -mtime +7 -delete']}
      # passes
      -- CronJob backup --
      spec.jobTemplate.spec.template.spec.containers:
      - {name: dump, command: [sh, -c, "pg_dump shop > /tmp/a && rclone copy /tmp/a b:"]}
      # not assessed: another program may upload it
      -- CronJob backup --
      spec.jobTemplate.spec.template.spec.containers:
      - {name: dump, command: [sh, -c, "pg_dump shop > /tmp/a; R=$(send /tmp/a)"]}
      # not assessed: another container may upload it
      -- CronJob backup --
      spec.jobTemplate.spec.template.spec.containers:
      - {name: dump, command: [sh, -c, "pg_dump shop > /tmp/a"]}
      - {name: send}
      # fails
      -- CronJob backup --
      spec.jobTemplate.spec.template.spec.containers:
      - {name: dump, command: [sh, -c, ↓'F="/tmp/$(date +%F).sql"; pg_dump shop > "$F"']}
      """,
    judging: \.dumpJobs
  ) { job, _ in
    guard let pod = job.template else { return .notApplicable }
    let script = pod.containers.flatMap(\.arguments).last
    let text = (script?.text ?? "").withoutComments.replacing("\\\n", with: " ")
    let lasting = pod.volumes.filter {
      $0["hostPath"].given != nil || !$0.isEmptyDir && !isInput($0)
    }
    let paths = pod.containers.flatMap(\.volumeMounts).filter { mount in
      lasting.contains { $0["name"]?.text == mount["name"]?.text }
    }.compactMap { $0["mountPath"]?.text }
    let words = text.replacing(":-", with: " ").replacing("./", with: " /").pieces(
      atAnyOf: " \t\n\"'=>;()")
    let namesVolume = words.contains { word in paths.contains { word.hasPrefix($0) } }
    if namesUpload(text) && !staysInPod(text) || namesVolume { return .passes }
    // A variable may name the volume, and who discards the dump only tests it.
    guard lasting.isEmpty, pod.containers.count == 1,
      pod.containers[0].node["lifecycle"].entries.allSatisfy({ $0.value.isNull }),
      Object.dumpCommands.contains(where: text.holds), staysInPod(text),
      !text.replacing("2>/dev/null", with: "").pieces(atAnyOf: "\n;&").contains(where: {
        $0.holds("/dev/null") && Object.dumpCommands.contains(where: $0.holds)
      })
    else { return .notAssessed(missing: .other("evidence that the dumps leave their pod")) }
    return .fails("writes a dump inside its pod and never copies it out", at: script?.location)
  }

  /// Whether every command of a script is known to send no file anywhere.
  private static func staysInPod(_ script: String) -> Bool {
    let local: Set<Substring> = [
      "pg_dump", "pg_dumpall", "mysqldump", "mariadb-dump", "mongodump", "pg_isready", "gzip",
      "echo", "date", "set", "export", "cd", "mkdir", "ls", "du", "rm", "sleep", "exit", "[", "fi",
      "wc", "true", "done",
    ]
    return script.replacing("2>&1", with: "").pieces(atAnyOf: "\n;&|(`").allSatisfy { command in
      let words = command.pieces(atAnyOf: " \t)")
      let name = words.first {
        !$0.holds("=") && !["if", "then", "else", "until", "do", "!"].contains($0)
      }
      if name == "find" { return !command.holds(" -exec") && !command.holds(" -ok") }
      return name.map(local.contains) ?? true
    }
  }
}
