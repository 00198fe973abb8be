import Inventory
import Kubernetes
import Text
import YAML

extension Images {
  static let noInstallsAtStart = Rule(
    "images/no-installs-at-start",
    title: "Containers do not install packages when they start",
    problem: "Packages are installed at each start",
    severity: .medium, urgency: .fragile,
    why: """
      Each new pod depends on a package repository. If the repository is unreachable or drops a \
      version, the pod cannot start, although nothing in the cluster has changed. Replicas can also \
      get different versions, which image scanners do not see and a rollback does not restore.
      """,
    fix: """
      Build an image that includes the packages, in the versions and paths that the pods use now. \
      Switch to that image, and remove the install command from the script.
      """,
    needs: [.manifests],
    examples: """
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - {name: web, image: "registry.example/web:1.4", command: [sh, -c, exec python app.py]}
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - {name: web, image: "python:3.13", command: [sh, -c, ↓pip install flask && python app.py]}
      """,
    further: """
      # fails: the kubelet kills the container if its hook fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        lifecycle: {postStart: {exec: {command: [sh, -c, ↓apt-get update; apt-get -y install dnsutils]}}}
      # fails
      -- Deployment --
      spec.template.spec.initContainers: [{name: tools, command: [↓apk, add, curl]}]
      # fails: the script is in a ConfigMap
      -- ConfigMap scripts --
      data: {start.sh: apk add --no-cache curl}
      -- Deployment --
      spec.template.spec.volumes: [{name: a, configMap: {name: scripts}}]
      spec.template.spec.containers:
      - {name: web, command: [↓sh, /scripts/start.sh], volumeMounts: [{name: a, mountPath: /scripts}]}
      # not assessed: either file may be the one for the shell
      -- ConfigMap scripts --
      data: {start.sh: apk add curl, app.py: print(1)}
      -- Deployment --
      spec.template.spec.volumes: [{name: a, configMap: {name: scripts}}]
      spec.template.spec.containers:
      - {name: web, command: [sh, /s/start.sh, /s/app.py], volumeMounts: [{name: a, mountPath: /s}]}
      # passes: the packages are in the image, and the other command is only printed
      -- Deployment --
      spec.template.spec.containers:
      - {name: web, command: [sh, -c, pip install /wheels/app.whl; echo run apk add curl to debug]}
      # passes: the node gets the package
      -- DaemonSet --
      spec.template.spec.containers:
      - {name: web, command: [nsenter, -t1, -m, sh, -c, apt-get update && apt-get install open-iscsi]}
      # passes: these lines are only text
      -- Deployment --
      spec.template.spec.containers:
      - {name: web, command: [sh, -c, "echo 'cd; apk add curl'\\ncat <<EOF\\npip install x\\nEOF"]}
      # not applicable: it runs once
      -- Job --
      spec.template.spec.containers: [{name: web, command: [sh, -c, apk add curl]}]
      # fails: at its line in the script
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        command: [sh, -c]
        args:
        - |
          # apk add is slow
          ↓apk --no-cache add curl
      """,
    judging: \.linuxPodSpecs
  ) { workload, cluster in
    guard workload.isLongRunning || workload.kind == "CronJob" else { return .notApplicable }
    let scripts = workload.template.containers.flatMap {
      startScripts(of: $0, in: workload, cluster)
    }
    let found = scripts.filter(\.isReadable).flatMap { script in
      PackageInstall.all(in: script.text).map { (install: $0, script: script) }
    }
    guard let first = found.first(where: { !$0.install.isConditional }) ?? found.first else {
      return scripts.allSatisfy(\.isReadable)
        ? .passes : .notAssessed(missing: .other("a manual review of the start scripts"))
    }
    let when = workload.isLongRunning ? "when it starts" : "in each job"
    return .fails(
      "runs \(first.install.command) in \([first.script.container].named) \(when)",
      at: first.script.place(of: first.install)
    )
    .mitigated(by: first.install.isConditional ? "the script can skip it or handle a failure" : nil)
    .mitigated(by: workload.isLongRunning ? nil : "a failure affects only one run")
  }

  /// A text that a container runs when it starts, and that may install packages.
  struct StartScript {
    let text: String
    let container: Container
    let place: Location
    var isShell = true

    var isReadable: Bool { isShell && text.utf8.count < 16_000 }

    func place(of install: PackageInstall) -> Location {
      place.narrowed(toLineWith: install.command.pieces(" ").map { "\($0) " })
    }
  }

  /// None if the container enters its node: an image does not help with the node's packages.
  static func startScripts(
    of container: Container, in workload: Workload, _ cluster: Cluster
  )
    -> [StartScript]
  {
    let hook = container.node["lifecycle"]["postStart"]["exec"]["command"].items
    var scripts = [container.arguments, hook].compactMap { script(in: $0, of: container) }
    let words = container.arguments.compactMap(\.text)
    if let first = container.arguments.first, words.contains(where: { $0.holds(".sh") }),
      !words.contains(where: { $0 == "cp" || $0.hasPrefix("cp ") })
    {
      // Of several files, some may be in other languages.
      let mounted = cluster.scripts(of: container, in: workload)
      scripts += mounted.map {
        StartScript(
          text: $0, container: container, place: first.location, isShell: mounted.count == 1)
      }
    }
    scripts.removeAll { !PackageInstall.mayStand(in: $0.text) }
    let entersNode = (words + scripts.map(\.text)).contains {
      $0.holds("nsenter") || $0.holds("chroot")
    }
    return entersNode ? [] : scripts
  }

  /// The script that a shell gets, or else the command itself.
  private static func script(in words: [Node], of container: Container) -> StartScript? {
    guard let first = words.first else { return nil }
    // The shell may be the entrypoint of the image, or be started by a program such as tini.
    let call =
      ShellCall(options: words[...])
      ?? ShellCall(words.drop { !ShellCall.isShell($0.text ?? "") })
    if let script = call?.script {
      return StartScript(text: script.text ?? "", container: container, place: script.location)
    }
    let plain = words.compactMap(\.text).prefix { !$0.holds(" ") && !$0.holds("\n") }
    return StartScript(
      text: plain.joined(separator: " "), container: container, place: first.location)
  }
}
