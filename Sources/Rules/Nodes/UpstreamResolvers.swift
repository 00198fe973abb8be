import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension Nodes {
  static let upstreamResolvers = Rule(
    "nodes/upstream-resolvers",
    title: "Cluster DNS uses the node's real name servers",
    problem: "Cluster DNS sends queries to itself",
    severity: .high, urgency: .broken,
    why: """
      CoreDNS forwards queries to the name servers in the kubelet's resolvConf. In a pod, a \
      loopback address such as 127.0.0.53 is the pod itself. CoreDNS detects the loop and exits, \
      so after its next restart the cluster has no DNS.
      """,
    fix: Fix(
      """
      Set resolvConf in the KubeletConfiguration to a file that lists the real name servers. \
      Restart the kubelet, then the CoreDNS pods.
      """,
      .set("resolv-conf")),
    needs: [.kubelet],
    examples: """
      # fails: the file is that of a local DNS cache
      -- KubeletConfiguration --
      rotateCertificates: true
      -- hosts/w-1/etc/resolv.conf --
      ↓nameserver 127.0.0.53
      options edns0
      # passes
      -- KubeletConfiguration --
      rotateCertificates: true
      -- hosts/w-1/etc/resolv.conf --
      nameserver 10.0.0.2
      """,
    further: """
      # fails
      -- KubeletConfiguration --
      resolvConf: ↓/run/systemd/resolve/stub-resolv.conf
      # passes
      -- KubeletConfiguration --
      resolvConf: /run/systemd/resolve/resolv.conf
      -- hosts/w-1/etc/resolv.conf --
      nameserver 127.0.0.53
      # not applicable: CoreDNS has name servers of its own
      -- KubeletConfiguration --
      rotateCertificates: true
      -- hosts/w-1/etc/resolv.conf --
      nameserver 127.0.0.53
      -- ConfigMap kube-system/coredns --
      data.Corefile: |
        .:53 {
            kubernetes cluster.local
            forward . 10.0.0.2
        }
      # not applicable: the name servers are not in the input
      -- KubeletConfiguration --
      # not applicable: k3s picks another file
      -- hosts/w-1/etc/rancher/k3s/config.yaml --
      write-kubeconfig-mode: "0600"
      -- hosts/w-1/etc/resolv.conf --
      nameserver 127.0.0.53
      """,
    judging: \.resolvingKubelets
  ) { kubelet, cluster in
    let option = kubelet["resolv-conf"]
    // k3s, locateOrGenerateResolvConf: it picks a file without loopback addresses.
    if !option.isSet, [.k3s, .rke2].contains(cluster.installer) { return .notApplicable }
    guard let path = option.value, !path.isEmpty else { return .notApplicable }
    if path.hasSuffix("/stub-resolv.conf") {
      return .fails(
        "passes \(path) to cluster DNS, but that file lists the loopback address 127.0.0.53",
        at: option.location, fix: ofSystemd)
    }
    if path == "/run/systemd/resolve/resolv.conf" { return .passes }
    guard let file = cluster.systemFile(at: path, on: kubelet.host) else { return .notApplicable }
    if !option.isSet, kubelet.lacksConfigFile {
      return .notAssessed(missing: .configuration(of: .kubelet))
    }
    for line in file.lines where line.words.first == "nameserver" {
      guard line.words.count > 1, let address = IPAddress(line.words[1]), address.isLoopback else {
        continue
      }
      return .fails(
        "passes \(path) to cluster DNS, but that file lists the loopback address \(address)",
        at: line.location,
        related: option.isSet ? [Related("resolvConf", at: option.location)] : [],
        fix: address.description == "127.0.0.53" ? ofSystemd : nil)
    }
    return .passes
  }

  /// Only hosts with systemd-resolved have the file.
  private static let ofSystemd = Fix(
    """
    Set resolvConf: /run/systemd/resolve/resolv.conf in the KubeletConfiguration. Restart the \
    kubelet, then the CoreDNS pods.
    """,
    .set("resolv-conf", to: "/run/systemd/resolve/resolv.conf"))
}

extension IPAddress {
  fileprivate var isLoopback: Bool {
    isIPv4 ? bytes.first == 127 : bytes.dropLast().allSatisfy { $0 == 0 } && bytes.last == 1
  }
}

extension Cluster {
  /// The kubelets; none where CoreDNS has name servers of its own and does not use those of nodes.
  fileprivate var resolvingKubelets: [Component] {
    let texts = corefiles.compactMap { $0.node["data"]["Corefile"]?.text }
    let isElsewhere =
      !texts.isEmpty && texts.allSatisfy { $0.holds("forward") && !$0.holds("resolv.conf") }
    return isElsewhere ? [] : kubelets
  }
}
