import Inventory
import Kubernetes
import YAML

extension Backup {
  static let apiObjects = Rule(
    "backup/api-objects",
    title: "Cluster objects are backed up on a schedule",
    problem: "No scheduled backup of cluster objects",
    severity: .medium,
    why: """
      An etcd snapshot can only restore the whole cluster. To restore a single namespace, or to \
      move to a new cluster, you need a backup of the objects.
      """,
    fix: "Install Velero or a similar tool, and create a Schedule that includes all namespaces.",
    aliases: ["general_backup_solution_installed", "velero"],
    examples: """
      # passes
      -- Schedule --
      spec.schedule: 0 1 * * *
      # fails, complete
      apiVersion: v1
      kind: Node
      metadata: {name: ↓cp-1, labels: {node-role.kubernetes.io/control-plane: ""}}
      """,
    further: """
      # passes
      {apiVersion: k8up.io/v1, kind: Schedule, metadata: {name: nightly}, spec: {backup: {schedule: "@daily"}}}
      # not assessed
      -- Node cp-1 --
      # not assessed: this policy of Kasten only writes reports
      -- Node cp-1 --
      -- policy.yaml --
      {apiVersion: config.kio.kasten.io/v1alpha1, kind: Policy, metadata: {name: a}, spec: {actions: [{action: report}]}}
      # fails, complete: the only schedule is for another namespace
      -- Deployment --
      -- Schedule velero/↓nightly --
      spec: {schedule: 0 1 * * *, template: {includedNamespaces: [bank]}}
      """,
    judging: \.savedObjects
  ) { _, cluster in
    let plans = cluster.backups.plans.filter { !$0.isForVolumes }
    let own = Set(plans.compactMap(\.object.namespace))
    let left = Set(cluster.workloads.compactMap(\.namespace)).subtracting(own).filter { name in
      !["kube-", "openshift", "flux-system", "argocd"].contains(where: name.hasPrefix)
        && !plans.contains { BackupCoverage.isMeant(name, by: $0) }
    }.sorted()
    if !plans.isEmpty, left.isEmpty { return .passes }
    guard cluster.isWhole else { return .notAssessed(missing: .wholeCluster) }
    if plans.isEmpty, let unknown = cluster.unrenderedChart(where: { $0 == "velero" }) {
      return unknown
    }
    guard let plan = plans.first, let first = left.first else {
      return .fails("are not backed up on a schedule")
    }
    let more = left.count > 1 ? " and \(left.count - 1) more" : ""
    return .fails(
      "are backed up only in some namespaces, and not in \(first)\(more)", at: plan.object.location,
      fix: """
        Add the other namespaces to a schedule. If you restore them from Git, waive the finding.
        """)
  }
}

extension Cluster {
  fileprivate var savedObjects: [WholeCluster] {
    asWhole("cluster objects", at: nodes.first?.location ?? objects.first?.node.location)
  }
}
