import Inventory
import Kubernetes
import Text
import YAML

extension Backup {
  static let failingDumps = Rule(
    "backup/failing-dumps",
    title: "A failed database dump fails its job",
    problem: "Failed dump counts as a success",
    severity: .medium, urgency: .irreversible,
    why: """
      A shell pipeline returns the exit status of its last command. If the dump fails, gzip still \
      writes a valid, empty archive, and the job succeeds.
      """,
    fix: """
      Run the script with bash, and begin it with set -eo pipefail. Alpine's sh also supports this \
      option, but Debian's may exit with an error.
      """,
    needs: [.manifests],
    examples: """
      # passes
      -- CronJob --
      spec.jobTemplate.spec.template.spec.containers:
      - name: dump
        command: [bash, -c, "set -eo pipefail; pg_dump shop | gzip > /b/shop.gz"]
      # fails
      -- CronJob --
      spec.jobTemplate.spec.template.spec.containers:
      - name: dump
        command: [bash, -c, ↓"pg_dump shop | gzip > /b/shop.gz"]
      """,
    judging: \.workloads
  ) { job, _ in
    guard job.isScheduled else { return .notApplicable }
    for container in job.template.containers {
      let script = container.arguments.first { argument in
        (argument.text ?? "").replacing("\\\n", with: " ").replacing("||", with: ";").pieces(
          atAnyOf: "\n;&"
        ).contains { command in
          let parts = command.pieces("|", keepingEmpty: true)
          let quotes = parts.first?.utf8.count(where: "'\"".utf8.contains) ?? 0
          return parts.count > 1 && quotes % 2 == 0 && !parts[0].holds("#")
            && !parts[0].holds("--version")
            && Object.dumpCommands.contains(where: parts[0].holds)
        }
      }
      guard let script else { continue }
      let isChecked = container.settings.map { String($0.value).withoutComments }.contains {
        $0.holds("pipefail") || $0.holds("PIPESTATUS")
          || $0.holds("ump complete") && $0.holds("grep")
      }
      return isChecked
        ? .passes
        : .fails("pipes a dump into another program without pipefail", at: script.location)
    }
    return .notApplicable
  }
}
