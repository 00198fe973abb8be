import Flags
import Inventory
import Text

extension Nodes {
  static let oneStartCommand = Rule(
    "nodes/one-start-command",
    title: "Components' systemd units have one start command",
    problem: "Unit's start command is broken",
    severity: .critical,
    why: """
      ExecStart in a drop-in adds a second command instead of replacing the first, and systemd \
      refuses to start such a service. The error stays hidden until the next restart or reboot.
      """,
    fix: """
      Put an empty ExecStart= line before the command in the drop-in. Run systemctl daemon-reload, \
      and check the unit with systemd-analyze verify.
      """,
    examples: """
      -- hosts/w-1/etc/systemd/system/kubelet.service --
      [Service]
      ExecStart=/usr/bin/kubelet
      # passes
      -- hosts/w-1/etc/systemd/system/kubelet.service.d/20-flags.conf --
      [Service]
      ExecStart=
      ExecStart=/usr/bin/kubelet --v=2
      # fails
      -- hosts/w-1/etc/systemd/system/kubelet.service.d/20-flags.conf --
      [Service]
      ExecStart=↓/usr/bin/kubelet --v=2
      # fails
      -- hosts/w-1/etc/systemd/system/kubelet.service --
      [Service]
      ExecStart=/usr/bin/kubelet --v=2
        --config=↓/var/lib/kubelet/config.yaml
      """,
    judging: \.serviceUnits
  ) { service, cluster in
    let path = service.unit.location.path
    // The rest of a command that is not continued looks like a setting. Its values may be secret.
    let file = ([service.unit] + cluster.dropIns(of: service)).last {
      $0.entry("Service", "ExecStart") != nil
    }
    if let rest = file?.entries.first(where: { $0.key.hasPrefix("--") }) {
      return .fails(
        "starts without \(rest.key.prefix { !$0.isWhitespace }) and the flags after it, because a backslash is missing",
        at: rest.location,
        fix: "End the line above with a backslash, and run systemctl daemon-reload.")
    }
    let units = cluster.possibleUnits(on: service.hostName)
    let dropIns = units.filter {
      $0.location.path.hasPrefix(path + ".d/") && $0.location.path.hasSuffix(".conf")
    }.sorted {
      $0.location.path < $1.location.path
    }
    // Drop-ins of other folders may come between these.
    guard let host = service.hostName, !dropIns.isEmpty,
      units.count(where: {
        $0.location.path.contains("hosts/\(host)/")
          && $0.location.path.contains("/\(service.name).d/")
      }) == dropIns.count
    else { return .notApplicable }
    let entries = ([service.unit] + dropIns).flatMap(\.entries).filter {
      $0.section == "Service" && $0.key == "ExecStart"
    }
    let commands = entries.reversed().prefix { !$0.value.isEmpty }
    guard commands.count > 1, let last = commands.first, last.location.path != path else {
      return .passes
    }
    return .fails("has a second ExecStart in a drop-in", at: last.location)
  }
}
