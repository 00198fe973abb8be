import Flags
import Inventory
import Text

extension Nodes {
  static let unitsStartAtBoot = Rule(
    "nodes/units-start-at-boot",
    title: "Components start at boot",
    problem: "systemd unit does not start at boot",
    severity: .medium, urgency: .fragile,
    why: """
      A unit without an [Install] section cannot be enabled, so the component does not start after \
      the node reboots.
      """,
    fix: """
      Add an [Install] section with WantedBy=multi-user.target to the unit, and run systemctl \
      enable UNIT.
      """,
    aliases: ["Service-Kubelet"],
    examples: """
      # passes
      -- hosts/w-1/etc/systemd/system/kubelet.service --
      [Service]
      ExecStart=/usr/bin/kubelet
      [Install]
      WantedBy=multi-user.target
      # fails
      -- hosts/w-1/etc/systemd/system/kubelet.service --
      ↓[Service]
      ExecStart=/usr/bin/kubelet
      """,
    further: """
      # passes
      -- hosts/w-1/etc/systemd/system/kubelet.service --
      [Service]
      ExecStart=/usr/bin/kubelet
      [Install]
      RequiredBy=multi-user.target
      # passes: another unit starts it
      -- hosts/w-1/etc/systemd/system/kubelet.service --
      [Service]
      ExecStart=/usr/bin/kubelet
      -- hosts/w-1/etc/systemd/system/node.service --
      [Unit]
      Wants=kubelet.service
      [Service]
      ExecStart=/bin/true
      # fails: the other unit is on another host
      -- hosts/w-1/etc/systemd/system/kubelet.service --
      ↓[Service]
      ExecStart=/usr/bin/kubelet
      -- hosts/w-2/etc/systemd/system/node.service --
      [Unit]
      Wants=kubelet.service
      [Service]
      ExecStart=/bin/true
      """,
    judging: \.serviceUnits
  ) { service, cluster in
    let keys = ["WantedBy", "RequiredBy", "UpheldBy"]
    if keys.contains(where: { service.unit.property("Install", $0)?.isEmpty == false }) {
      return .passes
    }
    let isStartedByOther = cluster.possibleUnits(on: service.hostName).contains { other in
      ["Wants", "Requires", "Upholds", "BindsTo"].contains { key in
        other.property("Unit", key)?.pieces(" ").contains(Substring(service.name))
          ?? false
      }
    }
    return isStartedByOther ? .passes : .fails("has no [Install] section, so it cannot be enabled")
  }
}
