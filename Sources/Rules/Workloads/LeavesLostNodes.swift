import Inventory
import Kubernetes
import YAML

extension Workloads {
  static let leavesLostNodes = Rule(
    "workloads/leaves-lost-nodes",
    title: "Pods leave failed nodes",
    problem: "Pod stays on a failed node",
    severity: .medium,
    why: """
      A pod that tolerates the unreachable taint without a time limit is never evicted from a \
      failed node. Its controller does not replace it until the node returns or the pod is deleted.
      """,
    fix: """
      Remove the toleration, or set its effect to NoExecute and add tolerationSeconds.
      """,
    aliases: ["pod-toleration-bypass"],
    needs: [.manifests],
    traits: [.design],
    examples: """
      # passes
      -- Deployment --
      # fails
      -- Deployment --
      spec.template.spec.tolerations:
      - ↓key: node.kubernetes.io/unreachable
        operator: Exists
        effect: NoExecute
      """,
    further: """
      # passes
      -- Deployment --
      spec.template.spec.tolerations:
      - {key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 30}
      - {key: node-role.kubernetes.io/control-plane, effect: NoSchedule}
      # passes: a failed node gets the taint unreachable, not not-ready
      -- Deployment --
      spec.template.spec.tolerations: [{key: node.kubernetes.io/not-ready, operator: Exists}]
      # not applicable: the pods of a DaemonSet belong to their node
      -- DaemonSet --
      spec.template.spec.tolerations: [{operator: Exists}]
      # fails
      -- Deployment --
      spec.template.spec.tolerations:
      - ↓operator: Exists
      # passes: the first toleration that matches counts
      -- Deployment --
      spec.template.spec.tolerations:
      - {operator: Exists, effect: NoExecute, tolerationSeconds: 60}
      - {operator: Exists}
      # passes: NoSchedule does not affect running pods
      -- Deployment --
      spec.template.spec.tolerations: [{operator: Exists, effect: NoSchedule}]
      """,
    judging: \.longRunningWorkloads, where: concerns
  ) { workload, _ in
    // The taint of a node whose Ready condition is Unknown (kubernetes
    // `pkg/controller/nodelifecycle`).
    let taint = "node.kubernetes.io/unreachable"
    for toleration in workload.template.tolerations {
      let key = toleration["key"]?.text ?? ""
      let effect = toleration["effect"]?.text ?? ""
      let means = key.isEmpty ? toleration["operator"]?.text == "Exists" : key == taint
      guard means, effect.isEmpty || effect == "NoExecute" else { continue }
      // kubernetes `GetMatchingTolerations`: only the first toleration of a taint counts.
      if toleration["tolerationSeconds"]?.int != nil { return .passes }
      return .fails(
        key.isEmpty
          ? "tolerates every taint forever, so its pods stay on a failed node"
          : "tolerates \(key) forever, so its pods stay on a failed node",
        at: toleration.location,
        fix: key.isEmpty
          ? fixForWideTolerations
          : effect.isEmpty ? nil : Fix("Remove the toleration, or add tolerationSeconds."))
    }
    return .passes
  }

  private static func concerns(_ workload: Workload, in _: Cluster) -> Bool {
    !workload.isDaemon && workload.kind != "Pod"
  }

  private static let fixForWideTolerations: Fix = """
    Add {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, \
    tolerationSeconds: 300} as the first toleration, because only the first match counts. Keep the \
    existing one: the pods may need it to start on nodes that are not ready yet.
    """
}
