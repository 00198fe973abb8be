import Inventory
import Kubernetes
import Text
import YAML

extension Controllers {
  static let schedulerExtenders = Rule(
    "controllers/scheduler-extenders",
    title: "Scheduling continues when a scheduler extender is down",
    problem: "Scheduler extender can stop all scheduling",
    severity: .medium, urgency: .fragile,
    why: """
      While a scheduler extender is unavailable, no pod can be scheduled unless the extender is \
      ignorable. This includes the extender's own pods.
      """,
    fix: """
      Set ignorable: true on the extender, or set managedResources to the resources that only the \
      extender manages.
      """,
    needs: [.scheduler],
    examples: """
      cp-1$ kube-scheduler --config=/etc/kubernetes/scheduler.yaml
      # passes
      -- KubeSchedulerConfiguration --
      extenders: [{urlPrefix: http://x, filterVerb: filter, ignorable: true}]
      # fails
      -- KubeSchedulerConfiguration --
      extenders:
      - ↓urlPrefix: http://x
        filterVerb: filter
      """,
    further: """
      # passes: it only scores nodes
      -- KubeSchedulerConfiguration --
      extenders: [{urlPrefix: http://x, prioritizeVerb: score, weight: 1}]
      # passes: only pods that request this resource need the extender
      -- KubeSchedulerConfiguration --
      extenders:
      - urlPrefix: http://x
        filterVerb: filter
        managedResources: [{name: a.b/c}]
      # not applicable
      -- KubeSchedulerConfiguration --
      leaderElection: {leaderElect: true}
      # not applicable
      """,
    judging: \.schedulerConfigurations
  ) { configuration, _ in
    let extenders = configuration.node["extenders"].items
    if extenders.isEmpty { return .notApplicable }
    // The scheduler ignores errors of prioritizeVerb.
    let required = extenders.first { extender in
      let verbs = [extender["filterVerb"], extender["bindVerb"], extender["preemptVerb"]]
      return verbs.contains { $0 != nil } && extender["ignorable"]?.bool != true
        && extender["managedResources"].items.isEmpty
    }
    guard let required else { return .passes }
    return .fails(
      "cannot schedule pods while \(required["urlPrefix"]?.text ?? "an extender") is unavailable",
      at: required.location)
  }
}
