import Inventory
import Kubernetes
import Text
import YAML

extension Images {
  static let permittedInstalls = Rule(
    "images/permitted-installs",
    title: "Containers can install the system packages that they ask for",
    problem: "Package installation cannot succeed",
    severity: .high,
    why: """
      apk, apt, dnf and yum need root and a writable root file system. Otherwise, the command \
      fails, and the script either stops or goes on without the programs that it needs.
      """,
    fix: """
      Use an image that already includes the packages, and remove the install command. Keep the \
      securityContext as it is.
      """,
    needs: [.manifests],
    examples: """
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - {name: a, image: "alpine:3.23", command: [sh, -c, apk add curl && curl shop]}
      # fails
      -- Deployment --
      spec.template.spec.securityContext: {runAsUser: 65534}
      spec.template.spec.containers:
      - {name: a, image: "alpine:3.23", command: [sh, -c, ↓apk add curl && curl shop]}
      """,
    further: """
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: a
        image: debian:13
        securityContext: {readOnlyRootFilesystem: true}
        command: [sh, -c, ↓apt-get install -y curl]
      # fails, mitigated
      -- Deployment --
      spec.template.spec.securityContext: {runAsUser: 1000}
      spec.template.spec.containers:
      - {name: a, image: "registry.example/tools:1.4", command: [sh, -c, ↓apk add curl; curl shop]}
      # passes: this container runs as root
      -- Deployment --
      spec.template.spec.securityContext: {runAsUser: 1000}
      spec.template.spec.containers:
      - {name: a, securityContext: {runAsUser: 0}, command: [sh, -c, apk add curl]}
      # not applicable: the script handles the failure
      -- Deployment --
      spec.template.spec.securityContext: {runAsUser: 1000}
      spec.template.spec.containers: [{name: a, command: [sh, -c, apk add curl || true]}]
      # not applicable: the script asks first
      -- Deployment --
      spec.template.spec.securityContext: {runAsUser: 1000}
      spec.template.spec.containers: [{name: a, command: [sh, -c, '[ -n "$MORE" ] && apk add $MORE']}]
      # not applicable: it installs into a volume
      -- Deployment --
      spec.template.spec.securityContext: {runAsUser: 1000}
      spec.template.spec.containers: [{name: a, command: [sh, -c, apk add --root /tools curl]}]
      """,
    judging: \.allContainers
  ) { use, cluster in
    let found = startScripts(of: use.container, in: use.workload, cluster).lazy
      .filter { $0.isReadable && !exceptions.contains(where: $0.text.holds) }
      .flatMap { script in PackageInstall.all(in: script.text).map { (script, $0) } }
    guard let (script, install) = found.first(where: { $1.isOfSystem && !$1.isConditional }) else {
      return .notApplicable
    }
    let own = use.container.securityContext
    let user = own["runAsUser"].given ?? use.workload.template.spec["securityContext"]["runAsUser"]
    let obstacle: String
    if let id = user?.int, id > 0 {
      obstacle = "as user \(id), which is not root"
    } else if own["readOnlyRootFilesystem"]?.bool == true,
      use.container.mount(of: "/usr/bin") == nil
    {
      obstacle = "on a read-only root file system"
    } else {
      return .passes
    }
    let isIdle = cluster.isParked(use.workload) || use.workload.spec["suspend"]?.bool == true
    return .fails(
      "runs \(install.command) \(obstacle)", at: script.place(of: install),
      leading: ["images/no-installs-at-start"]
    )
    .mitigated(
      by: use.container.image?.officialName == nil ? "the image may have the packages already" : nil
    )
    .mitigated(by: isIdle ? "it runs no pods now" : nil)
  }

  /// Signs of another user or target, and of conditions and functions around the command.
  private static let exceptions: [StaticString] = [
    "sudo", "--root", "--installroot", "--usermode", " -p /", "-o Dir", "-o dir", "--download-only",
    "--print-uris", "command -v", "which ", "] &&", "test -", "()", ") ||", "} ||", "|| {", "||\n",
  ]
}
