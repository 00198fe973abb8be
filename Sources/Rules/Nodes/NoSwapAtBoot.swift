import Flags
import Inventory
import Text

extension Nodes {
  static let noSwapAtBoot = Rule(
    "nodes/no-swap-at-boot",
    title: "Swap stays off after a reboot where the kubelet requires it",
    problem: "Swap comes back at the next reboot",
    severity: .critical, urgency: .broken,
    why: """
      swapoff lasts only until the next reboot. By default, the kubelet does not start on a host \
      with swap.
      """,
    fix: """
      Comment out the line in /etc/fstab, or set failSwapOn: false in the KubeletConfiguration.
      """,
    needs: [.kubelet],
    examples: """
      w-1$ kubelet --cgroup-driver=systemd
      # passes
      -- hosts/w-1/etc/fstab --
      #/swap.img none swap sw 0 0
      # fails
      -- hosts/w-1/etc/fstab --
      ↓/swap.img none swap sw 0 0
      """,
    further: """
      # passes
      w-1$ kubelet --fail-swap-on=false
      -- hosts/w-1/etc/fstab --
      /swap.img none swap sw 0 0
      # passes
      -- hosts/w-1/etc/fstab --
      /swap.img none swap sw 0 0
      -- hosts/w-1/etc/crontab --
      @reboot root swapoff -a
      # fails: only another host turns swap off
      -- hosts/w-1/etc/fstab --
      ↓/swap.img none swap sw 0 0
      -- hosts/w-2/etc/systemd/system/no-swap.service --
      [Service]
      ExecStart=/sbin/swapoff -a
      """,
    judging: \.kubelets
  ) { kubelet, cluster in
    // Kubespray masks swap.target and leaves the file as it is.
    guard let table = cluster.systemFile(at: "/etc/fstab", on: kubelet.host),
      kubelet.showsCommandLine,
      ![.kubespray, .k3s, .rke2].contains(cluster.installer)
    else { return .notApplicable }
    return judge("fail-swap-on", of: kubelet) { option in
      let swap = table.lines.first { line in
        line.words.dropFirst(2).contains("swap") && !line.words.contains { $0.holds("noauto") }
      }
      guard let swap, option.bool != false,
        !cluster.possibleUnits(on: kubelet.host).contains(where: {
          $0.location.file.holdsUncommented("swapoff")
        }),
        cluster.systemFiles[kubelet.host]?.contains(where: { $0.file.holdsUncommented("swapoff") })
          != true
      else { return .passes }
      return .fails(
        "will not start after a reboot, because /etc/fstab enables swap", at: swap.location)
    }
  }
}
