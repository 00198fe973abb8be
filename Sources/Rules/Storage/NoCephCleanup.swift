import Inventory
import Kubernetes
import YAML

extension Storage {
  static let noCephCleanup = Rule(
    "storage/no-ceph-cleanup",
    title: "Rook is not set to wipe Ceph's disks",
    problem: "Ceph is ready to be destroyed",
    severity: .high,
    why: """
      The confirmation is meant for the moment before a cluster is removed. With it, Rook stops \
      applying changes to the cluster, and wipes its disks as soon as the CephCluster is deleted, \
      even by mistake or by pruning.
      """,
    fix: """
      Set cleanupPolicy.confirmation to an empty string. Rook then applies the changes that were \
      made in the meantime, so review them first.
      """,
    examples: """
      # passes
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: {name: planted, namespace: shop}
      spec: {cleanupPolicy: {confirmation: ""}}
      # fails
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: {name: planted, namespace: shop}
      spec: {cleanupPolicy: {confirmation: ↓yes-really-destroy-data}}
      """,
    judging: cephObjects
  ) { part, _ in
    guard part.isCluster else { return .notApplicable }
    let confirmation = part.spec["cleanupPolicy"]["confirmation"]
    guard confirmation?.text == "yes-really-destroy-data" else {
      return Verdict.passes.relying(on: [confirmation])
    }
    return .fails("lets Rook wipe the disks when it is deleted", at: confirmation?.location)
  }
}
