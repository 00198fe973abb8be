import Inventory
import Kubernetes
import Text
import YAML

extension HA {
  static let dnsMemory = Rule(
    "ha/dns-memory",
    title: "Cluster DNS has enough memory for bursts",
    problem: "Cluster DNS memory limit is low",
    severity: .medium,
    why: """
      CoreDNS keeps every query in memory until it is answered. A burst of queries, or slow \
      upstream servers, can push all replicas over a low limit at about the same time. After the \
      replicas restart, waiting clients retry and the cycle repeats.
      """,
    fix: """
      Set the memory limit of the DNS containers to at least 170Mi, the value in the Kubernetes \
      manifests. NodeLocal DNSCache reduces the number of queries.
      """,
    needs: [.manifests],
    examples: """
      -- Node w-{1..20} --
      # passes
      -- Deployment kube-system/coredns --
      spec.template.spec.containers:
      - name: coredns
        resources: {limits: {memory: 170Mi}}
      # fails
      -- Deployment kube-system/coredns --
      spec.template.spec.containers:
      - name: coredns
        resources: {limits: {memory: ↓100Mi}}
      """,
    further: """
      # passes: without a limit
      -- Deployment kube-system/coredns --
      # passes: a cache on the nodes answers most queries
      -- Deployment kube-system/coredns --
      spec.template.spec.containers:
      - name: coredns
        resources: {limits: {memory: 100Mi}}
      -- DaemonSet kube-system/node-local-dns --
      spec.template.spec.containers:
      - name: node-cache
        image: registry.k8s.io/dns/k8s-dns-node-cache:1.26.4
      # not applicable: a small cluster
      -- no Node w-{1..20} --
      -- Node --
      -- Deployment kube-system/coredns --
      spec.template.spec.containers:
      - name: coredns
        resources: {limits: {memory: 100Mi}}
      """,
    judging: \.workloads, where: concerns
  ) { workload, cluster in
    if cluster.nodes.count < 20 { return .notApplicable }
    let hasCache = cluster.workloads.contains { $0.runs(["k8s-dns-node-cache"]) }
    if hasCache { return .passes }
    // kubernetes `cluster/addons/dns/coredns/coredns.yaml.base`.
    let usual = Quantity(thousandths: 170 << 20) * 1000
    for container in workload.template.running {
      guard ["coredns", "kubedns", "dnsmasq"].contains(container.name),
        let limit = container.limit("memory"), limit < usual
      else { continue }
      if cluster.hasLocalDNSCache { return .notAssessed(missing: .wholeCluster) }
      return .fails(
        "has a memory limit of only \(limit) to serve DNS for \(cluster.nodes.count) nodes",
        at: container.resources["limits"]["memory"]?.location)
    }
    return .passing(on: workload.template.running.map { $0.resources["limits"]["memory"] })
  }

  private static func concerns(_ workload: Workload, in _: Cluster) -> Bool {
    workload.servesClusterDNS
  }
}
