import Inventory
import Kubernetes
import Text
import YAML

extension Storage {
  static let retainedVolumes = Rule(
    "storage/retained-volumes",
    title: "Volumes are kept when their claim is deleted",
    problem: "Volumes are deleted with their claim",
    severity: .info,
    why: """
      With reclaimPolicy: Delete, the disk is deleted with its claim, for example when a namespace \
      or a Helm release is deleted.
      """,
    fix: """
      For data that must not be lost, create a StorageClass with reclaimPolicy: Retain; you cannot \
      change this field on an existing class. On existing PersistentVolumes, set \
      persistentVolumeReclaimPolicy: Retain.
      """,
    aliases: ["persistent-volume-reclaim-policy"],
    examples: """
      # passes
      -- StorageClass kept --
      provisioner: ebs.csi.aws.com
      reclaimPolicy: Retain
      # fails
      -- StorageClass ↓fast --
      provisioner: ebs.csi.aws.com
      """,
    further: """
      # fails
      -- StorageClass fast --
      provisioner: ebs.csi.aws.com
      reclaimPolicy: ↓Delete
      # not applicable: the class makes buckets
      -- StorageClass buckets --
      provisioner: rook-ceph.ceph.rook.io/bucket
      # not assessed: volumes that are created by hand have their own policy
      -- StorageClass local --
      provisioner: kubernetes.io/no-provisioner
      # not assessed: the same class in a dump
      -- StorageClass local --
      metadata.uid: "7"
      provisioner: kubernetes.io/no-provisioner
      reclaimPolicy: Delete
      """,
    judging: \.storageClasses
  ) { item, _ in
    // The classes of Rook and NooBaa for ObjectBucketClaims.
    if ["bucket", "obc"].contains(item.node["provisioner"]?.text?.lastPiece("/")) {
      return .notApplicable
    }
    let policy = item.node["reclaimPolicy"]
    // The API server fills in Delete (pkg/apis/storage/v1/defaults.go).
    let mayBeDefault: Bool = policy?.text == nil || (item.isFromCluster && policy?.text == "Delete")
    if mayBeDefault, item.node["provisioner"]?.text == "kubernetes.io/no-provisioner" {
      return .notAssessed(missing: .other("the reclaim policy of its PersistentVolumes"))
    }
    return policy?.text ?? "Delete" == "Delete"
      ? .fails("deletes volumes together with their claims", at: policy?.location) : .passes
  }
}
