import Inventory
import Kubernetes
import YAML

extension Workloads {
  static let autoscalerRange = Rule(
    "workloads/autoscaler-range",
    title: "Autoscalers have room to scale",
    problem: "Autoscaler cannot scale",
    severity: .medium, urgency: .other,
    why: """
      An autoscaler whose minReplicas equals maxReplicas never changes the number of pods.
      """,
    fix: """
      Set the maximum higher than the minimum. Alternatively, set the workload's spec.replicas to \
      this number, and then delete the autoscaler.
      """,
    aliases: ["hpaMaxAvailability"],
    examples: """
      # passes
      -- HorizontalPodAutoscaler --
      spec.minReplicas: 2
      spec.maxReplicas: 5
      # fails
      -- HorizontalPodAutoscaler --
      spec.minReplicas: 3
      spec.maxReplicas: ↓3
      """,
    further: """
      # not applicable: the API server rejects it
      -- HorizontalPodAutoscaler --
      spec.minReplicas: 4
      spec.maxReplicas: 3
      # fails
      apiVersion: keda.sh/v1alpha1
      kind: ScaledObject
      metadata: {name: web, namespace: shop}
      spec: {scaleTargetRef: {name: web}, minReplicaCount: 3, maxReplicaCount: ↓3}
      # passes: KEDA scales between zero and one
      apiVersion: keda.sh/v1alpha1
      kind: ScaledObject
      metadata: {name: web, namespace: shop}
      spec: {scaleTargetRef: {name: web}, idleReplicaCount: 0, minReplicaCount: 1, maxReplicaCount: 1}
      # not applicable
      -- Deployment --
      """,
    judging: \.everyAutoscaler
  ) { autoscaler, _ in
    let isOfKEDA = autoscaler.kind == "ScaledObject"
    let upper = isOfKEDA ? "maxReplicaCount" : "maxReplicas"
    let lower = isOfKEDA ? "minReplicaCount" : "minReplicas"
    // keda, `CheckReplicaCountBoundsAreValid`, takes a written minimum of 0 for 1.
    if let idle = autoscaler.spec["idleReplicaCount"],
      idle.int ?? -1 >= autoscaler.spec[lower]?.int.map({ max(1, $0) }) ?? 0
    {
      return .fails(
        "has an idleReplicaCount that is not below minReplicaCount, which KEDA rejects",
        at: idle.location,
        fix: "Check the minimum and maximum, which then take effect, and remove idleReplicaCount."
      ).relying(on: [autoscaler.spec[lower]])
    }
    guard let written = autoscaler.spec[upper], let most = written.int else {
      return .notApplicable
    }
    let least = autoscaler.spec[lower]?.int ?? (isOfKEDA ? 0 : 1)
    if most > least { return .passes }
    if most == least {
      if let idle = autoscaler.spec["idleReplicaCount"]?.int, idle < least { return .passes }
      // workloads/autoscaler-floor asks for a second replica.
      return .fails(
        "cannot scale: \(lower) and \(upper) are both \(most)", at: written.location,
        fix: most == 1
          ? "If the application can run as multiple instances, raise both numbers, and keep the maximum above the minimum. Otherwise, delete the autoscaler."
          : nil)
    }
    // objects/accepted-policies reports a HorizontalPodAutoscaler that the API server rejects.
    return isOfKEDA
      ? .fails(
        "has \(upper) \(most) below \(lower) \(least), which KEDA rejects", at: written.location,
        fix: "Set the maximum higher than the minimum.")
      : .notApplicable
  }
}
