import Inventory
import Kubernetes
import Text
import YAML

extension Nodes {
  static let ready = Rule(
    "nodes/ready",
    title: "All nodes are ready and have no pressure condition",
    problem: "Node is not ready or under pressure",
    severity: .high, urgency: .broken,
    why: """
      A node that is not ready accepts no new pods, and after five minutes its existing pods are \
      evicted. A node with memory, disk or PID pressure is already evicting pods.
      """,
    fix: """
      Run kubectl describe node NAME and check the kubelet log. Then free memory or disk space, or \
      replace the node. If the node is not initialized, check the cloud-controller-manager log \
      instead.
      """,
    aliases: [
      "POP-701", "POP-702", "POP-703", "POP-704", "POP-706", "NODE001", "NODE002",
      "POP-701..POP-711", "nodeResources",
    ],
    needs: [.nodes],
    examples: """
      # passes
      -- Node --
      status.conditions: [{type: Ready, status: "True"}]
      # fails
      -- Node --
      status.conditions:
      - type: Ready
        reason: KubeletNotReady
        status: ↓"False"
      # fails, mitigated
      -- Node --
      spec.taints: [{key: ToBeDeletedByClusterAutoscaler, effect: NoSchedule}]
      status.conditions: [{type: Ready, status: ↓"Unknown"}]
      """,
    further: """
      # passes
      -- Node --
      status.conditions: [{type: DiskPressure, status: "False"}]
      # fails
      -- Node --
      status.conditions: [{type: Ready, status: ↓"Unknown"}]
      # fails
      -- Node --
      status.conditions: [{type: MemoryPressure, status: ↓"True"}]
      # fails
      -- Node --
      spec.taints:
      - ↓key: node.cloudprovider.kubernetes.io/uninitialized
        effect: NoSchedule
      status.conditions: [{type: Ready, status: "True"}]
      # not applicable: a manifest has no conditions
      -- Node --
      # fails
      -- Node --
      status.conditions: [{type: Ready, status: "True"}, {type: ReadonlyFilesystem, status: ↓"True"}]
      # fails
      -- Node --
      spec.taints: [↓{key: node.kubernetes.io/out-of-service, effect: NoExecute}]
      status.conditions: [{type: Ready, status: "True"}]
      # fails, mitigated
      -- Node --
      spec.taints: [↓{key: node.cilium.io/agent-not-ready, effect: NoSchedule}]
      status.conditions: [{type: Ready, status: "True"}]
      """,
    judging: \.nodes
  ) { node, cluster in
    let conditions = node.object.node["status"]["conditions"].items
    if conditions.isEmpty { return .notApplicable }
    var faults = Faults()
    for condition in conditions {
      guard let type = condition["type"]?.text, let status = condition["status"] else { continue }
      let isBad =
        switch type {
        case "Ready": status.text != "True"
        case "MemoryPressure", "DiskPressure", "PIDPressure", "NetworkUnavailable",
          // node-problem-detector sets these.
          "KernelDeadlock", "ReadonlyFilesystem", "FrequentKubeletRestart",
          "FrequentContainerdRestart",
          "KubeletUnhealthy", "ContainerRuntimeUnhealthy":
          status.text == "True"
        default: false
        }
      guard isBad else { continue }
      let reason = condition["reason"]?.text.map { " (\($0))" } ?? ""
      let message: String = "has the condition \(type)=\(status.text ?? "Unknown")\(reason)"
      faults.add(Verdict.fails(message, at: status.location), as: type)
    }
    // The node controller of cloud-provider removes the taint when it has initialized the node.
    let key = "node.cloudprovider.kubernetes.io/uninitialized"
    if let taint = node.taints.first(where: { $0["key"]?.text == key }) {
      let message = "accepts no pods: no cloud-controller-manager has initialized it"
      faults.add(Verdict.fails(message, at: taint.location), as: "uninitialized")
    }
    if faults.verdict == nil, let found = leftoverTaint(of: node) { faults.add(found, as: "taint") }
    return faults.verdict?.mitigated(by: change(of: node, in: cluster)) ?? .passes
  }

  /// Taints that keep pods off a node that reports Ready (Kubernetes, "Non-graceful node shutdown
  /// handling"; Cilium, "Considerations on Node Pool Taints and Unmanaged Pods").
  private static func leftoverTaint(of node: ClusterNode) -> Verdict? {
    for taint in node.taints where taint["effect"]?.text != "PreferNoSchedule" {
      switch taint["key"]?.text {
      case "node.kubernetes.io/out-of-service":
        return .fails(
          "is ready, but still has the out-of-service taint", at: taint.location,
          fix: "Check that its former pods run on other nodes, then remove the taint.")
      case "node.cilium.io/agent-not-ready":
        return Verdict.fails(
          "accepts no pods until its Cilium agent is ready", at: taint.location,
          fix: "Check the Cilium agent on the node, and cilium-operator, which removes the taint."
        ).mitigated(by: "the agent may only be restarting")
      default: continue
      }
    }
    return nil
  }

  /// With an autoscaler, a dump often catches a node that comes or goes.
  private static func change(of node: ClusterNode, in cluster: Cluster) -> String? {
    let leaving = ["ToBeDeletedByClusterAutoscaler", "karpenter.sh/disrupted"]
    if node.taints.contains(where: { leaving.contains($0["key"]?.text ?? "") }) {
      return "an autoscaler is removing the node"
    }
    guard let created = node.object.metadata.time("creationTimestamp"), let seen = cluster.dumpTime
    else { return nil }
    return (0..<300).contains(seen.seconds - created.seconds)
      ? "the node has only just joined" : nil
  }
}
