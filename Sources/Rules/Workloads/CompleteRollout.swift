import Inventory
import Kubernetes
import YAML

extension Workloads {
  static let completeRollout = Rule(
    "workloads/complete-rollout",
    title: "Rolling updates reach all pods",
    problem: "Rolling update does not reach all pods",
    severity: .low,
    why: """
      With OnDelete, a partition or a paused rollout, some pods keep running the old version. They \
      miss security fixes, and replicas of one workload behave differently.
      """,
    fix: """
      Use RollingUpdate without a partition, and resume paused rollouts. Any pending update then \
      rolls out immediately. If the pods must be replaced in a certain order, waive the finding.
      """,
    needs: [.manifests, .controllers],
    examples: """
      # passes
      -- StatefulSet db --
      # fails
      -- StatefulSet db --
      spec.updateStrategy.type: ↓OnDelete
      """,
    further: """
      # fails
      -- StatefulSet db --
      spec.updateStrategy: {rollingUpdate: {partition: ↓2}}
      # fails
      -- Deployment --
      spec.paused: ↓true
      # not applicable
      -- CronJob --
      # not applicable: Vault is updated member by member, by hand
      -- StatefulSet --
      spec.updateStrategy: {type: OnDelete}
      spec.template.spec.containers: [{name: a, image: "hashicorp/vault:1.20.4"}]
      # not applicable: Grafana's rollout-operator replaces the pods, zone by zone
      -- StatefulSet --
      metadata.labels: {rollout-group: ingester}
      spec.updateStrategy: {type: OnDelete}
      """,
    judging: \.workloads, where: concerns
  ) { workload, _ in
    let strategy = workload.spec["updateStrategy"]
    if let type = strategy["type"], type.text == "OnDelete" {
      // developer.hashicorp.com/vault, "Run Vault on Kubernetes": standby members are updated first.
      let isVault = workload.mainContainer.map {
        ["vault", "vault-enterprise", "openbao"].contains($0.image?.baseName)
      }
      if workload.kind == "StatefulSet", isVault == true { return .notApplicable }
      // grafana/rollout-operator, `README.md`: it requires OnDelete in all StatefulSets of a group.
      if workload.object.metadata["labels"]["rollout-group"] != nil { return .notApplicable }
      return .fails("updates its pods only after they are deleted (OnDelete)", at: type.location)
    }
    if let partition = strategy["rollingUpdate"]["partition"], let first = partition.int, first > 0
    {
      return .fails(
        "has partition \(first), so pods with a lower ordinal are not updated",
        at: partition.location)
    }
    if let paused = workload.spec["paused"], paused.bool == true {
      return .fails("has a paused rollout", at: paused.location)
    }
    return .passes
  }

  private static func concerns(_ workload: Workload, in _: Cluster) -> Bool {
    ["Deployment", "StatefulSet", "DaemonSet"].contains(workload.kind)
  }
}
