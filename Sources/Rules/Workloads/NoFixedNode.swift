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
    let spec = workload.template.spec
    let selected = spec["nodeName"].given ?? spec["nodeSelector"]["kubernetes.io/hostname"]
    let named = selected ?? requiredNode(of: workload.template)
    guard let named, let node = named.text, !node.isEmpty else { return .passes }
    return .fails("can run only on node \(node)", at: named.location)
  }

  /// The name of the only node that the node affinity allows.
  private static func requiredNode(of template: PodTemplate) -> Node? {
    let affinity = template.spec["affinity"]["nodeAffinity"]
    let terms = affinity["requiredDuringSchedulingIgnoredDuringExecution"]["nodeSelectorTerms"]
    guard terms.items.count == 1 else { return nil }
    for expression in terms.items[0]["matchExpressions"].items
    where expression["key"]?.text == "kubernetes.io/hostname" {
      let names = expression["values"].items
      if expression["operator"]?.text == "In", names.count == 1 { return names.first }
    }
    return nil
  }

  private static func concerns(_ workload: Workload, in _: Cluster) -> Bool {
    workload.kind != "Pod" && !workload.isDaemon
  }
}
