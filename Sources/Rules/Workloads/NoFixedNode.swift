import Inventory
import Kubernetes
import YAML

extension Workloads {
  static let noFixedNode = Rule(
    "workloads/no-fixed-node",
    title: "Workloads are not pinned to one node",
    problem: "Pinned to one node",
    severity: .medium,
    why: """
      A pod that is pinned to one node cannot start anywhere else when that node is down or full. \
      With nodeName it also bypasses the scheduler and its checks.
      """,
    fix: """
      Select nodes by a label that several nodes share. If the pod stores data on its node, first \
      move the data to a PersistentVolumeClaim that other nodes can mount.
      """,
    aliases: ["node-name-pod-selector", "pod-scheduling", "restrict-node-selection"],
    needs: [.manifests],
    examples: """
      # passes
      -- Deployment --
      spec.template.spec.nodeSelector: {disk: ssd}
      # fails
      -- Deployment --
      spec.template.spec.nodeName: ↓worker-1
      """,
    further: """
      # fails
      -- Deployment --
      spec.template.spec.nodeSelector: {kubernetes.io/hostname: ↓worker-1}
      # fails
      -- Deployment --
      spec.template.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms:
        - matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [↓worker-1]}]
      # not applicable: the scheduler sets nodeName when it places a pod
      -- Pod --
      spec.nodeName: worker-1
      """,
    judging: \.longRunningWorkloads, where: concerns
  ) { workload, _ in
    guard let named = workload.template.onlyNode, let node = named.text else { return .passes }
    return .fails("can run only on node \(node)", at: named.location)
  }

  private static func concerns(_ workload: Workload, in _: Cluster) -> Bool {
    workload.kind != "Pod" && !workload.isDaemon
  }
}
