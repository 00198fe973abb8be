import Inventory
import Kubernetes
import YAML

extension Backup {
  static let snapshotDrivers = Rule(
    "backup/snapshot-drivers",
    title: "A VolumeSnapshotClass matches the volumes' driver",
    problem: "No snapshot class for the volumes",
    severity: .medium, urgency: .irreversible,
    why: """
      To snapshot a volume, you need a VolumeSnapshotClass for the driver that provisioned it.
      """,
    fix: """
      Create a VolumeSnapshotClass whose driver is the StorageClass's provisioner.
      """,
    examples: """
      -- StorageClass --
      provisioner: ebs.csi.aws.com
      # passes, complete
      -- input.yaml --
      apiVersion: snapshot.storage.k8s.io/v1
      kind: VolumeSnapshotClass
      metadata: {name: disks}
      driver: ebs.csi.aws.com
      # fails, complete
      -- input.yaml --
      apiVersion: snapshot.storage.k8s.io/v1
      kind: VolumeSnapshotClass
      metadata: {name: disks}
      driver: ↓hostpath.csi.k8s.io
      """,
    judging: \.firstSnapshotClass
  ) { first, cluster in
    let used = cluster.storageClasses.compactMap { $0.node["provisioner"]?.text }.map {
      VolumeDriver.inTree[$0]?.successor ?? $0
    }
    if used.isEmpty { return .notAssessed(missing: .objects("StorageClass")) }
    let fits = cluster.objects("VolumeSnapshotClass").contains {
      used.contains($0.node["driver"]?.text ?? "")
    }
    if fits { return .passes }
    guard cluster.isWhole else { return .notAssessed(missing: .wholeCluster) }
    return .fails("has a driver that no StorageClass uses", at: first.node["driver"]?.location)
  }
}

extension Cluster {
  fileprivate var firstSnapshotClass: [Object] { Array(objects("VolumeSnapshotClass").prefix(1)) }
}
