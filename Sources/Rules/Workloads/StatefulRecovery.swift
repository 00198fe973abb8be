import Inventory
import Kubernetes
import Text
import YAML

extension Workloads {
  static let statefulRecovery = Rule(
    "workloads/stateful-recovery",
    title: "Stateful pods are moved from failed nodes automatically",
    problem: "Stateful pods stay on failed nodes",
    severity: .low,
    why: """
      Kubernetes does not replace a StatefulSet pod while its node is unreachable, because the pod \
      may still be running there. For the same reason, a ReadWriteOnce volume stays attached to \
      the failed node. Both stay stuck until the node returns or someone confirms that it is shut \
      down.
      """,
    fix: """
      Document the steps for on-call staff: if the machine is definitely off, run kubectl taint \
      node NAME node.kubernetes.io/out-of-service=nodeshutdown:NoExecute. Remove the taint when \
      the node has recovered. Alternatively, let an operator handle failed nodes, with a \
      NodeHealthCheck or a MachineHealthCheck.
      """,
    needs: [.manifests, .nodes, .wholeCluster],
    examples: """
      -- Node w-{1..2} --
      -- StorageClass replicated --
      provisioner: rook-ceph.rbd.csi.ceph.com
      # fails, complete
      -- StatefulSet ↓db --
      spec.replicas: 1
      spec.volumeClaimTemplates:
      - metadata: {name: data}
        spec: {storageClassName: replicated, accessModes: [ReadWriteOnce]}
      # passes, complete
      -- StatefulSet db --
      spec.replicas: 1
      -- health.yaml --
      apiVersion: remediation.medik8s.io/v1alpha1
      kind: NodeHealthCheck
      metadata: {name: workers}
      """,
    further: """
      # fails, complete
      -- Deployment ↓web --
      spec.replicas: 1
      spec.template.spec.volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
      -- PersistentVolumeClaim data --
      spec: {storageClassName: replicated, accessModes: [ReadWriteOnce]}
      # passes, complete: Longhorn deletes the pod of a failed node
      -- StatefulSet db --
      spec.replicas: 1
      spec.volumeClaimTemplates:
      - metadata: {name: data}
        spec: {storageClassName: replicated, accessModes: [ReadWriteOnce]}
      -- StorageClass replicated --
      provisioner: driver.longhorn.io
      -- setting.yaml --
      apiVersion: longhorn.io/v1beta2
      kind: Setting
      metadata: {name: node-down-pod-deletion-policy, namespace: longhorn-system}
      value: delete-statefulset-pod
      # not applicable, complete: the other replicas continue
      -- StatefulSet db --
      spec.replicas: 3
      # not applicable, complete: the data is only on the failed node
      -- StatefulSet db --
      spec.replicas: 1
      spec.volumeClaimTemplates:
      - metadata: {name: data}
        spec: {storageClassName: local, accessModes: [ReadWriteOnce]}
      -- StorageClass local --
      provisioner: rancher.io/local-path
      # not applicable, complete: the cloud provider replaces failed machines
      -- StatefulSet db --
      spec.replicas: 1
      -- Node w-{1..2} --
      spec.providerID: aws:///eu-1a/i-#
      # not assessed
      -- StatefulSet db --
      spec.replicas: 1
      """,
    judging: \.nodesTogether
  ) { _, cluster in
    if cluster.placement.schedulableNodes.count < 2 || cluster.replacesMachines {
      return .notApplicable
    }
    let single = cluster.workloads.filter(cluster.waitsForLostNode)
    if single.isEmpty { return .notApplicable }
    let policy = cluster.longhornDeletionPolicy
    let waiting = single.filter { !cluster.longhornDeletes($0, policy: policy) }
    guard let first = waiting.first else { return .passes }
    let kinds = ["NodeHealthCheck", "MachineHealthCheck"]
    if kinds.contains(where: { !cluster.objects($0).isEmpty }) { return .passes }
    let names =
      waiting.count == 1
      ? "\(first.title) stays" : "\(first.title) and \(waiting.count - 1) more workloads stay"
    return .fails(
      "have no automatic recovery: after a node failure, \(names) down until someone intervenes",
      at: first.location,
      related: waiting.dropFirst().prefix(9).map { Related("\($0.title) also", at: $0.location) })
  }
}

extension Cluster {
  /// Whether a cloud provider or an autoscaler replaces failed machines, and deletes their Nodes.
  fileprivate var replacesMachines: Bool {
    let own: Set<Substring> = ["", "k3s", "rke2", "kind"]
    return placement.showsAutoscaler || managedControlPlane != nil
      || nodes.contains { node in
        let provider = node.object.spec["providerID"]?.text ?? ""
        return !own.contains(provider.pieces(":").first ?? "")
          // Cluster API keeps its MachineHealthChecks in another cluster.
          || node.object.annotations["cluster.x-k8s.io/machine"] != nil
      }
  }

  /// Longhorn's policy for the pods of failed nodes: its Setting, or else the value of its chart.
  fileprivate var longhornDeletionPolicy: String? {
    let setting = objects("Setting", group: "longhorn.io").first {
      $0.name == "node-down-pod-deletion-policy"
    }
    if let setting { return setting.node["value"]?.text }
    let release = releases.first { $0.chart == "longhorn" }
    return release?.values[path: "defaultSettings.nodeDownPodDeletionPolicy"].text
  }

  /// longhorn-manager, `handlePodDeletionIfNodeDown`: only pods with a volume of Longhorn.
  fileprivate func longhornDeletes(_ workload: Workload, policy: String?) -> Bool {
    guard ["StatefulSet", "Deployment"].contains(workload.kind),
      policy == "delete-both-statefulset-and-deployment-pod"
        || policy == "delete-\(workload.kind.lowercased())-pod",
      let claims = claims(of: workload)
    else { return false }
    return claims.contains {
      storageClass(of: $0)?.node["provisioner"]?.text == "driver.longhorn.io"
    }
  }

  /// Whether the only pod of the workload stays away with its node, although it could run on others.
  fileprivate func waitsForLostNode(_ workload: Workload) -> Bool {
    guard workload.isReplicated, leastReplicas(of: workload) == 1,
      let claims = claims(of: workload)
    else { return false }
    let canMove = claims.allSatisfy { claim in
      guard let driver = storageClass(of: claim)?.node["provisioner"]?.text else { return false }
      return !VolumeDriver.isLocal(driver)
    }
    if !canMove { return false }
    return workload.kind == "StatefulSet"
      || claims.contains { !$0.accessModes.contains { $0.hasSuffix("Many") } }
  }
}
