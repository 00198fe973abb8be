import Inventory
import Kubernetes
import Text
import YAML

extension Storage {
  static let mountedClaims = Rule(
    "storage/mounted-claims",
    title: "Containers mount the PersistentVolumeClaims of their pod",
    problem: "No container mounts the PersistentVolumeClaim",
    severity: .medium,
    why: """
      A volume has an effect only where a container mounts it. Files that were meant for the claim \
      are written to the container instead, and are lost at its next restart.
      """,
    fix: """
      If the application writes files, first copy them out of the running container, because this \
      change replaces it. Then add a volumeMount for their directory, and copy them back. If it \
      needs no volume, remove the entry, unless another overlay mounts it. A StatefulSet must be \
      recreated to change its volumeClaimTemplates.
      """,
    needs: [.manifests],
    examples: """
      # fails
      -- Deployment --
      spec.template.spec.volumes: [{name: ↓uploads, persistentVolumeClaim: {claimName: uploads}}]
      # passes
      -- Deployment --
      spec.template.spec:
        containers: [{name: a, image: "shop:1", volumeMounts: [{name: uploads, mountPath: /uploads}]}]
        volumes: [{name: uploads, persistentVolumeClaim: {claimName: uploads}}]
      """,
    further: """
      # fails
      -- StatefulSet --
      spec.volumeClaimTemplates: [{metadata: {name: ↓data}}]
      # fails, mitigated
      -- StatefulSet --
      spec.template.spec.containers: [{name: a, image: "shop:1", volumeMounts: [{name: data, mountPath: /data}]}]
      spec.volumeClaimTemplates: [{metadata: {name: data}}, {metadata: {name: ↓logs}}]
      # passes: a block device
      -- Deployment --
      spec.template.spec:
        containers: [{name: a, image: "shop:1", volumeDevices: [{name: disk, devicePath: /dev/xvda}]}]
        volumes: [{name: disk, persistentVolumeClaim: {claimName: disk}}]
      # not assessed: an injected container may mount it
      -- Deployment --
      spec.template.metadata.annotations: {sidecar.istio.io/userVolumeMount: '[{"name": "logs"}]'}
      spec.template.spec.volumes: [{name: logs, persistentVolumeClaim: {claimName: logs}}]
      # not assessed: storage/mounted-data-directories reports a database
      -- Deployment --
      spec.template.spec:
        containers: [{name: db, image: "postgres:17.2"}]
        volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
      """,
    judging: \.workloads
  ) { workload, _ in
    guard workload.isReplicated, !workload.isPartial else { return .notApplicable }
    let claims: [Node] =
      workload.spec["volumeClaimTemplates"].items.compactMap { $0["metadata"]["name"] }
      + workload.template.volumes.filter { $0["persistentVolumeClaim"].given != nil }
      .compactMap { $0["name"] }
    if claims.isEmpty { return .notApplicable }
    let mounts: [Node?] = workload.template.containers.flatMap {
      $0.volumeMounts + $0.node["volumeDevices"].items
    }.map { $0["name"] }
    let used = Set(mounts.map { $0?.text })
    let unused = claims.filter { !used.contains($0.text) }
    guard let first = unused.first else { return .passes }
    let mountsNone = unused.count == claims.count
    if mountsNone,
      workload.databaseContainer != nil
        || workload.runs(["redis", "valkey"])
    {
      return .reportedElsewhere
    }
    let annotations = workload.spec["template"]["metadata"]["annotations"].entries
    if annotations.contains(where: { $0.key.holds("inject") || $0.key.holds("sidecar") }) {
      return .notAssessed(missing: .other("the containers that a webhook adds"))
    }
    let names = unused.compactMap(\.text)
    return .fails(
      "declares \(names.count > 1 ? "volumes" : "a volume") that no container mounts: \(names.firstNames)",
      at: first.location, leading: mountsNone ? ["workloads/shared-data"] : []
    ).listing(names).covering(places: unused.map { $0.location }).relying(on: mounts).mitigated(
      by: mountsNone ? nil : "the pod mounts another claim")
  }
}
