import Inventory
import Kubernetes
import YAML

extension Workloads {
  static let runningApart = Rule(
    "workloads/running-apart",
    title: "Running replicas are on different nodes and in different zones",
    problem: "All replicas run on one node or in one zone",
    severity: .high,
    why: """
      If this node fails, all replicas stop at once, and the Service has no endpoints until new \
      pods are ready. The scheduler does not move running pods, even if the workload has a spread \
      preference.
      """,
    fix: """
      Add a topologySpreadConstraint for kubernetes.io/hostname if the workload has none; in a \
      Deployment, include matchLabelKeys: [pod-template-hash]. Then run kubectl rollout restart, \
      so that the scheduler places the pods again. Pods that share a ReadWriteOnce volume first \
      need storage that several nodes can mount.
      """,
    needs: [.manifests],
    traits: [.availability],
    examples: """
      -- Node w-1 --
      -- Node w-2 --
      -- Deployment --
      spec.replicas: 2
      -- Service --
      spec.ports: [{port: 80}]
      -- Pod web-7c9-a --
      metadata.labels: {app: web}
      metadata.ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web-7c9, uid: a}]
      spec.nodeName: w-1
      status.phase: Running
      # fails
      -- Pod web-7c9-b --
      metadata.labels: {app: web}
      metadata.ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web-7c9, uid: a}]
      spec.nodeName: ↓w-1
      status.phase: Running
      # passes
      -- Pod web-7c9-b --
      metadata.labels: {app: web}
      metadata.ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web-7c9, uid: a}]
      spec.nodeName: w-2
      status.phase: Running
      # fails, mitigated: the nodes are in one of two zones
      -- Node w-1 --
      metadata.labels: {topology.kubernetes.io/zone: a}
      -- Node w-2 --
      metadata.labels: {topology.kubernetes.io/zone: a}
      -- Node w-3 --
      metadata.labels: {topology.kubernetes.io/zone: b}
      -- Pod web-7c9-b --
      metadata.labels: {app: web}
      metadata.ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web-7c9, uid: a}]
      spec.nodeName: ↓w-2
      status.phase: Running
      """,
    further: """
      # fails: another pod tells that there is another node
      -- no Node w-1 --
      -- no Node w-2 --
      -- Pod web-7c9-b --
      metadata.labels: {app: web}
      metadata.ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web-7c9, uid: a}]
      spec.nodeName: ↓w-1
      status.phase: Running
      -- Pod api-5d8-a --
      metadata.ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: api-5d8, uid: b}]
      spec.nodeName: w-2
      status.phase: Running
      # fails: CloudNativePG runs its pods itself
      -- Pod db-1 --
      metadata.ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: db, uid: b}]
      spec.nodeName: w-1
      status.phase: Running
      -- Pod db-2 --
      metadata.ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: db, uid: b}]
      spec.nodeName: ↓w-1
      status.phase: Running
      # not applicable: there is only one node
      -- no Node w-2 --
      -- Pod web-7c9-b --
      metadata.labels: {app: web}
      metadata.ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web-7c9, uid: a}]
      spec.nodeName: w-1
      status.phase: Running
      # not applicable: no Service sends requests to the pods
      -- no Service --
      -- Pod web-7c9-b --
      metadata.labels: {app: web}
      metadata.ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web-7c9, uid: a}]
      spec.nodeName: w-1
      status.phase: Running
      # not assessed: ha/workers-across-zones reports a cluster in one zone
      -- Node w-1 --
      metadata.labels: {topology.kubernetes.io/zone: a}
      -- Node w-2 --
      metadata.labels: {topology.kubernetes.io/zone: a}
      -- Pod web-7c9-b --
      metadata.labels: {app: web}
      metadata.ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web-7c9, uid: a}]
      spec.nodeName: w-2
      status.phase: Running
      """,
    judging: servedReplicas
  ) { replicas, cluster in
    let nodes = replicas.pods.compactMap { $0.spec["nodeName"] }
    guard let last = nodes.last, let name = last.text,
      nodes.allSatisfy({ $0.text == name })
    else { return inOneZone(replicas, of: cluster) ?? .passes }
    return .fails(
      "has all \(replicas.pods.count) replicas on one node, \(name)", at: last.location,
      related: nodes.dropLast().map { Related("another replica", at: $0.location) },
      fix: fixForOperators(replicas))
  }

  /// kubectl rollout restart does not work on what an operator runs.
  private static func fixForOperators(_ replicas: RunningReplicas) -> Fix? {
    guard ["Cluster", "StrimziPodSet"].contains(replicas.pods.first?.controller["kind"]?.text)
    else {
      return nil
    }
    return """
      Check that the pods' volumes can be attached to other nodes and zones; a pod can run only \
      where its volume is available. Then add an anti-affinity or a spread constraint to the \
      operator's custom resource. This restarts the pods one at a time.
      """
  }

  /// The finding if the pods share a zone although nodes of another one could run them.
  private static func inOneZone(_ replicas: RunningReplicas, of cluster: Cluster) -> Verdict? {
    // ha/dns-across-zones reports cluster DNS.
    guard let pod = replicas.pods.last, Workload(pod)?.runsClusterDNS == false,
      pod.spec["affinity"]["nodeAffinity"].entries.isEmpty
    else { return nil }
    let names = Set(replicas.pods.compactMap { $0.spec["nodeName"]?.text })
    let zones = names.compactMap { cluster.placement.zone(ofNode: $0) }
    guard zones.count == names.count, Set(zones).count == 1, let zone = zones.first else {
      return nil
    }
    let selector = pod.spec["nodeSelector"].entries
    let hasChoice = cluster.placement.schedulableNodes.contains { node in
      guard let other = node.zone, other != zone, node.taints.isEmpty else { return false }
      return selector.allSatisfy { node.labels[$0.key] == $0.value.text }
    }
    guard hasChoice else {
      // ha/workers-across-zones reports a cluster in one zone.
      let hasOneZone = cluster.placement.schedulableNodes.allSatisfy { $0.zone == zone }
      return hasOneZone ? Verdict.reportedElsewhere : nil
    }
    return Verdict.fails(
      "has all \(replicas.pods.count) replicas in one zone, \(zone)",
      at: pod.spec["nodeName"]?.location,
      fix: fixForOperators(replicas) ?? """
        Add a topologySpreadConstraint for topology.kubernetes.io/zone with ScheduleAnyway, and run \
        kubectl rollout restart. A pod whose volume is in this zone stays there.
        """
    ).mitigated(by: "the replicas are on different nodes")
  }

  @Sendable
  private static func servedReplicas(_ cluster: Cluster) -> [RunningReplicas] {
    cluster.runningReplicas {
      // A dump of pods alone does not tell which of them get requests.
      $0.runsClusterDNS || $0.object.isOfCloudNativePG || cluster.traffic.isServed($0)
        || cluster.services.isEmpty
          && $0.template.running.contains { !$0.ports.isEmpty && $0.readinessProbe != nil }
    }
  }
}
