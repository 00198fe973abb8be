import Inventory
import Kubernetes
import Text
import YAML

extension Backup {
  static let storageLocation = Rule(
    "backup/storage-location",
    title: "Velero has a writable backup storage location",
    problem: "No usable backup storage location",
    severity: .high,
    why: "Without an available and writable BackupStorageLocation, every Velero backup fails.",
    fix: """
      Create a BackupStorageLocation with accessMode: ReadWrite, and reference it in the \
      Schedule's template.storageLocation.
      """,
    examples: """
      # passes
      -- Schedule --
      spec.schedule: 0 1 * * *
      -- BackupStorageLocation --
      spec.objectStorage: {bucket: backups}
      # fails
      -- Schedule --
      spec.schedule: 0 1 * * *
      -- BackupStorageLocation --
      spec.accessMode: ↓ReadOnly
      """,
    further: """
      # fails, complete: no location
      -- Schedule ↓daily --
      spec.schedule: 0 1 * * *
      # fails, complete: the location offsite is missing
      -- Schedule --
      spec.schedule: 0 1 * * *
      spec.template: {storageLocation: ↓offsite}
      -- BackupStorageLocation --
      spec.objectStorage: {bucket: backups}
      # not assessed
      -- Schedule --
      spec.schedule: 0 1 * * *
      # passes: an empty name means the default location
      -- Schedule --
      spec.schedule: 0 1 * * *
      spec.template: {storageLocation: ""}
      -- BackupStorageLocation --
      spec.objectStorage: {bucket: backups}
      # passes, complete: the chart makes the location
      -- no BackupStorageLocation --
      -- Schedule --
      spec.template: {storageLocation: s3}
      -- velero.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: velero, namespace: velero}
      spec:
        chart: {spec: {chart: velero, version: 11.1.1, sourceRef: {kind: HelmRepository, name: charts}}}
        values: {configuration: {backupStorageLocation: [{name: s3}]}}
      """,
    judging: \.veleroSchedules
  ) { schedule, cluster in
    let locations = cluster.objects("BackupStorageLocation", group: "velero.io")
    let listed = locationsOfChart(in: cluster)
    let requested = schedule.spec["template"]["storageLocation"].given
    // By default, Velero uses the location that is marked as default, or the one named `default`.
    let chosen =
      requested == nil
      ? locations.first { $0.spec["default"]?.bool == true }
        ?? locations.first { $0.name == "default" }
        ?? locations.first {
          listed.isEmpty && (cluster.isWhole || $0.spec["accessMode"]?.text != "ReadOnly")
        }
      : locations.first { $0.name == requested?.text }
    guard let chosen else {

      // The chart calls a location `default` if it has no name.
      let own = listed.first {
        let name = $0["name"].node.given?.text ?? "default"
        return requested == nil || name == requested?.text || hasPlaceholder(name)
      }
      if let own {
        guard let mode = own["accessMode"].node, mode.text == "ReadOnly",
          requested != nil || listed.count == 1
        else { return .passes }
        return .fails("uses a BackupStorageLocation that is read-only", at: mode.location)
      }
      guard
        cluster.isWhole
          || !listed.isEmpty && cluster.showsStartOfFlux
            && !cluster.valuesContain(kind: "BackupStorageLocation")
      else {
        return .notAssessed(missing: .wholeCluster)
      }
      return .fails(
        requested == nil
          ? "has no BackupStorageLocation"
          : "uses the BackupStorageLocation \(requested?.text ?? ""), which does not exist",
        at: requested?.location
      ).missing("BackupStorageLocation")
    }
    if let own = schedule.namespace, let other = chosen.namespace, cluster.isWhole,
      !locations.contains(where: { $0.namespace == own })
    {
      return .fails(
        "is in the namespace \(own), but Velero reads only \(other)",
        at: schedule.metadata["namespace"]?.location,
        fix: "Move the Schedule to \(other). Use includedNamespaces to choose what it backs up.")
    }
    if let bucket = chosen.spec["objectStorage"]["bucket"], bucket.text?.holds("://") == true {
      return .fails(
        "uses the BackupStorageLocation \(chosen.name), whose bucket is a URL", at: bucket.location,
        fix: "Set bucket to just the bucket name, and prefix to the path inside it.")
    }
    let mode = chosen.spec["accessMode"]
    if mode?.text == "ReadOnly" {
      return .fails(
        "uses the BackupStorageLocation \(chosen.name), which is read-only", at: mode?.location,
        related: [Related("schedule", at: schedule.location)])
    }
    let phase = chosen.node["status"]["phase"]
    if phase?.text == "Unavailable" {
      return .fails(
        "uses the BackupStorageLocation \(chosen.name), which is unavailable", at: phase?.location,
        fix: "Correct its credentials, bucket or address. Its status.message shows the error.")
    }
    return .passes
  }

  private static func locationsOfChart(in cluster: Cluster) -> [ChartValues] {
    guard let values = cluster.onlyRelease(of: "velero")?.values,
      values["backupsEnabled"].text != "false"
    else { return [] }
    return values["configuration"]["backupStorageLocation"].items
  }
}
