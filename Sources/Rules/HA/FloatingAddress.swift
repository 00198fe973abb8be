import Inventory
import Text

extension HA {
  static let floatingAddress = Rule(
    "ha/floating-address",
    title: "keepalived moves the virtual address to a healthy host",
    problem: "Virtual address does not fail over",
    severity: .high,
    why: """
      Hosts with different router IDs do not see each other, so both claim the address. If a host \
      still has the highest priority after a failed check, it keeps the address even though its \
      load balancer is down.
      """,
    fix: """
      Use the same virtual_router_id on all hosts. Remove the check's weight, so that a host gives \
      up the address when the check fails.
      """,
    examples: """
      -- hosts/lb-1/etc/keepalived/keepalived.conf --
      vrrp_instance API {
        virtual_router_id 51
        priority 100
        virtual_ipaddress { 10.0.0.10/24 }
      }
      # passes
      -- hosts/lb-2/etc/keepalived/keepalived.conf --
      vrrp_script up {
        script "pgrep haproxy"
        weight -20
      }
      vrrp_instance API {
        virtual_router_id 51
        priority 110
        virtual_ipaddress { 10.0.0.10/24 }
        track_script { up }
      }
      # fails
      -- hosts/lb-2/etc/keepalived/keepalived.conf --
      vrrp_script up {
        script "pgrep haproxy"
      ↓  weight -2
      }
      vrrp_instance API {
        virtual_router_id 51
        priority 110
        virtual_ipaddress { 10.0.0.10/24 }
        track_script { up }
      }
      """,
    further: """
      # fails
      -- hosts/lb-2/etc/keepalived/keepalived.conf --
      vrrp_instance API {
      ↓  virtual_router_id 52
        priority 90
        virtual_ipaddress { 10.0.0.10/24 }
      }
      # not assessed
      # not assessed: the weight is too small, but the script may stop keepalived
      -- hosts/lb-2/etc/keepalived/keepalived.conf --
      vrrp_script up {
        script "/etc/keepalived/check.sh"
        weight -2
      }
      vrrp_instance API {
        virtual_router_id 51
        priority 110
        virtual_ipaddress { 10.0.0.10/24 }
        track_script { up }
      }
      """,
    judging: \.floatingAddresses
  ) { address, _ in
    guard let first = address.routers.max(by: { $0.priority ?? 0 < $1.priority ?? 0 }) else {
      return .notApplicable
    }
    let others = address.routers.filter { $0.host != first.host }
    if others.isEmpty { return .notAssessed(missing: .other("keepalived.conf of the other hosts")) }
    var faults = Faults()
    for other in others {
      guard let own = other.id, let usual = first.id, own.value != usual.value else { continue }
      faults.add(
        Verdict.fails(
          "has virtual_router_id \(own.value) on \(other.host), but \(usual.value) on \(first.host)",
          at: own.location, related: [Related("the ID on \(first.host)", at: usual.location)],
          fix: "Use the same virtual_router_id on all hosts."), as: "virtual_router_id",
        cause: first.host)
    }
    let file = first.location.file
    if file.holdsUncommented("vrrp_script"),
      !["track_", "include", "virtual_server"].contains(where: file.holdsUncommented)
    {
      faults.add(
        Verdict.fails(
          "stays on \(first.host) when its check fails, because no track_script lists the vrrp_script",
          at: first.location,
          fix:
            "Check that the script succeeds on all hosts. Then list it in a track_script block of the vrrp_instance."
        ), as: "track_script")
    }
    faults.add(failoverByWeight(from: first, to: others), as: "weight")
    return faults.verdict ?? .passes
  }

  /// Whether failed checks lower the highest priority enough for another host to take the address.
  private static func failoverByWeight(from first: VirtualRouter, to others: [VirtualRouter])
    -> Verdict
  {
    let onlyWeighs = first.checks.allSatisfy {
      $0.weight != 0 && !$0.command.contains("keepalived")
    }
    guard let check = first.checks.first, onlyWeighs, let priority = first.priority else {
      return .passes
    }
    let left = first.checks.reduce(Int(priority)) { $0 + min(0, Int($1.weight)) }
    let movesOn = others.contains { other in
      other.preempts
        && other.checks.reduce(Int(other.priority ?? .max)) { $0 + max(0, Int($1.weight)) } >= left
    }
    if movesOn { return .passes }
    // A script may also stop keepalived.
    let isKnown = first.checks.allSatisfy { check in
      ["pgrep", "pidof", "killall", "curl", "nc", "systemctl"].contains(
        check.command.first?.lastPiece("/"))
    }
    if !isKnown { return .notAssessed(missing: .other("the keepalived check script")) }
    let reason =
      others.contains(where: \.preempts)
      ? "its priority of \(left) is still the highest" : "the others have nopreempt"
    return .fails(
      "stays on \(first.host) when the check fails: \(reason)", at: check.location,
      fix: "Remove the weight, so that a host gives up the address when the check fails.")
  }
}

/// An address with the instances of keepalived that can hold it.
private struct FloatingAddress: Subject {
  let title: String
  let location: Location
  let routers: [VirtualRouter]
}

extension Cluster {
  fileprivate var floatingAddresses: [FloatingAddress] {
    let groups = Dictionary(grouping: traffic.virtualRouters) { String($0.addresses.min() ?? "") }
    return groups.keys.sorted().compactMap { address in
      guard IPAddress(address) != nil, let routers = groups[address] else { return nil }
      return FloatingAddress(
        title: "virtual address \(address)", location: routers[0].location, routers: routers)
    }
  }
}
