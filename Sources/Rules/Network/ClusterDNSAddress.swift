import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let clusterDNSAddress = Rule(
    "network/cluster-dns-address",
    title: "Kubelets have the address of the cluster DNS Service",
    problem: "Wrong cluster DNS address",
    severity: .high, urgency: .broken,
    why: """
      The kubelet writes clusterDNS into the resolv.conf of every pod, so a wrong address breaks \
      name resolution on the whole node. The node still reports Ready.
      """,
    fix: Fix(
      """
      On every node, set clusterDNS to the clusterIP of the kube-dns Service, or to the address of \
      the DNS cache on the node. Pods get the new address only when they are recreated.
      """,
      .set("cluster-dns")),
    aliases: ["kubelet_cluster_dns"],
    needs: [.kubelet],
    examples: """
      -- KubeletConfiguration --
      clusterDNS: ↓[10.32.0.10]
      # passes
      -- KubeletConfiguration --
      clusterDNS: [10.96.0.10]
      -- Service kube-system/kube-dns --
      spec.clusterIP: 10.96.0.10
      spec.ports: [{port: 53, protocol: UDP}]
      # fails
      -- Service kube-system/kube-dns --
      spec.clusterIP: 10.96.0.10
      spec.ports: [{port: 53, protocol: UDP}]
      """,
    further: """
      # passes
      -- KubeletConfiguration --
      clusterDNS: [10.96.0.10]
      cp-1$ kube-apiserver --service-cluster-ip-range=10.96.0.0/12
      # passes: the DNS cache on the node has a link-local address
      -- KubeletConfiguration --
      clusterDNS: [169.254.20.10]
      -- Service kube-system/kube-dns --
      spec.clusterIP: 10.96.0.10
      spec.ports: [{port: 53, protocol: UDP}]
      # fails
      cp-1$ kube-apiserver --service-cluster-ip-range=10.96.0.0/12
      # not assessed
      # not applicable
      -- no KubeletConfiguration --
      w-1$ kubelet --v=2
      # fails
      -- no KubeletConfiguration --
      -- hosts/w-1/etc/systemd/system/kubelet.service --
      [Service]
      ExecStart=↓/usr/bin/kubelet --kubeconfig=/var/lib/kubelet/kubeconfig
      -- Service kube-system/kube-dns --
      spec.clusterIP: 10.96.0.10
      spec.ports: [{port: 53, protocol: UDP}]
      # not applicable: the drop-ins are not in the input
      -- KubeletConfiguration --
      -- hosts/w-1/etc/systemd/system/kubelet.service --
      [Service]
      ExecStart=/usr/bin/kubelet --kubeconfig=/etc/a.conf --config=/var/lib/kubelet/config.yaml --config-dir=/etc/b
      -- Service kube-system/kube-dns --
      spec.clusterIP: 10.96.0.10
      spec.ports: [{port: 53, protocol: UDP}]
      """,
    judging: \.kubelets
  ) { kubelet, cluster in
    let option = kubelet["cluster-dns"]
    let services = cluster.traffic.dnsServices.filter { service in
      service.object.spec["clusterIP"]?.text.flatMap { IPAddress($0) } != nil
    }
    let known = services.flatMap { service in
      [service.object.spec["clusterIP"]].compactMap { $0?.text }
        + service.object.spec["clusterIPs"].items.compactMap(\.text)
    }
    guard option.isSet else {
      // Installers add the address to what their own configuration shows.
      guard let address = known.first, kubelet.isComplete, kubelet.isFromFolderOfHost,
        !kubelet.lacksConfigFile, kubelet.has("kubeconfig"), !kubelet.has("config-dir")
      else { return .notApplicable }
      // kubelet, `GetPodDNS`, with the event MissingClusterDNS.
      return .fails(
        "has no clusterDNS, so its pods cannot resolve Services; the DNS Service uses \(address)",
        at: cluster.place(of: option, on: kubelet))
    }
    let ranges = cluster.traffic.addressRanges.filter { $0.role == .services }
    // The addresses of NodeLocal DNSCache in the Kubernetes documentation and in Kubespray.
    if let first = option.list.first, ["169.254.20.10", "169.254.25.10"].contains(first),
      cluster.isWhole,
      !services.isEmpty,
      !cluster.workloads.contains(where: { $0.name.holds("local") && $0.name.holds("dns") }),
      !cluster.hasLocalDNSCache
    {
      return .fails(
        "has clusterDNS \(first), but NodeLocal DNSCache is not installed", at: option.location)
    }
    for text in option.list {
      guard let address = IPAddress(text), !isLocal(address, in: cluster) else { continue }
      if known.contains(text) { continue }
      if let service = services.first {
        let right = known.first ?? "another address"
        return .fails(
          "has clusterDNS \(text), but the DNS Service uses \(right)",
          at: option.location, related: [Related("the DNS Service", at: service.location)])
      }
      let own = ranges.filter { $0.network.isIPv4 == address.isIPv4 }
      if own.isEmpty {
        return .notAssessed(missing: .objects("Service"))
      }
      if !own.contains(where: { $0.network.contains(address) }) {
        if cluster.units.contains(where: { $0.location.path.hasSuffix("coredns.service") }) {
          return .notAssessed(missing: .other("the address of the CoreDNS that systemd runs"))
        }
        let range = own.first?.network.description ?? ""
        return .fails(
          "has clusterDNS \(text), which is outside the Service range \(range)",
          at: option.location, related: own.prefix(1).map { Related($0.title, at: $0.location) })
      }
    }
    return .passes
  }

  /// Whether the address belongs to a DNS cache on the node.
  private static func isLocal(_ address: IPAddress, in cluster: Cluster) -> Bool {
    if CIDR("169.254.0.0/16")?.contains(address) == true { return true }
    if CIDR("fe80::/10")?.contains(address) == true { return true }
    return cluster.workloads.contains { workload in
      workload.kind == "DaemonSet"
        && workload.template.containers.contains { container in
          container.image?.baseName.contains("node-cache") == true
            && container.arguments.contains { ($0.text ?? "").contains("\(address)") }
        }
    }
  }
}
