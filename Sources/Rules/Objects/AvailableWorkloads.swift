import Inventory
import Kubernetes
import Text
import YAML

extension Objects {
  static let availableWorkloads = Rule(
    "objects/available-workloads",
    title: "Running workloads have their pods",
    problem: "Workload is not available",
    severity: .high,
    why: """
      The workload's own status shows that it is down or cannot roll out. If a quota or an admission \
      policy rejects its pods, there is no failing pod to alert on.
      """,
    fix: """
      Run kubectl describe on the workload, and kubectl events in its namespace. FailedCreate events \
      say why pods are rejected.
      """,
    examples: """
      # passes, complete
      -- Deployment --
      status.observedGeneration: 1
      status.conditions: [{type: Available, status: "True"}]
      # fails, complete
      -- Deployment --
      status.observedGeneration: 1
      status.conditions: [{type: Progressing, status: "False", reason: ↓ProgressDeadlineExceeded}]
      """,
    further: """
      # fails, complete
      -- StatefulSet --
      spec.replicas: 3
      status: {observedGeneration: 1, replicas: 3, readyReplicas: ↓0}
      # not applicable: a manifest has no status
      -- Deployment --
      # not assessed: it was exported long ago
      -- Deployment --
      status.observedGeneration: 1
      status.conditions: [{type: Progressing, status: "False", reason: ProgressDeadlineExceeded}]
      # fails
      -- Node --
      status.conditions: [{type: Ready, lastHeartbeatTime: "2026-11-10T08:00:00Z"}]
      -- Deployment --
      status.observedGeneration: 1
      status.conditions: [{type: Available, status: ↓"False", lastTransitionTime: "2026-11-10T06:00:00Z"}]
      # not assessed: its pods may still be starting
      -- Node --
      status.conditions: [{type: Ready, lastHeartbeatTime: "2026-11-10T08:00:00Z"}]
      -- Deployment --
      status.observedGeneration: 1
      status.conditions: [{type: Available, status: "False", lastTransitionTime: "2026-11-10T07:59:00Z"}]
      # not assessed: it was created a minute ago
      -- Node --
      status.conditions: [{type: Ready, lastHeartbeatTime: "2026-11-10T08:00:00Z"}]
      -- DaemonSet --
      metadata.creationTimestamp: "2026-11-10T07:59:00Z"
      status: {observedGeneration: 1, desiredNumberScheduled: 6, numberReady: 0}
      # fails, complete: objects/healthy-pods has nothing to say of the pod
      -- Deployment --
      status.observedGeneration: 1
      status.conditions: [{type: ReplicaFailure, status: "True", reason: ↓FailedCreate}]
      -- Pod web-5d8-x --
      metadata.labels: {pod-template-hash: 5d8}
      metadata.ownerReferences: [{kind: ReplicaSet, name: web-5d8, uid: "7"}]
      status.phase: Pending
      # fails
      -- shop.yaml --
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db, namespace: shop}
      ↓status: {observedGeneration: 1, replicas: 1}
      -- Pod db-0 --
      metadata.ownerReferences: [{kind: StatefulSet, name: db, uid: "7"}]
      status.phase: Running
      status.containerStatuses: [{name: a, state: {waiting: {reason: CrashLoopBackOff}}}]
      # fails: `kubectl cluster-info dump` has a folder for each namespace
      -- Node --
      status.conditions: [{type: Ready, lastHeartbeatTime: "2026-11-10T08:00:00Z"}]
      -- shop/daemonsets.yaml --
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: agent, namespace: shop}
      status: {observedGeneration: 1, desiredNumberScheduled: 6, numberReady: ↓0}
      # not assessed, complete: objects/healthy-pods reports the pod, and the old ones still serve
      -- Deployment --
      status.observedGeneration: 1
      status.readyReplicas: 2
      status.conditions: [{type: Progressing, status: "False", reason: ProgressDeadlineExceeded}]
      -- Pod web-5d8-x --
      metadata.labels: {pod-template-hash: 5d8}
      metadata.ownerReferences: [{kind: ReplicaSet, name: web-5d8, uid: "7"}]
      status.phase: Pending
      status.containerStatuses: [{name: a, state: {waiting: {reason: ImagePullBackOff}}}]
      # passes, complete: a rollout replaces one pod
      -- DaemonSet --
      status: {observedGeneration: 1, desiredNumberScheduled: 2, numberReady: 1}
      # fails, mitigated, complete
      -- DaemonSet --
      status: {observedGeneration: 1, desiredNumberScheduled: 3, numberReady: ↓1}
      # fails, mitigated, complete
      -- StatefulSet --
      spec.replicas: 1
      status: ↓{observedGeneration: 1, replicas: 1}
      # not applicable, complete: programs in Go write this status into manifests
      -- StatefulSet --
      spec.replicas: 3
      status: {replicas: 0, availableReplicas: 0}
      """,
    judging: observedWorkloads
  ) { object, cluster in
    let failing = failingPods(of: object, in: cluster)
    if let outage = outage(of: object, failing, in: cluster) { return outage }
    let found =
      object.kind == "Deployment"
      ? availability(of: object, cluster) : readiness(of: object, cluster)
    guard let found else { return .passes }
    if !failing.isEmpty { return .reportedElsewhere }
    return cluster.hasCurrentStatus(object) ? found : laterStatus
  }

  /// The finding if both the workload's status and its pods show that none is ready. It stands for the
  /// pods that need the same fix.
  private static func outage(
    of workload: Object, _ failing: [(pod: Object, failure: Failure)], in cluster: Cluster
  ) -> Verdict? {
    let status = workload.node["status"]
    guard cluster.readiness(of: workload)?.ready == 0,
      (status["readyReplicas"] ?? status["numberReady"])?.int ?? 0 == 0,
      let (pod, failure) = failing.first(where: {
        $0.pod.metadata["deletionTimestamp"].given == nil
      })
    else { return nil }
    return Verdict.fails(
      "has no ready pod: \(pod.name) \(failure.message)", at: workload.node.keyLocation("status"),
      related: [Related("the pod", at: failure.location ?? pod.location)],
      fix: failure.fix ?? fixForFailingPods
    ).leading(
      "objects/healthy-pods", about: failing.filter { $0.failure.fix == failure.fix }.map(\.pod))
  }

  private static func failingPods(of workload: Object, in cluster: Cluster)
    -> [(pod: Object, failure: Failure)]
  {
    (cluster.readiness(of: workload)?.unready ?? []).compactMap { pod in
      guard case .fails(let failure) = health(of: pod, in: cluster), failure.mitigation == nil
      else { return nil }
      return (pod, failure)
    }
  }

  private static let laterStatus = Verdict.notAssessed(
    missing: .other("the current status of workloads"))

  /// nil if nothing is wrong (kubernetes.io, "Deployment status").
  private static func availability(of deployment: Object, _ cluster: Cluster) -> Verdict? {
    if let reason = deployment.condition("ReplicaFailure")["reason"], reason.text == "FailedCreate"
    {
      return .fails("cannot create its pods (FailedCreate)", at: reason.location)
    }
    if let reason = deployment.condition("Progressing")["reason"],
      reason.text == "ProgressDeadlineExceeded"
    {
      return .fails("has a rollout that is stuck (ProgressDeadlineExceeded)", at: reason.location)
    }
    let available = deployment.condition("Available")
    guard let value = available["status"], value.text == "False" else { return nil }
    guard let since = available.time("lastTransitionTime"),
      cluster.isAnHourOld(since, in: deployment)
    else { return laterStatus }
    return .fails("has had too few available pods since \(since.date)", at: value.location)
  }

  /// nil if nothing is wrong. These kinds have no conditions, so only what no rollout explains counts.
  private static func readiness(of set: Object, _ cluster: Cluster) -> Verdict? {
    let status = set.node["status"]
    let isDaemon = set.kind == "DaemonSet"
    let wanted = (isDaemon ? status["desiredNumberScheduled"] : set.spec["replicas"])?.int ?? 1
    let count = status[isDaemon ? "numberReady" : "readyReplicas"]
    let ready = max(0, count?.int ?? 0)
    guard ready < wanted, ready < wanted - ready else { return nil }
    let isNew = set.metadata.time("creationTimestamp").map { !cluster.isAnHourOld($0, in: set) }
    // Pods in the dump tell better how long it has lasted. StatefulSets start theirs one by one.
    if isNew == true || !isDaemon && ready > 0
      || cluster.readiness(of: set)?.unready.isEmpty == false
    {
      return laterStatus
    }
    let message = "has \(ready) of \(counted(wanted, "pod")) ready"
    return Verdict.fails(message, at: (count ?? status)?.location)
      .mitigated(by: wanted == 1 ? "its only pod may be restarting" : nil)
      .mitigated(by: ready > 0 ? "the other nodes may be starting" : nil)
  }

  private static func observedWorkloads(_ cluster: Cluster) -> [Object] {
    ["Deployment", "StatefulSet", "DaemonSet"].flatMap { cluster.objects($0, group: "apps") }.filter
    {
      let status = $0.node["status"]
      // Programs in Go write a status with zeros into manifests.
      return (status["observedGeneration"] != nil || $0.wasStored && !status.entries.isEmpty)
        && $0.spec["replicas"]?.int != 0
    }
  }
}
