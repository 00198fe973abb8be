import Inventory

extension Nodes {
  static let ipForwarding = Rule(
    "nodes/ip-forwarding",
    title: "Nodes forward IP packets",
    problem: "IP forwarding is turned off",
    severity: .high, urgency: .broken,
    why: """
      A node routes the traffic of its pods. Network plugins turn forwarding on when they start, \
      but this file turns it off again whenever the kernel settings are reloaded, such as during a \
      package upgrade.
      """,
    fix: """
      Set the value to 1 in this file and run sysctl --system. Exempt the nodes from the hardening \
      rule that disabled forwarding.
      """,
    needs: [.kubelet],
    examples: """
      w-1$ kubelet --cgroup-driver=systemd
      -- hosts/w-1/etc/sysctl.d/50-k8s.conf --
      net.ipv4.ip_forward = 1
      # passes
      # fails
      -- hosts/w-1/etc/sysctl.d/60-hardening.conf --
      ↓net.ipv4.ip_forward = 0
      """,
    further: """
      # passes: the later file counts
      -- hosts/w-1/etc/sysctl.d/10-hardening.conf --
      net.ipv4.ip_forward = 0
      """,
    judging: \.kubelets
  ) { kubelet, cluster in
    guard
      let line = cluster.kernelSetting(
        ["net.ipv4.ip_forward", "net/ipv4/ip_forward", "net.ipv4.conf.all.forwarding"],
        on: kubelet.host)
    else { return .notApplicable }
    guard line.words[1] == "0" else { return .passes }
    // k3s, `pkg/agent/syssetup`. Reloading the parameters turns it off again.
    return .fails("runs on a host with \(line.words[0]) = 0", at: line.location).mitigated(
      by: cluster.installer == .k3s ? "k3s turns it on at each start" : nil)
  }
}
