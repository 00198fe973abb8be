import Inventory
import Kubernetes
import YAML

extension Backup {
  static let retainedSnapshots = Rule(
    "backup/retained-snapshots",
    title: "Volume snapshots are kept when their objects are deleted",
    problem: "Volume snapshots are deleted with their objects",
    severity: .info,
    why: """
      With deletionPolicy Delete, a volume snapshot is deleted together with its VolumeSnapshot or \
      namespace, so you cannot use it to restore either. The API versions v1alpha1 and v1beta1 are \
      no longer served.
      """,
    fix: """
      For backups, use a class with deletionPolicy: Retain, and delete old snapshots in the \
      storage system. Keep Delete for temporary snapshots, such as VolSync's, so that they do not \
      fill up the storage. Existing snapshots keep their policy.
      """,
    aliases: ["invalid-volume-snapshot"],
    examples: """
      # passes
      apiVersion: snapshot.storage.k8s.io/v1
      kind: VolumeSnapshotClass
      metadata: {name: fast}
      driver: ebs.csi.aws.com
      deletionPolicy: Retain
      # fails
      apiVersion: snapshot.storage.k8s.io/v1
      kind: VolumeSnapshotClass
      metadata: {name: fast}
      driver: ebs.csi.aws.com
      deletionPolicy: ↓Delete
      """,
    further: """
      # passes: Velero keeps its snapshots in any case
      apiVersion: snapshot.storage.k8s.io/v1
      kind: VolumeSnapshotClass
      metadata: {name: fast, labels: {velero.io/csi-volumesnapshot-class: 'true'}}
      driver: ebs.csi.aws.com
      deletionPolicy: Delete
      # fails
      apiVersion: ↓snapshot.storage.k8s.io/v1beta1
      kind: VolumeSnapshotClass
      metadata: {name: fast}
      driver: ebs.csi.aws.com
      deletionPolicy: Retain
      """,
    judging: \.snapshotClasses
  ) { item, _ in
    if item.apiVersion.hasSuffix("beta1") || item.apiVersion.hasSuffix("alpha1") {
      return .fails(
        "uses \(item.apiVersion), which is no longer served",
        at: item.node["apiVersion"]?.location,
        fix: .write("apiVersion", as: "snapshot.storage.k8s.io/v1"))
    }
    if item.labels["velero.io/csi-volumesnapshot-class"] == "true" { return .passes }
    let policy = item.node["deletionPolicy"]
    return policy?.text == "Delete"
      ? .fails("deletes a snapshot when its VolumeSnapshot is deleted", at: policy?.location)
      : .passes
  }
}

extension Cluster {
  fileprivate var snapshotClasses: [Object] {
    objects("VolumeSnapshotClass", group: "snapshot.storage.k8s.io")
  }
}
