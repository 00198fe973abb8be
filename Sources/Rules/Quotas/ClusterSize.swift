import Inventory
import Kubernetes
import Text
import YAML

extension Quotas {
  static let clusterSize = Rule(
    "quotas/cluster-size",
    title: "The cluster stays within the tested limits of Kubernetes",
    problem: "Cluster exceeds the tested limits",
    severity: .medium, urgency: .fragile,
    why: """
      Kubernetes is tested with up to 5,000 nodes, 150,000 pods, 300,000 containers and 110 pods \
      per node. Above these limits, the control plane and the nodes can slow down in unexpected \
      ways.
      """,
    fix: "Split the cluster, or add nodes until each runs at most 110 pods.",
    aliases: ["restrict-pod-count-per-node", "scalability limits", "5000 nodes"],
    needs: [.manifests],
    examples: """
      # passes
      -- Deployment --
      -- Node --
      # fails, complete
      -- ↓Deployment --
      spec.replicas: 160000
      """,
    further: """
      # not assessed: there may be more nodes
      -- Deployment --
      spec.replicas: 250
      -- Node --
      status: {allocatable: {cpu: "4", memory: 16Gi}}
      # not applicable: manifests alone do not show the size of a cluster
      -- Deployment --
      # not assessed, complete: every cluster has nodes
      -- Deployment --
      # fails, complete
      -- ↓Deployment --
      spec.replicas: 250
      -- Node --
      status: {allocatable: {cpu: "4", memory: 16Gi}}
      -- Node w-2 --
      status: {allocatable: {cpu: "4", memory: 16Gi}}
      """,
    judging: subjects
  ) { _, cluster in
    var pods = 0
    var containers = 0
    var seen: Set<String> = []
    let placement = cluster.placement.current
    for group in cluster.placement.podGroups where seen.insert(group.title).inserted {
      let known = group.workload.isReplica ? group.workload.others + 1 : 0
      let count =
        group.workload.isDaemon ? placement.nodes(for: group).count : group.least ?? known
      let (product, overflow) = count.multipliedReportingOverflow(
        by: group.workload.template.running.count)
      pods = pods.addingReportingOverflow(count).partialValue
      containers = containers.addingReportingOverflow(overflow ? 0 : product).partialValue
    }
    let counts = [
      (cluster.nodes.count, 5000, "nodes"), (pods, 150_000, "pods"),
      (containers, 300_000, "containers"),
    ]
    for (count, most, name) in counts where count > most {
      return .fails("has \(count) \(name), but Kubernetes is tested with at most \(most)")
    }
    let nodes = cluster.placement.schedulableNodes.count
    if cluster.nodes.isEmpty {
      return cluster.isWhole ? .notAssessed(missing: .nodes) : .notApplicable
    }
    if nodes == 0 || pods / nodes <= 110 { return .passes }
    if let unknown = cluster.unknownNodes { return unknown }
    let hosts = counted(nodes, "node")
    return .fails("has \(pods) pods for \(hosts), more than 110 per node")
  }

  private static func subjects(_ cluster: Cluster) -> [WholeCluster] {
    cluster.workloads.isEmpty ? [] : cluster.asWhole()
  }
}
