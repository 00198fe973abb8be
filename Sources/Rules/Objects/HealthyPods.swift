import Inventory
import Kubernetes
import Text
import YAML

extension Objects {
  static let healthyPods = Rule(
    "objects/healthy-pods",
    title: "No pod is failing",
    problem: "Failing pod",
    severity: .high,
    why: """
      A pod that crashes, cannot pull its image or cannot be scheduled does no work. The workload \
      is down or has too few replicas.
      """,
    fix: fixForFailingPods,
    aliases: [
      "POP-200", "POP-201", "POP-202", "POP-203", "POP-204", "POP-205", "POP-206", "POP-207",
      "POP-501", "POP-1120", "pod-state", "POD001", "POD002", "POD003", "POD004", "POD005",
      "WRK001", "WRK002", "WRK003", "clusterPodStatuses", "POP-200..POP-207", "POD001..POD005",
      "WRK001..WRK003",
    ],
    examples: """
      # passes
      -- Pod a --
      status.phase: Running
      status.containerStatuses: [{name: a, restartCount: 1, ready: true}]
      # fails
      -- Pod a --
      status.phase: Running
      status.containerStatuses: [{name: a, state: {waiting: {reason: ↓CrashLoopBackOff}}}]
      # fails, mitigated: its ReplicaSet replaces it
      -- Pod a --
      metadata.ownerReferences: [{kind: ReplicaSet, name: web, uid: "7"}]
      status.phase: ↓Failed
      status.reason: Terminated
      """,
    further: """
      # fails
      -- Pod a --
      status.phase: Pending
      status.containerStatuses: [{name: a, state: {waiting: {reason: ↓ImagePullBackOff}}}]
      # fails
      -- Pod a --
      status.phase: Running
      status.containerStatuses:
      - {name: a, restartCount: 9, lastState: {terminated: {reason: ↓OOMKilled}}}
      # fails
      -- Pod a --
      status.phase: ↓Failed
      status.reason: Evicted
      # fails
      -- Pod a --
      status.phase: Pending
      status.conditions: [{type: PodScheduled, status: "False", reason: ↓Unschedulable}]
      # passes
      -- Pod a --
      status.phase: Succeeded
      # fails: no pod of the workload is ready, and the other one shows how late the dump is
      -- pods.yaml --
      apiVersion: v1
      kind: Pod
      metadata: {name: db-0, ownerReferences: [{kind: StatefulSet, name: db}]}
      status: {phase: Running, conditions: [{type: Ready, status: ↓"False", lastTransitionTime: "2026-11-01T00:00:00Z"}]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: web-0, ownerReferences: [{kind: StatefulSet, name: web}]}
      status: {phase: Running, conditions: [{type: Ready, status: "True", lastTransitionTime: "2026-11-02T00:00:00Z"}]}
      # fails, mitigated
      -- pods.yaml --
      apiVersion: v1
      kind: Pod
      metadata: {name: db-0, ownerReferences: [{kind: StatefulSet, name: db}]}
      status: {phase: Running, conditions: [{type: Ready, status: ↓"False", lastTransitionTime: "2026-11-01T00:00:00Z"}]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: db-1, ownerReferences: [{kind: StatefulSet, name: db}]}
      status: {phase: Running, conditions: [{type: Ready, status: "True", lastTransitionTime: "2026-11-02T00:00:00Z"}]}
      # fails, mitigated
      -- Pod a --
      status.phase: Running
      status.conditions: [{type: Ready, status: "True", lastTransitionTime: "2026-11-19T08:01:00Z"}]
      status.containerStatuses:
      - {name: a, restartCount: ↓562, lastState: {terminated: {reason: Error, finishedAt: "2026-11-19T08:00:00Z"}}}
      # fails, mitigated
      -- Pod a --
      status.phase: Running
      status.conditions: [{type: Ready, status: "True", lastTransitionTime: "2026-11-20T08:01:00Z"}]
      status.containerStatuses:
      - restartCount: ↓480
        lastState: {terminated: {reason: Completed, startedAt: "2026-11-20T07:59:59Z", finishedAt: "2026-11-20T08:00:00Z"}}
      # passes: the program ends after each batch
      -- Pod a --
      status.phase: Running
      status.conditions: [{type: Ready, status: "True", lastTransitionTime: "2026-11-19T08:01:00Z"}]
      status.containerStatuses:
      - restartCount: 480
        lastState: {terminated: {reason: Completed, startedAt: "2026-11-19T07:00:00Z", finishedAt: "2026-11-19T08:00:00Z"}}
      # not applicable: a manifest has no status
      -- Pod --
      # passes: it last ran out of memory months before the dump
      -- Node --
      status.conditions: [{type: Ready, lastHeartbeatTime: "2026-11-10T08:00:00Z"}]
      -- Pod a --
      status.phase: Running
      status.containerStatuses:
      - {name: a, restartCount: 3, lastState: {terminated: {reason: OOMKilled, finishedAt: "2026-08-01T00:00:00Z"}}}
      # not assessed: a node may be on its way
      -- Node --
      status.conditions: [{type: Ready, lastHeartbeatTime: "2026-11-10T08:00:00Z"}]
      -- Pod a --
      status.phase: Pending
      status.conditions: [{type: PodScheduled, reason: Unschedulable, lastTransitionTime: "2026-11-10T07:59:00Z"}]
      # passes: Tekton keeps the pods of failed runs
      -- Pod a --
      metadata.ownerReferences: [{kind: TaskRun, name: build, uid: "7"}]
      status.phase: Failed
      # fails
      -- Pod a --
      status.phase: Running
      status.containerStatuses: [{name: a, restartCount: 90, state: {terminated: {exitCode: ↓1}}}]
      # fails
      -- Node --
      status.conditions: [{type: Ready, lastHeartbeatTime: "2026-11-10T08:00:00Z"}]
      -- Pod a --
      status.phase: Pending
      status.conditions: [{type: Ready, status: ↓"False", lastTransitionTime: "2026-11-01T00:00:00Z"}]
      """,
    judging: \.observedPods
  ) { health(of: $0, in: $1) }

  static let fixForFailingPods: Fix = """
    Run kubectl describe pod, and read the previous container's logs with kubectl logs --previous.
    """

  static func health(of pod: Object, in cluster: Cluster) -> Verdict {
    let status = pod.node["status"]
    let isActive =
      ["Pending", "Running"].contains(status["phase"]?.text)
      && pod.metadata["deletionTimestamp"].given == nil
    /// The least number of seconds from a time in the status to the dump, if both are known.
    func age(_ time: Node?) -> Int64? {
      guard let since = time?.text.flatMap({ Timestamp($0) }),
        let dump = cluster.earliestDumpTime(of: pod)
      else { return nil }
      return dump.seconds - since.seconds
    }
    for key in ["initContainerStatuses", "containerStatuses"] {
      for container in status[key].items {
        let name = container["name"]?.text ?? ""
        if let reason = container["state"]["waiting"]["reason"], bad.contains(reason.text ?? "") {
          return .fails(
            "has container \(name) in \(reason.text ?? "")", at: reason.location,
            fix: reason.text?.holds("Image") == true
              ? "Run kubectl describe pod, and check the image name and the pull secret."
              : nil
          ).covering([Failure.Part(at: reason.location, container: name)])
        }
        let last = container["lastState"]["terminated"]["reason"]
        let restarts = container["restartCount"]?.int ?? 0
        let isPast = age(container["lastState"]["terminated"]["finishedAt"]) ?? 0 > 7 * 86400
        if let last, last.text == "OOMKilled", restarts > 2, !isPast {
          return .fails(
            "ran out of memory in container \(name), which has restarted \(restarts) times",
            at: last.location
          ).covering([Failure.Part(at: last.location, container: name)])
        }
        // A container in a crash loop is not always in CrashLoopBackOff.
        if let code = container["state"]["terminated"]["exitCode"], code.int != 0, restarts > 2,
          isActive
        {
          // containerd gives this reason to the containers that were running when the node restarted.
          let isLost = container["state"]["terminated"]["reason"]?.text == "Unknown"
          return .fails(
            isLost
              ? "has not started container \(name) again after a restart of its node or runtime"
              : "keeps crashing in container \(name) (\(restarts) restarts)",
            at: code.location,
            fix: isLost
              ? "Run kubectl describe pod. If its sandbox cannot be created, check the network plugin."
              : nil
          ).covering([Failure.Part(at: code.location, container: name)])
        }
      }
    }
    let unscheduled = status["conditions"].items.first { $0["reason"]?.text == "Unschedulable" }
    if let reason = unscheduled?["reason"] {
      // An autoscaler adds nodes only for such pods.
      if cluster.dumpTime != nil, let waited = age(unscheduled?["lastTransitionTime"]), waited < 600
      {
        return .notAssessed(missing: .other("the status of new pods ten minutes later"))
      }
      return .fails(
        "cannot be scheduled on any node" + cause(in: unscheduled?["message"]?.text ?? ""),
        at: reason.location,
        fix:
          "Correct the constraint or claim that the scheduler names (kubectl describe pod), or add capacity if resources are insufficient."
      )
    }
    // Jobs, Argo Workflows and Tekton keep their failed pods on purpose.
    let isOfJob = pod.metadata["ownerReferences"].items.contains {
      ["Job", "Workflow", "TaskRun"].contains($0["kind"]?.text)
    }
    if let phase = status["phase"], phase.text == "Failed", !isOfJob {
      let reason = status["reason"]?.text.map { " (\($0))" } ?? ""
      return .fails("has failed\(reason)", at: phase.location).mitigated(
        by: pod.controller["kind"]?.text == "ReplicaSet" ? "its ReplicaSet replaces it" : nil)
    }
    let ready = pod.condition("Ready")
    if let value = ready["status"], value.text == "False", isActive, !isOfJob,
      let since = ready.time("lastTransitionTime"), cluster.isAnHourOld(since, in: pod)
    {
      // Operators keep pods unready on purpose, as CloudNativePG does with those that are fenced.
      let isDown =
        ["ReplicaSet", "StatefulSet", "DaemonSet"].contains(pod.controller["kind"]?.text)
        && cluster.readiness(of: pod)?.ready == 0
      let mayWait = status["phase"]?.text == "Running" && !isDown
      return .fails("has not been ready for over an hour", at: value.location)
        .mitigated(by: mayWait ? "it may be a standby" : nil)
    }
    for container in status["containerStatuses"].items where isActive {
      let last = container["lastState"]["terminated"]
      guard let count = container["restartCount"], count.int ?? 0 >= 50,
        hasCrashed(last),
        age(last["finishedAt"]) ?? .max < 86400, let time = last.time("finishedAt"),
        cluster.dumpTime != nil || cluster.hasCurrentStatus(pod)
      else { continue }
      return .fails(
        "has restarted container \(container["name"]?.text ?? "") \(count.int ?? 0) times, most recently on \(time.date)",
        at: count.location
      ).covering([Failure.Part(at: count.location, container: container["name"]?.text)])
        .mitigated(by: "it is running now")
    }
    return .passes
  }

  /// What the scheduler says of the nodes, in brackets: `0/4 nodes are available: CAUSE. preemption: …`.
  private static func cause(in message: String) -> String {
    let parts = message.pieces(around: " nodes are available: ")
    guard parts.count > 1, let cause = String(parts[1]).pieces(around: ". ").first,
      cause.utf8.count < 240
    else { return "" }
    return " (\(cause.hasSuffix(".") ? cause.dropLast() : cause))"
  }

  /// Whether a container has failed, or has ended within a minute, so that it cannot have done its work.
  private static func hasCrashed(_ end: Node?) -> Bool {
    if end["reason"]?.text == "Error" { return true }
    guard end["reason"]?.text == "Completed", let start = end.time("startedAt"),
      let finish = end.time("finishedAt")
    else { return false }
    return finish.seconds - start.seconds < 60
  }

  private static let bad: Set<String> = [
    "CrashLoopBackOff", "ImagePullBackOff", "ErrImagePull", "InvalidImageName",
    "CreateContainerConfigError", "CreateContainerError", "RunContainerError",
    "ErrImageNeverPull",
  ]
}

extension Cluster {
  fileprivate var observedPods: [Object] {
    objects("Pod", group: "").filter { $0.node["status"]["phase"] != nil }
  }
}
