import Flags
import Inventory
import Text

extension Nodes {
  static let unitsRestart = Rule(
    "nodes/units-restart",
    title: "systemd restarts components that stop",
    problem: "systemd unit does not restart",
    severity: .high, urgency: .fragile,
    why: """
      Without Restart=, a kubelet, etcd or container runtime that crashes stays down until someone \
      starts it by hand. Until then, its node is not available.
      """,
    fix: """
      Set Restart=always and RestartSec=10 in the [Service] section of the unit, and run systemctl \
      daemon-reload.
      """,
    examples: """
      # passes
      -- hosts/w-1/etc/systemd/system/kubelet.service --
      [Service]
      ExecStart=/usr/bin/kubelet
      Restart=always
      # fails
      -- hosts/w-1/etc/systemd/system/kubelet.service --
      ↓[Service]
      ExecStart=/usr/bin/kubelet
      RestartSec=5
      """,
    further: """
      # passes
      -- hosts/w-1/etc/systemd/system/kubelet.service --
      [Service]
      ExecStart=/usr/bin/kubelet
      Restart=on-failure
      # passes: a drop-in file sets Restart
      -- hosts/w-1/etc/systemd/system/kubelet.service --
      [Service]
      ExecStart=/usr/bin/kubelet
      -- hosts/w-1/etc/systemd/system/kubelet.service.d/10-restart.conf --
      [Service]
      Restart=always
      # not applicable: it changes a unit that is not in the input
      -- hosts/w-1/containerd.service --
      [Service]
      ExecStart=
      ExecStart=/usr/local/bin/containerd
      # fails: an exit code is not abnormal
      -- hosts/w-1/etc/systemd/system/kubelet.service --
      [Service]
      ExecStart=/usr/bin/kubelet
      Restart=↓on-abnormal
      # fails
      -- hosts/w-1/etc/systemd/system/kubelet.service --
      [Service]
      ExecStart=/usr/bin/kubelet
      Restart=↓no
      # passes: the drop-in file overrides the unit
      -- hosts/w-1/etc/systemd/system/kubelet.service --
      [Service]
      ExecStart=/usr/bin/kubelet
      Restart=no
      -- hosts/w-1/etc/systemd/system/kubelet.service.d/10-restart.conf --
      [Service]
      Restart=always
      """,
    judging: \.serviceUnits
  ) { service, cluster in
    let entries = ([service.unit] + cluster.dropIns(of: service)).flatMap(\.entries).filter {
      $0.section == "Service" && $0.key == "Restart"
    }
    // A placeholder of a template.
    if entries.last?.value.utf8.first.map({ "${<%@_".utf8.contains($0) }) == true {
      return .notApplicable
    }
    let valid = "no always on-failure on-success on-abnormal on-abort on-watchdog".pieces(" ")
    guard let entry = entries.last(where: { valid.contains(Substring($0.value)) }) else {
      if let ignored = entries.last {
        return .fails(
          "is not restarted when it stops: systemd ignores the invalid Restart=\(ignored.value)",
          at: ignored.location,
          fix: "Write Restart=always without quotes or a comment, and run systemctl daemon-reload.")
      }
      return .fails("is not restarted when it stops: Restart= is not set")
    }
    // systemd.service(5), "Exit causes and the effect of the Restart= settings".
    if ["on-success", "on-abnormal", "on-abort", "on-watchdog"].contains(entry.value) {
      return .fails(
        "is not restarted when it exits with an error: Restart=\(entry.value)", at: entry.location)
    }
    return entry.value == "no"
      ? .fails("is not restarted when it stops: Restart=\(entry.value)", at: entry.location)
      : .passes
  }
}
