import Inventory
import Kubernetes
import Text
import YAML

extension Objects {
  static let fileModes = Rule(
    "objects/file-modes",
    title: "Containers can read and execute the files that they mount",
    problem: "Mounted file has the wrong mode",
    severity: .high,
    why: """
      Files from ConfigMaps and Secrets are owned by root, regardless of the container's user. \
      With the default mode, 0644, they are not executable.
      """,
    fix: """
      Set the volume's defaultMode to 0444, or to 0555 for scripts. For private keys, which many \
      programs reject if anyone can read them, set fsGroup in the pod's securityContext instead. \
      If the container should not read the files, keep the mode and waive the finding.
      """,
    needs: [.manifests],
    examples: """
      # passes
      -- Deployment --
      spec.template.spec.securityContext: {runAsUser: 1000, fsGroup: 1000}
      spec.template.spec.volumes: [{name: conf, secret: {secretName: web, defaultMode: 0400}}]
      spec.template.spec.containers:
      - name: web
        volumeMounts: [{name: conf, mountPath: /etc/web}]
      # fails
      -- Deployment --
      spec.template.spec.securityContext: {runAsUser: 1000}
      spec.template.spec.volumes: [{name: conf, secret: {secretName: web, defaultMode: ↓0400}}]
      spec.template.spec.containers:
      - name: web
        volumeMounts: [{name: conf, mountPath: /etc/web}]
      """,
    further: """
      # fails
      -- Deployment --
      spec.template.spec.volumes: [{name: conf, configMap: {name: web}}]
      spec.template.spec.containers:
      - name: web
        command: [↓/etc/web/start.sh]
        volumeMounts: [{name: conf, mountPath: /etc/web}]
      # passes
      -- Deployment --
      spec.template.spec.volumes: [{name: conf, configMap: {name: web}}]
      spec.template.spec.containers:
      - name: web
        command: [sh, /etc/web/start.sh]
        volumeMounts: [{name: conf, mountPath: /etc/web}]
      # fails: the shell runs it as a program
      -- Deployment --
      spec.template.spec.volumes: [{name: conf, configMap: {name: web}}]
      spec.template.spec.containers:
      - name: web
        command: [sh, -c, ↓/etc/web/start.sh]
        volumeMounts: [{name: conf, mountPath: /etc/web}]
      """,
    judging: \.allContainers
  ) { subject, cluster in
    let (container, template) = (subject.container, subject.workload.template)
    var verdict = Verdict.notApplicable
    var faults = Faults()
    for mount in container.volumeMounts {
      guard let volume = cluster.settingsVolume(of: mount, in: subject.workload),
        !subject.workload.isForWindows,
        !volume.hasOwnModes
      else { continue }
      let written = volume.defaultMode
      guard let mode = written == nil ? 0o644 : written?.int, (0...0o777).contains(mode) else {
        continue
      }
      let shown = "0\(String(mode, radix: 8))"
      verdict = .passes
      for words in mode & 0o111 == 0 ? commands(of: container) : [] {
        let command = ShellCall(words[...])?.script ?? words[0]
        guard let path = command.text?.pieces(atAnyOf: " ;\n").first.map(String.init),
          path.hasPrefix("/"), container.mount(of: path)?.location == mount.location
        else { continue }
        faults.add(
          Verdict.fails(
            "cannot run \(path), which has mode \(shown)", at: command.location,
            fix: "Set defaultMode: 0555 for the volume."), as: "command", in: container.name)
      }
      // Without runAsGroup, the group may be root. OpenShift sets an fsGroup itself.
      let isOtherGroup =
        template.effectiveSecurity("runAsGroup", of: container)?.int ?? 0 > 0
        && template.securityContext["supplementalGroups"].items.isEmpty
      if let user = template.effectiveSecurity("runAsUser", of: container)?.int,
        (1..<1_000_000_000).contains(user),
        cluster.installer != .openShift,
        template.securityContext["fsGroup"].given == nil, mode & (isOtherGroup ? 0o004 : 0o044) == 0
      {
        faults.add(
          Verdict.fails(
            "runs as user \(user), but only root can read \(volume.title) (mode \(shown))",
            at: written?.location), as: "owner", in: container.name)
      }
    }
    return faults.verdict ?? verdict
  }
}
