import Inventory
import Kubernetes
import Text
import YAML

extension Storage {
  static let boundClaims = Rule(
    "storage/bound-claims",
    title: "PersistentVolumeClaims are bound",
    problem: "PersistentVolumeClaim is not bound",
    severity: .medium, urgency: .broken,
    why: """
      Pods cannot start while their claim is Pending, and a Lost claim's PersistentVolume no \
      longer exists.
      """,
    fix: """
      Check the events with kubectl describe pvc. The cause is usually the StorageClass, its \
      driver, a quota or the zone.
      """,
    aliases: ["POP-1003", "POP-1004", "PVC001", "PVC004", "unused-pvc", "POP-1000..POP-1004"],
    examples: """
      -- Pod db --
      spec.volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
      # passes
      -- PersistentVolumeClaim data --
      status: {phase: Bound}
      # fails
      -- PersistentVolumeClaim data --
      status: {phase: ↓Pending}
      """,
    further: """
      # fails
      -- PersistentVolumeClaim data --
      status: {phase: ↓Lost}
      # passes: the volume is created for the first pod
      -- no Pod db --
      -- PersistentVolumeClaim data --
      status: {phase: Pending}
      # not applicable
      -- PersistentVolumeClaim data --
      # not applicable: the job has not run yet
      -- no Pod db --
      -- CronJob --
      spec.jobTemplate.spec.template.spec.volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
      -- StorageClass standard --
      volumeBindingMode: WaitForFirstConsumer
      -- PersistentVolumeClaim data --
      spec.storageClassName: standard
      status: {phase: Pending}
      """,
    judging: \.mountedClaims
  ) { claim, cluster in
    guard let phase = claim.object.node["status"]["phase"], let text = phase.text else {
      return .notApplicable
    }
    if text == "Lost" {
      return .fails("is Lost: its PersistentVolume no longer exists", at: phase.location)
    }
    if text == "Pending", awaitsFirstPod(claim.object, in: cluster) { return .notApplicable }
    return text == "Pending" && claim.isMounted
      ? .fails("is Pending, so the pods that mount it cannot start", at: phase.location) : .passes
  }

  /// Whether the volume is created for the first pod, and its workloads need no pod now.
  private static func awaitsFirstPod(_ claim: Object, in cluster: Cluster) -> Bool {
    let item = cluster.objects("StorageClass", named: claim.spec["storageClassName"]?.text ?? "")
    guard item.first?.node["volumeBindingMode"]?.text == "WaitForFirstConsumer",
      claim.annotations["volume.kubernetes.io/selected-node"] == nil
    else { return false }
    let users = cluster.workloads(besides: claim).filter { workload in
      workload.template.volumes.contains {
        $0["persistentVolumeClaim"]["claimName"]?.text == claim.name
      }
    }
    return !users.isEmpty
      && users.allSatisfy {
        $0.isScheduled && $0.object.node["status"]["active"].items.isEmpty
          || $0.declaredReplicas == 0
      }
  }
}

/// A PersistentVolumeClaim, and whether a pod mounts it.
struct MountedClaim: ObjectSubject {
  let object: Object
  let isMounted: Bool
}

extension Cluster {
  /// Every claim; those of StatefulSets are recognized by their names.
  var mountedClaims: [MountedClaim] {
    var mounted: Set<String> = []
    var prefixes: Set<String> = []
    for workload in workloads {
      let namespace = workload.namespace ?? ""
      for volume in workload.template.volumes {
        if let name = volume["persistentVolumeClaim"]["claimName"]?.text {
          mounted.insert("\(namespace)/\(name)")
        }
      }
      for template in workload.object.spec["volumeClaimTemplates"].items {
        let name = template["metadata"]["name"]?.text ?? ""
        prefixes.insert("\(namespace)/\(name)-\(workload.name)")
      }
    }
    for pod in objects("Pod", group: "") {
      for volume in pod.spec["volumes"].items {
        if let name = volume["persistentVolumeClaim"]["claimName"]?.text {
          mounted.insert("\(pod.namespace ?? "")/\(name)")
        }
      }
    }
    return objects("PersistentVolumeClaim", group: "").map { claim in
      let key = "\(claim.namespace ?? "")/\(claim.name)"
      var stem = Substring(key)
      if let dash = key.lastIndex(of: "-") { stem = key[..<dash] }
      return MountedClaim(
        object: claim, isMounted: mounted.contains(key) || prefixes.contains(String(stem)))
    }
  }
}
