import Inventory
import Kubernetes
import Text
import YAML

extension Objects {
  static let noFailedStates = Rule(
    "objects/no-failed-states",
    title: "Argo CD, Ceph, Longhorn and other add-ons report no failed state",
    problem: "Add-on reports a failed state",
    severity: .high,
    why: """
      The add-on's own status shows that data is unavailable, backups are not stored, or changes \
      are not deployed. Its pods usually keep running, so Kubernetes reports no error.
      """,
    fix: """
      Run kubectl describe on the object, and read its status and its controller's log.
      """,
    examples: """
      # passes, complete
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: {name: ceph, namespace: rook-ceph}
      status: {ceph: {health: HEALTH_OK}}
      # fails, complete
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: {name: ceph, namespace: rook-ceph}
      status: {ceph: {health: ↓HEALTH_ERR}}
      """,
    further: """
      # fails, complete
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: shop, namespace: argocd}
      status: {conditions: [{type: ↓ComparisonError}]}
      # not assessed: it may have been exported long ago
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: {name: ceph, namespace: rook-ceph}
      status: {ceph: {health: HEALTH_ERR}}
      # fails, complete
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: shop, namespace: argocd}
      status: {sync: {status: OutOfSync}, operationState: {phase: ↓Failed}}
      # passes, complete: the cluster has caught up since the failed sync
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: shop, namespace: argocd}
      status: {sync: {status: Synced}, operationState: {phase: Failed}, conditions: [{type: SyncError}]}
      # fails, mitigated, complete
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: shop, namespace: argocd}
      status: {health: {status: ↓Degraded}}
      # fails, complete
      apiVersion: longhorn.io/v1beta2
      kind: BackupTarget
      metadata: {name: default, namespace: longhorn-system}
      spec: {backupTargetURL: "nfs://nas:/backups"}
      status: {available: ↓false}
      # passes, complete: Longhorn always creates this one
      apiVersion: longhorn.io/v1beta2
      kind: BackupTarget
      metadata: {name: default, namespace: longhorn-system}
      spec: {backupTargetURL: ""}
      status: {available: false}
      # fails, complete
      apiVersion: velero.io/v1
      kind: Schedule
      metadata: {name: daily, namespace: velero}
      status: {phase: ↓FailedValidation}
      # fails, mitigated, complete
      apiVersion: velero.io/v1
      kind: BackupRepository
      metadata: {name: shop, namespace: velero}
      status: {phase: ↓NotReady}
      # fails, mitigated, complete
      apiVersion: keda.sh/v1alpha1
      kind: ScaledObject
      metadata: {name: web, namespace: shop}
      status: {conditions: [{type: Ready, status: ↓"False"}]}
      # fails, mitigated, complete
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: shop, namespace: argocd}
      status: {conditions: [{type: ↓ComparisonError, lastTransitionTime: "2026-11-10T08:00:00Z"}]}
      """,
    judging: observedAddOns
  ) { object, cluster in
    guard let failure = failedState(of: object) else { return .passes }
    guard cluster.hasCurrentStatus(object) else {
      return .notAssessed(missing: .other("the current status of add-ons"))
    }
    // These conditions come and go, as they do after a timeout or during an installation.
    let condition = object.condition("ComparisonError") ?? object.condition("NotReady")
    let since = condition.time("lastTransitionTime") ?? object.metadata.time("creationTimestamp")
    let isNew = since.map { !cluster.isAnHourOld($0, in: object) } == true
    return failure.mitigated(by: isNew ? "it may have begun only just before the dump" : nil)
  }

  private static func failedState(of object: Object) -> Verdict? {
    let status = object.node["status"]
    func state(_ node: Node?, is value: String, _ message: String, fix: Fix? = nil) -> Verdict? {
      node?.text == value ? .fails(message, at: node?.location, fix: fix) : nil
    }
    switch object.kind {
    case "Application":
      return failedSync(status)?.advising("Run argocd app get NAME to see the error.")
    case "Rollout":
      return state(
        status["phase"], is: "Degraded", "is Degraded",
        fix: "Run kubectl argo rollouts get rollout NAME to see the step or analysis that failed.")?
        .mitigated(by: "the previous version may still serve")
    case "CephCluster":
      return state(
        status["ceph"]["health"], is: "HEALTH_ERR", "reports HEALTH_ERR",
        fix:
          "Run ceph health detail in the Rook toolbox. Drain no storage node until Ceph recovers.")
    case "Volume":
      return state(
        status["robustness"], is: "faulted", "is faulted: it has no usable replica",
        fix: "Do not delete its replicas. Salvage one in the Longhorn UI, or restore a backup.")
    case "BackupTarget" where object.spec["backupTargetURL"]?.text?.isEmpty == false:
      return state(
        status["available"], is: "false", "is unavailable, so backups fail",
        fix: "Check backupTargetURL and credentialSecret. The Unavailable condition has the error.")
    case "Elasticsearch":
      return state(
        status["health"], is: "red", "is red: primary shards are unassigned",
        fix: "Ask Elasticsearch for the reason with GET _cluster/allocation/explain.")
    case "Kafka":
      return state(object.condition("NotReady")["status"], is: "True", "is not reconciled")?
        .mitigated(by: "its brokers may still serve")
    // The conditions of KEDA have no times.
    case "ScaledObject" where object.condition("Paused")["status"]?.text != "True":
      return state(object.condition("Ready")["status"], is: "False", "is not ready to scale")?
        .mitigated(by: "its trigger may have failed only briefly")
    case "Schedule":
      return state(
        status["phase"], is: "FailedValidation", "is invalid, so it creates no backups",
        fix: "Correct what status.validationErrors lists.")
    case "BackupRepository":
      return state(
        status["phase"], is: "NotReady", "is not ready, so its volume backups fail",
        fix: "Correct what status.message reports.")?
        .mitigated(by: "no backup may use it any more")
    default: return nil
    }
  }

  /// argo-cd `pkg/apis/application/v1alpha1/types.go`. The messages may quote a secret.
  private static func failedSync(_ status: Node?) -> Verdict? {
    for type in status["conditions"].items.compactMap({ $0["type"] })
    where type.text == "ComparisonError" || type.text == "InvalidSpecError" {
      return .fails("cannot be synced (\(type.text ?? ""))", at: type.location)
    }
    if let phase = status["operationState"]["phase"], ["Failed", "Error"].contains(phase.text),
      status["sync"]["status"]?.text == "OutOfSync"
    {
      return .fails("is out of sync, and its last sync failed", at: phase.location)
    }
    guard let health = status["health"]["status"], health.text == "Degraded" else { return nil }
    return Verdict.fails("is Degraded", at: health.location)
      .mitigated(by: "a single failed Job is enough for that")
  }

  private static func observedAddOns(_ cluster: Cluster) -> [Object] {
    let kinds = [
      "Application": "argoproj.io", "Rollout": "argoproj.io", "CephCluster": "ceph.rook.io",
      "Volume": "longhorn.io", "BackupTarget": "longhorn.io", "Kafka": "kafka.strimzi.io",
      "Elasticsearch": "elasticsearch.k8s.elastic.co", "Schedule": "velero.io",
      "BackupRepository": "velero.io", "ScaledObject": "keda.sh",
    ]
    return kinds.keys.sorted().flatMap { cluster.objects($0, group: kinds[$0, default: ""]) }
      .filter(\.isFromCluster)
  }
}
