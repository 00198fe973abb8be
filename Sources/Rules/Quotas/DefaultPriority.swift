import Inventory
import Kubernetes
import Text
import YAML

extension Quotas {
  static let defaultPriority = Rule(
    "quotas/default-priority",
    title: "The default PriorityClass does not preempt running pods",
    problem: "New pods preempt running ones",
    severity: .medium, urgency: .fragile,
    why: """
      A default PriorityClass only applies to pods that are created after it; running pods keep \
      priority 0. When the nodes are full, each new pod preempts an old one. That pod's \
      replacement then preempts another, often in the same workload.
      """,
    fix: """
      Add preemptionPolicy: Never to the PriorityClass and run kubectl replace --force -f FILE, \
      because the field is immutable. Allow preemption again when all workloads have been \
      restarted.
      """,
    examples: """
      -- Pod web-7c9-a --
      metadata.ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web-7c9, uid: a}]
      spec.priority: 0
      status.phase: Running
      # fails
      -- PriorityClass normal --
      value: ↓1000
      globalDefault: true
      # passes
      -- PriorityClass normal --
      value: 1000
      globalDefault: true
      preemptionPolicy: Never
      """,
    further: """
      # passes
      -- PriorityClass normal --
      value: 0
      globalDefault: true
      # passes: the pods were created after the class
      -- PriorityClass normal --
      value: 1000
      globalDefault: true
      -- Pod web-7c9-a --
      metadata.ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web-7c9, uid: a}]
      spec: {priority: 1000, priorityClassName: normal}
      status.phase: Running
      # not applicable: the class is not the default
      -- PriorityClass normal --
      value: 1000
      # not applicable: no running pods are in the input
      -- no Pod web-7c9-a --
      -- PriorityClass normal --
      value: 1000
      globalDefault: true
      """,
    judging: \.defaultPriorityClasses
  ) { object, cluster in
    let value = object.node["value"]
    if object.node["preemptionPolicy"]?.text == "Never" || value?.int ?? 0 <= 0 { return .passes }
    let running = cluster.objects("Pod", group: "").filter {
      $0.node["status"]["phase"]?.text == "Running"
    }
    if running.isEmpty { return .notApplicable }
    // Pods that name a class keep its priority when they are created again.
    let older = running.filter { pod in
      pod.controller != nil && pod.spec["priorityClassName"]?.text ?? "" == ""
        && pod.spec["priority"]?.int.map { $0 < value?.int ?? 0 } == true
    }
    guard let first = older.first else { return .passes }
    return .fails(
      "is the default, but \(counted(older.count, "running pod")) still "
        + "\(older.count == 1 ? "has" : "have") a lower priority, so new pods preempt them",
      at: value?.location, related: [Related("one of the pods", at: first.location)])
  }
}
