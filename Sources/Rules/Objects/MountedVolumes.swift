import Inventory
import Kubernetes
import Text
import YAML

extension Objects {
  static let mountedVolumes = Rule(
    "objects/mounted-volumes",
    title: "Volume mounts refer to volumes of the pod",
    problem: "Invalid volume mount",
    severity: .high, urgency: .rejected,
    why: """
      The API server rejects a pod that mounts an undefined volume or two volumes at the same \
      path. A Deployment with such a template cannot create pods.
      """,
    fix: "Define the volume, or correct the name in the mount.",
    examples: """
      # passes
      -- Deployment --
      spec.template.spec:
        volumes: [{name: a, emptyDir: {}}]
        containers:
        - name: web
          volumeMounts: [{name: a, mountPath: /a}]
      # fails
      -- Deployment --
      spec.template.spec:
        volumes: [{name: a, emptyDir: {}}]
        containers:
        - name: web
          volumeMounts: [{name: ↓b, mountPath: /a}]
      """,
    further: """
      # fails
      -- Deployment --
      spec.template.spec:
        volumes: [{name: a, emptyDir: {}}]
        containers:
        - name: web
          volumeMounts: [{name: a, mountPath: /a}, {name: a, mountPath: ↓/a, subPath: b}]
      # passes: the claims of a StatefulSet are volumes of its pods
      -- StatefulSet --
      spec.volumeClaimTemplates: [{metadata: {name: a}}]
      spec.template.spec.containers:
      - name: web
        volumeMounts: [{name: a, mountPath: /a}]
      # not applicable
      -- Deployment --
      """,
    judging: \.everyContainer
  ) { subject, _ in
    // kubernetes `pkg/apis/core/validation`, `ValidateVolumeMounts` and `ValidateVolumeDevices`.
    let mounts = subject.container.volumeMounts
    let devices = subject.container.node["volumeDevices"].items
    if mounts.isEmpty, devices.isEmpty { return .notApplicable }
    let workload = subject.workload
    let defined =
      workload.template.volumes.map { $0["name"] }
      + workload.spec["volumeClaimTemplates"].items.map { $0["metadata"]["name"] }
    let names = Set(defined.compactMap { $0?.text })
    var paths: Set<String> = []
    var first: Verdict?
    var details: [String] = []
    var places: [Location] = []
    for mount in mounts + devices {
      if let name = mount["name"], let text = name.text, !names.contains(text),
        !isTemplate(text), !text.isEmpty,
        // The Kubernetes plugin of Jenkins adds this volume to the pods of its agents.
        workload.kind != "Pod" || text != "workspace-volume"
          || workload.object.metadata["name"] != nil && !workload.object.file.bytes.holds("jenkins")
      {
        details.append("volume " + text)
        places.append(name.location)
        first =
          first
          ?? Verdict.fails(
            "mounts volume \(text), which the pod does not define", at: name.location
          )
          .relying(on: defined)
      }
      guard let path = mount["mountPath"], let text = path.text else { continue }
      if !paths.insert(text).inserted {
        details.append("path " + text)
        places.append(path.location)
        first =
          first
          ?? Verdict.fails(
            "has two mounts at \(text)", at: path.location,
            fix: "Remove one of the two mounts, or give it another mountPath.")
      }
    }
    return first?.listing(details).covering(places: places) ?? .passes
  }
}
