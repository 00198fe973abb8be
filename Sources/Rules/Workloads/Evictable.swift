import Inventory
import Kubernetes
import YAML

extension Workloads {
  static let evictable = Rule(
    "workloads/evictable",
    title: "The cluster autoscaler can move long-running pods",
    problem: "Pod blocks the cluster autoscaler",
    severity: .low,
    why: """
      Cluster Autoscaler and Karpenter cannot remove a node whose pods are annotated to block \
      eviction. You keep paying for nearly empty nodes, and outdated nodes are not replaced.
      """,
    fix: """
      Protect the workload with a PodDisruptionBudget, then remove the annotation. Keep it only \
      for jobs that cannot be repeated, and for a database with a single pod, which no budget can \
      protect without blocking drains.
      """,
    aliases: ["add-safe-to-evict", "add-karpenter-donot-evict"],
    needs: [.manifests],
    examples: """
      # passes
      -- Deployment --
      # fails
      -- Deployment --
      spec.template.metadata.annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict: ↓"false"
      """,
    further: """
      # fails
      -- Deployment --
      spec.template.metadata.annotations:
        karpenter.sh/do-not-disrupt: ↓"true"
      # passes
      -- Deployment --
      spec.template.metadata.annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict: "true"
      # not applicable
      -- CronJob --
      # not applicable: Cluster Autoscaler must not evict itself
      -- Deployment --
      spec.template.metadata.annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict: "false"
      spec.template.spec.containers:
      - {name: a, image: "registry.k8s.io/autoscaling/cluster-autoscaler:v1.34.0"}
      """,
    judging: \.longRunningWorkloads, where: concerns
  ) { workload, _ in
    let annotations = workload.template.node["metadata"]["annotations"]
    for (key, value) in forbidding {
      if let node = annotations[key], node.text == value {
        return .fails("blocks the eviction of its pods (\(key): \(value))", at: node.location)
      }
    }
    return .passes
  }

  private static func concerns(_ workload: Workload, in _: Cluster) -> Bool {
    // The annotation keeps Cluster Autoscaler from removing its own node.
    !workload.isDaemon && workload.kind != "Pod" && !workload.runs(["cluster-autoscaler"])
  }

  private static let forbidding = [
    ("cluster-autoscaler.kubernetes.io/safe-to-evict", "false"),
    ("karpenter.sh/do-not-disrupt", "true"), ("karpenter.sh/do-not-evict", "true"),
  ]
}
