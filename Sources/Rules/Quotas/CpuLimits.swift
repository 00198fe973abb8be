import Inventory
import Kubernetes

extension Quotas {
  static let cpuLimits = Rule(
    "quotas/cpu-limits",
    title: "Containers have a CPU limit",
    problem: "No CPU limit",
    severity: .info,
    why: """
      Without a CPU limit, a container's performance depends on how much idle CPU its node has. A \
      limit makes performance predictable, but it also throttles the container on an idle node. \
      Opinions differ, and CPU requests matter more.
      """,
    fix: "Set resources.limits.cpu if predictable performance matters more than peak performance.",
    aliases: ["cpuLimitsMissing", "C-0270", "KSV-0011", "CKV_K8S_11", "LimitsCPU"],
    needs: [.manifests],
    examples: """
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        resources: {limits: {cpu: 1}}
      # fails
      -- Deployment ↓web --
      """,
    judging: habits
  ) { habit, _ in habit.verdict("do not all have CPU limits") }

  private static func habits(in cluster: Cluster) -> [Habit] {
    Habit.of(cluster.workloads, "the workloads") {
      !containersWithout("limits", "cpu", in: $0, cluster).isEmpty
    }
  }
}
