import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension Objects {
  static let installedPrograms = Rule(
    "objects/installed-programs",
    title: "Containers run only programs that their image contains",
    problem: "Program is not in the image",
    severity: .high, urgency: .broken,
    why: """
      The official base and database images contain few tools. A script that calls another one fails \
      with "not found", so a backup is never uploaded, or a pod waits forever.
      """,
    fix: """
      Use an image that contains the program, or run that step in a container of its own. The step \
      then runs for the first time, so check what it changes or deletes.
      """,
    needs: [.manifests],
    examples: """
      # fails
      -- Deployment --
      spec.template.spec.initContainers:
      - {name: wait, image: "busybox:1.37", command: [sh, -c, ↓"until curl -f http://db; do sleep 1; done"]}
      # passes
      -- Deployment --
      spec.template.spec.initContainers:
      - {name: wait, image: "busybox:1.37", command: [sh, -c, "until wget -q http://db; do sleep 1; done"]}
      # fails, mitigated: the script goes on without it
      -- Deployment --
      spec.template.spec.initContainers:
      - {name: ping, image: "alpine:3.22", command: [sh, -c, ↓"curl http://monitor || true"]}
      """,
    further: """
      # fails
      -- Deployment --
      spec.template.spec.initContainers:
      - {name: dump, image: "postgres:17", command: [sh, -c, ↓"pg_dump shop | aws s3 cp - s3://dumps/shop"]}
      # fails: the program is the command
      -- Deployment --
      spec.template.spec.initContainers: [{name: a, image: "alpine:3.22", command: [↓bash, /run.sh]}]
      # not assessed: the script installs packages
      -- Deployment --
      spec.template.spec.initContainers:
      - {name: a, image: "alpine:3.22", command: [sh, -c, "apk add curl; curl http://db"]}
      # passes: it only writes a script for another container
      -- Deployment --
      spec.template.spec.initContainers:
      - {name: a, image: "busybox:1.37", command: [sh, -c, "echo 'true; curl http://db' > /a/run"]}
      """,
    judging: \.allContainers,
    where: { subject, _ in !absentPrograms(of: subject.container).isEmpty }
  ) { subject, cluster in
    let (container, workload) = (subject.container, subject.workload)
    let commands = commands(of: container)
    if commands.isEmpty || cluster.isSetByPipeline(container, of: workload) {
      return .notApplicable
    }
    if mayAddPrograms(container, commands) {
      return .notAssessed(missing: .other("a manual review of the start scripts"))
    }
    let absent = absentPrograms(of: container)
    for words in commands {
      let script = shellScript(in: words)
      guard let program = programs(words[0], script).first(where: absent.contains) else { continue }
      let lines = (script?.text ?? "").replacing("\\\n", with: " ").pieces("\n")
      let uses = lines.filter { $0.contains(program) }
      return .fails(
        "runs \(program), which the image \(container.image?.baseName ?? "") does not contain",
        at: (words[0].text == program ? words[0] : script)?.location
      ).mitigated(
        by: !uses.isEmpty && uses.allSatisfy { $0.holds("|| true") || $0.holds("|| echo") }
          ? "the script continues without it" : nil)
    }
    return .passes
  }

  /// Common tools that an official image lacks, by its Dockerfile in docker-library; empty for other images.
  private static func absentPrograms(of container: Container) -> [String] {
    guard let image = container.image, image.registry == "docker.io" else { return [] }
    let clients = ["aws", "az", "gcloud", "gsutil", "helm", "kubectl", "mc", "rclone", "restic"]
    switch image.officialName {
    case "busybox", "alpine": return clients + ["curl", "git", "jq", "bash", "psql", "pg_dump"]
    case "debian", "ubuntu": return clients + ["curl", "wget", "git", "jq", "psql", "pg_dump"]
    case "postgres": return clients + ["curl", "git", "jq"]
    case "mysql", "mariadb", "mongo", "redis": return clients
    default: return []
    }
  }

  /// The program of a command, and those of its script up to the first here-document.
  private static func programs(_ first: Node, _ script: Node?) -> [String] {
    let text = script?.text?.pieces(around: "<<").first ?? ""
    let keywords = ["if", "!", "then", "else", "do", "while", "until", "exec"]
    return [first.text ?? ""]
      + ShellWords.split(Word(text: String(text), location: first.location)).compactMap {
        $0.first { !keywords.contains($0.text) }?.text
      }
  }

  /// Whether a script or a volume may bring a program, or a script asks for one before it calls it.
  private static func mayAddPrograms(_ container: Container, _ commands: [[Node]]) -> Bool {
    let signs: [StaticString] = [
      "apk ", "apt ", "apt-", "dnf ", "yum ", "install", "PATH", "/bin ", "bin/", "command -v",
      "which ",
      "type ", "hash ", "alias ", "()", "function ", "source ", ".sh ", ".sh\n", "chroot",
      "nsenter", "case ",
    ]
    let scripts = commands.compactMap { shellScript(in: $0)?.text }
    return scripts.contains { signs.contains(where: $0.holds) }
      || container.environment.contains { $0["name"]?.text == "PATH" }
      || container.volumeMounts.contains { $0["mountPath"]?.text?.holds("bin") == true }
      // A script in a file runs before any probe does.
      || commands.count > 1 && container.arguments.contains { $0.text?.holds(".sh") == true }
  }
}
