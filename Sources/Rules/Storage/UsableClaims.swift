import Inventory
import Kubernetes
import Text
import YAML

extension Storage {
  static let usableClaims = Rule(
    "storage/usable-claims",
    title: "Pods use claims in the way that their modes allow",
    problem: "Pod cannot use its claim in this mode",
    severity: .high, urgency: .broken,
    why: """
      A volume in Block mode has no file system to mount, and one in Filesystem mode is not a \
      device. If a pod uses either the wrong way, it does not start. A new read-only volume stays \
      empty, and many drivers refuse to create it.
      """,
    fix: """
      Use volumeMounts for a file system and volumeDevices for a block device. A claim's modes \
      cannot be changed. If they are wrong, save the data and then recreate the claim.
      """,
    needs: [.manifests],
    examples: """
      # passes
      -- StatefulSet --
      spec.volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce]}}]
      spec.template.spec.containers: [{name: db, volumeMounts: [{name: data, mountPath: /data}]}]
      # fails
      -- StatefulSet --
      spec.volumeClaimTemplates: [{metadata: {name: data}, spec: {volumeMode: ↓Block}}]
      spec.template.spec.containers: [{name: db, volumeMounts: [{name: data, mountPath: /data}]}]
      """,
    further: """
      # fails: the default mode is Filesystem
      -- PersistentVolumeClaim disk --
      -- Deployment --
      spec.template.spec.volumes: [{name: data, persistentVolumeClaim: {claimName: disk}}]
      spec.template.spec.containers: [{name: db, volumeDevices: [{name: ↓data, devicePath: /dev/xvda}]}]
      # fails
      -- StatefulSet --
      spec.volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [↓ReadOnlyMany]}}]
      spec.template.spec.containers: [{name: db, volumeMounts: [{name: data, mountPath: /data}]}]
      """,
    judging: \.statefulWorkloads
  ) { workload, cluster in
    var claims: [(name: String?, spec: Node?, isTemplate: Bool)] = workload.spec[
      "volumeClaimTemplates"
    ].items.map { ($0["metadata"]["name"]?.text, $0["spec"], true) }
    for volume in workload.template.volumes {
      guard let name = volume["persistentVolumeClaim"]["claimName"]?.text,
        let claim = cluster.referenced("PersistentVolumeClaim", name, from: workload.object),
        cluster.isAppliedTogether(claim, workload.object)
      else { continue }
      claims.append((volume["name"]?.text, claim.spec, false))
    }
    let containers = workload.template.containers
    var faults = Faults()
    for (name, spec, isTemplate) in claims where !spec["volumeMode"].isUnknown {
      let mount = containers.flatMap(\.volumeMounts).first { $0["name"]?.text == name }
      let device = containers.flatMap { $0.node["volumeDevices"].items }.first {
        $0["name"]?.text == name
      }
      let isBlock = spec["volumeMode"]?.text == "Block"
      if isBlock, let mount {
        faults.add(
          Verdict.fails(
            "mounts \(name ?? "") as a directory, but its claim is for a block device",
            at: spec["volumeMode"]?.location,
            related: [Related("the mount", at: mount.location)]), as: "mode of \(name ?? "")")
      }
      if !isBlock, let device {
        faults.add(
          Verdict.fails(
            "uses \(name ?? "") as a device, but its claim is for a file system",
            at: device["name"]?.location), as: "mode of \(name ?? "")")
      }
      let modes = spec["accessModes"].items
      if isTemplate, let mount, mount["readOnly"]?.bool != true,
        modes.map(\.text) == ["ReadOnlyMany"], spec["storageClassName"]?.text != "",
        !cluster.objects("PersistentVolume", group: "").contains(where: {
          $0.spec["storageClassName"]?.text == spec["storageClassName"]?.text
        }),
        ["dataSource", "dataSourceRef", "selector", "volumeName"].allSatisfy({
          spec[$0].given == nil
        })
      {
        faults.add(
          Verdict.fails(
            "creates \(name ?? "") as an empty read-only volume", at: modes[0].location,
            fix:
              "Set accessModes: [ReadWriteOnce]. Recreate the StatefulSet, and delete its claims if they are Pending. Bound claims can hold data."
          ), as: "access to \(name ?? "")")
      }
    }
    if let found = faults.verdict { return found }
    return claims.isEmpty ? .notAssessed(missing: .objects("PersistentVolumeClaim")) : .passes
  }
}
