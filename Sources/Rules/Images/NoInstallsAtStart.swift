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
      """,
    judging: \.linuxPodSpecs
  ) { workload, cluster in
    guard workload.isLongRunning || workload.kind == "CronJob" else { return .notApplicable }
    let found = workload.template.containers.flatMap { installs(of: $0, in: workload, cluster) }
    guard let first = found.first(where: { !$0.install.isConditional }) ?? found.first else {
      return .passes
    }
    let when = workload.isLongRunning ? "when it starts" : "in each job"
    return .fails(
      "runs \(first.install.command) in \([first.container].named) \(when)", at: first.place
    )
    .mitigated(by: first.install.isConditional ? "the script can skip it or handle a failure" : nil)
    .mitigated(by: workload.isLongRunning ? nil : "a failure affects only one run")
  }

  private struct StartupInstall {
    let install: PackageInstall
    let container: Container
    let place: Location
  }

  private static func installs(of container: Container, in workload: Workload, _ cluster: Cluster)
    -> [StartupInstall]
  {
    var scripts: [(text: String, place: Location)] = []
    let hook = container.node["lifecycle"]["postStart"]["exec"]["command"].items
    for words in [container.arguments, hook] {
      guard let first = words.first else { continue }
      // A shell runs the word after -c, which may be combined with other options.
      let option = words.dropLast().firstIndex {
        guard let text = $0.text else { return false }
        return text.hasPrefix("-") && !text.hasPrefix("--") && text.holds("c")
      }
      if let option,
        option == 0 || words[..<option].contains(where: { $0.text?.hasSuffix("sh") == true })
      {
        let script = words[option...].first { $0.text?.hasPrefix("-") == false }
        if let script { scripts.append((script.text ?? "", script.location)) }
      } else {
        // Without a shell, there is only one command.
        let plain = words.compactMap(\.text).prefix { !$0.holds(" ") && !$0.holds("\n") }
        scripts.append((plain.joined(separator: " "), first.location))
      }
    }
    let words = container.arguments.compactMap(\.text)
    if words.contains(where: { $0.holds("nsenter") || $0.holds("chroot") }) { return [] }
    if let first = container.arguments.first, !container.volumeMounts.isEmpty,
      words.contains(where: { $0.holds(".sh") }),
      !words.contains(where: { $0 == "cp" || $0.hasPrefix("cp ") })
    {
      // Of several files, some may be in other languages.
      let mounted = cluster.scripts(of: container, in: workload)
      if mounted.count == 1 { scripts.append((mounted[0], first.location)) }
    }
    return scripts.flatMap { script in
      PackageInstall.all(in: script.text).map {
        StartupInstall(install: $0, container: container, place: script.place)
      }
    }
  }
}
