import Engine
import Text

/// How far a control plane has come on its way from one host to several zones.
///
/// The steps are those of "Make Kubernetes Production Grade Anywhere"
/// (kubernetes.io/blog/2018/08/03/make-kubernetes-production-grade-anywhere), and zones after them.
public struct HostLadder: Sendable, Hashable {
  /// From 1.
  public let step: Int
  public static let steps = Step.allCases.count
  /// `API servers on two hosts, with 2 + 1 etcd members`
  public let state: String
  /// What the next step takes; nil on the last one.
  public let next: String?
  /// Why the cluster can do no better with the hosts that it has; nil where it can.
  public let reason: String?

  enum Step: Int, CaseIterable {
    case oneMember = 1
    case severalMembers, severalServers, twoHosts, serversOnBoth, threeHosts, anyHost, anyZone
  }

  init(step: Int, state: String, next: String?, reason: String?) {
    self.step = step
    self.state = state
    self.next = next
    self.reason = reason
  }

  /// nil if not all of the control plane is known. `shared` are hosts with several machines, as
  /// hypervisors are, by the names inside.
  public init?(_ plane: ControlPlane, on shared: [(name: String, members: Set<String>)]) {
    guard plane.apiServers != nil, let members = plane.members else { return nil }
    var hosts: [String: (servers: Int, members: Int)] = [:]
    for machine in plane.machines {
      let host = shared.first {
        $0.members.contains(machine.name) || !$0.members.isDisjoint(with: machine.members)
      }
      let name = host?.name ?? machine.name
      hosts[name, default: (0, 0)].servers += machine.hasAPIServer ? 1 : 0
      hosts[name, default: (0, 0)].members += machine.members.count
    }
    let serving = hosts.values.count { $0.servers > 0 }
    let split = hosts.values.map(\.members).filter { $0 > 0 }.sorted(by: >)
    let step = Self.step(plane, hosts: hosts.count, serving: serving)
    self.init(
      step: step.rawValue, state: step.state(hosts: hosts.count, serving: serving, split),
      next: step.next, reason: hosts.count == 2 ? Self.reason(split, of: members) : nil)
  }

  private static func step(_ plane: ControlPlane, hosts: Int, serving: Int) -> Step {
    let (servers, members) = (plane.apiServers ?? 0, plane.members ?? 0)
    let losses = Dictionary(grouping: plane.losses, by: \.kind)
    if hosts > 2, losses["host"]?.allSatisfy(\.isSafe) == true {
      let zones = losses["zone"] ?? []
      let hasZones = zones.count > 2 && plane.machines.allSatisfy { $0.zone != nil }
      return hasZones && zones.allSatisfy(\.isSafe) ? .anyZone : .anyHost
    }
    if hosts > 2 { return .threeHosts }
    if hosts == 2 { return serving == 2 ? .serversOnBoth : .twoHosts }
    return members < 3 ? .oneMember : servers < 2 ? .severalMembers : .severalServers
  }

  /// Why two hosts are no safer than one, whatever the split.
  private static func reason(_ split: [Int], of members: Int) -> String {
    let quorum = members / 2 + 1
    if split.count == 1 {
      return
        "The API stops with the host that has etcd. Two hosts cannot do better: with members on"
        + " both, it stops with the one that has the majority."
    }
    let parts = split.map(String.init).joined(separator: " + ")
    return split[0] >= quorum
      ? "\(parts) members gain nothing over all \(members) on one host: the API stops with the host"
        + " that has \(split[0])."
      : "\(parts) members are worse than one host: the API stops when either fails."
  }
}

extension HostLadder.Step {
  fileprivate func state(hosts: Int, serving: Int, _ split: [Int]) -> String {
    let members = split.map(String.init).joined(separator: " + ")
    return switch self {
    case .oneMember: "one host without redundant control-plane components"
    case .severalMembers: "one host with \(members) etcd members"
    case .severalServers: "one host with several API servers and \(members) etcd members"
    case .twoHosts: "two hosts, but only one has an API server"
    case .serversOnBoth: "API servers on two hosts, with \(members) etcd members"
    case .threeHosts: "\(hosts) hosts, but the API does not survive the loss of each"
    case .anyHost: "\(hosts) hosts, and the API survives the loss of any"
    case .anyZone: "the API survives the loss of any host and any zone"
    }
  }

  fileprivate var next: String? {
    switch self {
    case .oneMember:
      "three etcd members on separate disks, or at once three hosts"
    case .severalMembers: "a second API server, scheduler and controller manager"
    case .severalServers, .twoHosts:
      "an API server, a scheduler and a controller manager on each of two hosts"
    case .serversOnBoth: "a third host, with one etcd member on each"
    case .threeHosts: "no host with half of the etcd members or with the only API server"
    case .anyHost: "one host in each of three zones"
    case .anyZone: nil
    }
  }
}
