import Inventory
import Kubernetes
import YAML

extension Storage {
  static let noLocalDefault = Rule(
    "storage/no-local-default",
    title: "The default StorageClass does not use local disks",
    problem: "Default StorageClass uses local disks",
    severity: .medium,
    why: """
      Claims without a StorageClass use the default one, so their data is lost when the volume's \
      node fails. Their pods can run only on that node.
      """,
    fix: """
      Make a StorageClass with replicated or network storage the default, and set the \
      storageclass.kubernetes.io/is-default-class annotation to "false" on the local class. \
      Existing volumes stay on their nodes. Use the local class by name for applications that \
      replicate their data. On k3s, local-path becomes a default again on every start. To prevent \
      this, start its servers with --disable local-storage, which removes that class and its \
      provisioner. Then install both yourself.
      """,
    aliases: ["storage-provisioner"],
    examples: """
      # fails
      -- StorageClass local --
      metadata.annotations: {storageclass.kubernetes.io/is-default-class: "true"}
      provisioner: ↓rancher.io/local-path
      # passes
      -- StorageClass local --
      provisioner: rancher.io/local-path
      """,
    further: """
      # passes
      -- StorageClass fast --
      provisioner: ebs.csi.aws.com
      # not assessed, complete: a single node
      -- StorageClass local --
      metadata.annotations: {storageclass.kubernetes.io/is-default-class: "true"}
      provisioner: rancher.io/local-path
      -- Node only --
      # fails: a ZFS pool of one node
      -- StorageClass local --
      metadata.annotations: {storageclass.kubernetes.io/is-default-class: "true"}
      provisioner: ↓zfs.csi.openebs.io
      """,
    judging: \.storageClasses
  ) { item, cluster in
    guard item.isDefaultStorageClass, let node = item.node["provisioner"],
      VolumeDriver.isLocal(node.text ?? "")
    else { return .passes }
    // A cluster with one node has no other place for its volumes.
    if cluster.nodes.count == 1 {
      return .notAssessed(missing: .other("a backup of the volumes on the only node"))
    }
    return .fails("is the default, but stores each volume on a single node", at: node.location)
  }
}
