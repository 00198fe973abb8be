import Inventory
import Kubernetes
import Text
import YAML

extension Objects {
  static let finishedDeletions = Rule(
    "objects/finished-deletions",
    title: "No object has been terminating for over an hour",
    problem: "Object is stuck in deletion",
    severity: .medium,
    why: """
      An object with finalizers is deleted only after the responsible controllers remove those \
      finalizers. If such a controller is gone, the object and its namespace stay forever. A Pod \
      without finalizers waits for the kubelet on its node.
      """,
    fix: """
      Repair the finalizer's controller. Remove the finalizer by hand only if the controller is \
      gone, because doing so skips its cleanup.
      """,
    aliases: ["POP-800", "NS001"],
    examples: """
      # passes: it was deleted less than an hour ago
      -- ConfigMap a --
      metadata.finalizers: [example.org/guard]
      metadata.deletionTimestamp: "2026-11-19T23:50:00Z"
      # fails
      -- ConfigMap a --
      metadata.finalizers: [example.org/guard]
      metadata.deletionTimestamp: ↓"2026-11-01T08:00:00Z"
      """,
    further: """
      # fails
      -- Pod --
      metadata.deletionTimestamp: ↓2026-11-01T08:00:00Z
      spec.nodeName: w-1
      # not applicable
      -- ConfigMap a --
      # passes: it had just been deleted when the dump was made
      -- Node --
      status.conditions: [{type: Ready, lastHeartbeatTime: "2026-11-10T08:00:00Z"}]
      -- Pod --
      metadata.deletionTimestamp: "2026-11-10T08:00:30Z"
      # fails: a node that is lost does not tell when the dump was made
      -- Node --
      status.conditions: [{type: Ready, status: Unknown, lastHeartbeatTime: "2026-11-10T08:00:00Z"}]
      -- Pod --
      metadata.deletionTimestamp: ↓"2026-11-10T08:00:30Z"
      # not assessed: nothing blocks it, and no node tells when it was saved
      -- ConfigMap a --
      metadata.deletionTimestamp: "2026-11-01T08:00:00Z"
      # fails, complete
      -- Namespace a --
      metadata.deletionTimestamp: ↓"2026-11-01T08:00:00Z"
      status.conditions: [{type: NamespaceDeletionDiscoveryFailure, status: "True"}]
      """,
    judging: \.deletedObjects
  ) { object, cluster in
    guard let node = object.metadata["deletionTimestamp"],
      let since = node.text.flatMap({ Timestamp($0) })
    else { return .notApplicable }
    if (cluster.dumpTime ?? cluster.now).seconds - since.seconds < 3600 { return .passes }
    let names = object.metadata["finalizers"].items + (object.spec["finalizers"]?.items ?? [])
    let text = names.compactMap(\.text).joined(separator: ", ")
    let found = "has been terminating since \(node.text ?? "")"
    // kubernetes, `pkg/controller/namespace/deletion/status_condition_utils.go`.
    if object.condition("NamespaceDeletionDiscoveryFailure")["status"]?.text == "True",
      cluster.hasCurrentStatus(object)
    {
      return .fails(
        "\(found), because an aggregated API does not answer", at: node.location,
        fix: """
          Find the unavailable API with kubectl get apiservices. Repair its server, or delete the \
          APIService if the add-on is gone. The deletion then finishes by itself.
          """)
    }
    if !text.isEmpty {
      return .fails(
        "\(found), blocked by \(text)", at: node.location,
        fix: text.holds("kubernetes.io/pvc-protection") ? fixForClaimsInUse : nil)
    }
    if object.kind == "Pod", object.group.isEmpty {
      let host = object.spec["nodeName"]?.text ?? ""
      return .fails(
        "\(found): the kubelet\(host.isEmpty ? "" : " on \(host)") has not stopped it",
        at: node.location,
        fix: """
          Check the kubelet. If the node is gone for good, delete its Node object, or delete the \
          pod with kubectl delete pod --force.
          """)
    }
    // It may have been gone a second after it was saved.
    if cluster.dumpTime == nil { return .notAssessed(missing: .nodes) }
    return .fails(
      "\(found), although it has no finalizers", at: node.location,
      fix: "Check with kubectl get whether it still exists: without finalizers, nothing blocks it.")
  }

  private static let fixForClaimsInUse: Fix = """
    The claim is deleted as soon as no pod uses it. To keep the data, first set \
    persistentVolumeReclaimPolicy: Retain on its PersistentVolume. Then delete the pods that use \
    the claim.
    """
}

extension Cluster {
  fileprivate var deletedObjects: [Object] {
    objects.filter { $0.metadata["deletionTimestamp"]?.isNull == false }
  }
}
