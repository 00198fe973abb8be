import Inventory
import Kubernetes
import Text
import YAML

extension Objects {
  static let followedFiles = Rule(
    "objects/followed-files",
    title: "Mounted ConfigMaps and Secrets are updated",
    problem: "Mounted file is never updated",
    severity: .info,
    why: """
      A file that is mounted with subPath is not updated when its ConfigMap or Secret changes. A \
      new setting or a renewed certificate reaches the container only after a restart.
      """,
    fix: """
      Mount the whole volume into an empty directory without subPath, or restart the workload \
      after each change.
      """,
    needs: [.manifests],
    examples: """
      -- Deployment --
      spec.template.spec:
        volumes: [{name: a, configMap: {name: a}}]
        containers:
        - name: web
          volumeMounts: [{name: a, mountPath: /a/b, subPath: ↓b}]
      # passes
      -- ConfigMap a --
      data: {b: c}
      -- Deployment --
      spec.template.spec:
        volumes: [{name: a, configMap: {name: a}}]
        containers:
        - name: web
          volumeMounts: [{name: a, mountPath: /a}]
      # fails
      -- ConfigMap a --
      data: {b: c}
      """,
    further: """
      # passes: an immutable ConfigMap never changes
      -- ConfigMap a --
      immutable: true
      # not applicable: the chart replaces the pods when its settings change
      -- ConfigMap a --
      data: {b: c}
      -- Deployment --
      spec.template.metadata.annotations: {checksum/config: 5d41402a}
      spec.template.spec:
        volumes: [{name: a, configMap: {name: a}}]
        containers: [{name: web, volumeMounts: [{name: a, mountPath: /a/b, subPath: b}]}]
      # passes: Reloader restarts the pods
      -- Deployment --
      metadata.annotations: {reloader.stakater.com/auto: 'true'}
      spec.template.spec:
        volumes: [{name: a, configMap: {name: a}}]
        containers: [{name: web, volumeMounts: [{name: a, mountPath: /a/b, subPath: b}]}]
      # not applicable
      -- Deployment --
      """,
    judging: \.allContainers
  ) { subject, cluster in
    let mounts = subject.container.volumeMounts
    // These containers read the file anew each time they start.
    if mounts.isEmpty || !subject.container.runsAlong || !subject.workload.isLongRunning {
      return .notApplicable
    }
    // helm.sh, "Automatically Roll Deployments". It does not show which of the chart's objects it covers.
    let hasChecksum = subject.workload.template.annotations.node.entries.contains { entry in
      guard entry.key.hasPrefix("checksum/"), let hash = entry.value.text else { return false }
      return !entry.key.holds("secret") && hash.count >= 8 && hash.allSatisfy(\.isHexDigit)
    }
    var verdict: Verdict = .passes
    for mount in mounts {
      guard let path = mount["subPath"], let file = path.text, !file.isEmpty,
        let source = cluster.settingsVolume(of: mount, in: subject.workload)?.source(of: file)
      else { continue }
      let (kind, name) = (source.kind, source.name)
      let object = cluster.referenced(kind, name, from: subject.workload.object)
      // A change gives a generated object another hash in its name, which replaces the pods.
      if name.withoutGeneratedHash != name { continue }
      if object?.node["immutable"]?.bool == true { continue }
      if subject.workload.isReloaded(after: kind, name) { continue }
      if hasChecksum, kind == "ConfigMap", object != nil {
        verdict = .notApplicable
        continue
      }
      return .fails(
        "mounts a file from \(kind) \(name) with subPath, so the file is never updated",
        at: path.location)
    }
    return verdict
  }
}
