import Inventory
import Kubernetes
import Text

extension HA {
  static let localDnsCache = Rule(
    "ha/local-dns-cache",
    title: "Large clusters run NodeLocal DNSCache or autoscale their DNS",
    problem: "No DNS cache on the nodes",
    severity: .low,
    why: """
      In clusters with more than 100 nodes, a fixed number of DNS replicas slows down every new \
      connection. Pods send several DNS queries for each name.
      """,
    fix: "Deploy NodeLocal DNSCache, or the cluster-proportional-autoscaler for CoreDNS.",
    aliases: ["node local DNS cache", "NodeLocal DNSCache", "autoscale CoreDNS"],
    needs: [.nodes, .wholeCluster],
    examples: """
      # passes, complete
      -- Node w-{1..101} --
      -- DaemonSet kube-system/node-local-dns --
      spec.template.spec.containers:
      - name: node-cache
        image: registry.k8s.io/dns/k8s-dns-node-cache:1.26.4
      # fails, complete
      -- Node ↓w-1 --
      -- Node w-{2..101} --
      """,
    further: """
      # passes, complete: a DNS server on each node
      -- Node w-{1..101} --
      -- DaemonSet kube-system/coredns --
      spec.template.spec.containers:
      - name: coredns
        image: coredns/coredns:1.12.0
      # passes, complete: the DNS autoscaler of RKE2
      -- Node w-{1..101} --
      -- Deployment kube-system/dns-autoscaler --
      spec.template.spec.containers:
      - name: autoscaler
        image: rancher/hardened-cluster-autoscaler:v1.10.3
      # not applicable, complete: a small cluster
      -- Node w-{1..3} --
      """,
    judging: \.nodesTogether
  ) { _, cluster in
    guard cluster.nodes.count > 100 else { return .notApplicable }
    let isPrepared = cluster.workloads.contains { workload in
      if workload.runsClusterDNS, workload.isDaemon || cluster.autoscaler(of: workload) != nil {
        return true
      }
      if workload.isProportionalAutoscaler { return true }
      return workload.template.containers.contains { container in
        let name = container.image?.baseName ?? ""
        return name.contains("node-cache") || name.contains("nodelocaldns")
      }
    }
    if isPrepared { return .passes }
    let signs: [StaticString] = ["node-local-dns", "nodelocaldns", "proportional-autoscaler"]
    return cluster.unrenderedChart { signs.contains(where: $0.holds) }
      ?? .fails("have neither a DNS cache nor a DNS autoscaler (\(cluster.nodes.count) nodes)")
  }
}
