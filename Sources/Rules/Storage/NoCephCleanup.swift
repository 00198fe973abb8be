import Inventory
import Kubernetes
import YAML

extension Storage {
  static let noCephCleanup = Rule(
    "storage/no-ceph-cleanup",
    title: "Rook is not set to wipe Ceph's disks",
    problem: "Ceph data destruction is enabled",
    severity: .high, urgency: .irreversible,
    why: """
      The cleanup confirmation should be set only just before a cluster is removed. While it is \
      set, Rook stops applying changes to the cluster, and wipes its disks as soon as the \
      CephCluster is deleted, even by mistake or by pruning.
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
    return .fails("lets Rook wipe the disks on deletion", at: confirmation?.location)
  }
}
