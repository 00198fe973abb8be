import Flags
import Inventory
import Kubernetes
import Survival
import Text
import YAML

/// Where the control plane runs, and what is left of it when some of its hosts fail.
public struct ControlPlane: Sendable {
  /// A host with a part of the control plane.
  public struct Machine: Sendable {
    public let name: String
    public let zone: String?
    public let hasAPIServer: Bool
    /// The names of the etcd members on it that vote.
    public let members: [String]
    /// What of it is down before anything else fails.
    fileprivate(set) var isDown = (apiServer: false, etcd: false)
    /// The same, unless the API could not have answered without it.
    public fileprivate(set) var countsAsDown = (apiServer: false, etcd: false)

    public init(name: String, zone: String?, hasAPIServer: Bool, members: [String]) {
      self.name = name
      self.zone = zone
      self.hasAPIServer = hasAPIServer
      self.members = members
    }
  }

  /// Hosts that fail together, and what is left without them.
  public struct Loss: Sendable {
    /// `host`, `zone`, or the kind of a declared failure domain, such as `rack`.
    public let kind: String
    public let name: String
    /// nil if not all API servers are known.
    public let apiServers: Int?
    /// nil if not all etcd members are known.
    public let members: Int?
    /// Whether the Kubernetes API stops or rejects every write.
    public let isOutage: Bool
    /// Whether the API keeps working for certain.
    public var isSafe: Bool { !isOutage && apiServers != nil && members != nil }
  }

  /// Sorted by zone, then by name.
  public private(set) var machines: [Machine]
  /// The losses of each host, zone and declared failure domain.
  public private(set) var losses: [Loss] = []
  /// Whether losses leave out what seems to be down already.
  private(set) var countsDown = true
  /// The number of API servers; nil if not all are known.
  public let apiServers: Int?
  /// The number of etcd members that vote; nil if not all are known.
  public let members: Int?

  /// How many etcd members have to run: more than half.
  public var quorum: Int? { members.map { $0 / 2 + 1 } }

  /// `domains` are declared ones, by the names of their hosts and members.
  public init(
    machines: [Machine], knowsAPIServers: Bool, knowsMembers: Bool,
    domains: [(kind: String, name: String, inside: Set<String>)] = []
  ) {
    let machines = machines.sorted { ($0.zone ?? "~", $0.name) < ($1.zone ?? "~", $1.name) }
    let members = knowsMembers ? machines.reduce(0) { $0 + $1.members.count } : nil
    let apiServers = knowsAPIServers ? machines.count(where: \.hasAPIServer) : nil
    self.machines = machines
    self.members = members
    self.apiServers = apiServers

    // The API gave the dump: if it needs what seems down, only kubelets or probes have stopped.
    countsDown = !loss("", "", { _ in false }).isOutage
    for (index, machine) in machines.enumerated() where countsDown {
      self.machines[index].countsAsDown = (
        machine.isDown.apiServer && machine.hasAPIServer,
        machine.isDown.etcd && !machine.members.isEmpty
      )
    }
    losses = machines.map { machine in loss("host", machine.name) { $0.name == machine.name } }
    for zone in Set(machines.compactMap(\.zone)).sorted() {
      losses.append(loss("zone", zone) { $0.zone == zone })
    }
    for domain in domains {
      func isInside(_ machine: Machine) -> Bool {
        domain.inside.contains(machine.name)
          || machine.members.contains(where: domain.inside.contains)
      }
      if !machines.contains(where: isInside) { continue }
      losses.append(loss(domain.kind, domain.name, isInside))
    }
  }

  /// What is left when some machines fail together.
  func loss(_ kind: String, _ name: String, _ isLost: (Machine) -> Bool) -> Loss {
    let left = machines.filter { !isLost($0) }
    let membersLeft: Int = left.reduce(0) {
      $0 + (countsDown && $1.isDown.etcd ? 0 : $1.members.count)
    }
    let serversLeft = left.count { $0.hasAPIServer && !(countsDown && $0.isDown.apiServer) }
    return Loss(
      kind: kind, name: name, apiServers: apiServers.map { _ in serversLeft },
      members: members.map { _ in membersLeft },
      isOutage: members.map { membersLeft < $0 / 2 + 1 } ?? false
        || apiServers != nil && serversLeft == 0)
  }

  /// nil if the inputs show neither the API servers nor the etcd members, as with a managed one.
  init?(_ cluster: Cluster) {
    let placed = (cluster.etcd.main?.machines ?? []).filter {
      $0.member.component?.source != .workload
    }
    let members = Dictionary(grouping: placed, by: \.machine).mapValues { $0.map(\.member) }
    let hosts = cluster.controlPlaneHosts
    let names = Set(hosts.map(\.name)).union(members.keys)
    let servers = Set(cluster.apiServers.filter { $0.source != .workload }.map(\.host))
    // A host whose processes are not in the inputs may run an API server too.
    let knowsAPIServers =
      !servers.isEmpty && cluster.tellsOfEveryControlPlaneHost
      && hosts.allSatisfy { servers.contains($0.name) || !$0.components.isEmpty }
    let voters = cluster.etcd.main?.voters.count ?? 0
    let knowsMembers =
      voters > 0 && placed.count == voters
      && cluster.etcd.main.map(cluster.mayHaveUnseenMembers) != true
    if !knowsAPIServers, !knowsMembers { return nil }
    self.init(
      machines: names.map { name in
        let own = members[name] ?? []
        return Machine(
          name: name,
          zone: own.lazy.compactMap(\.zone).first ?? cluster.placement.zone(ofHost: name),
          hasAPIServer: servers.contains(name), members: own.map(\.name).sorted()
        ).observed(in: cluster)
      },
      knowsAPIServers: knowsAPIServers, knowsMembers: knowsMembers,
      domains: cluster.placement.failureDomains.map { ($0.kind, $0.name, $0.members) })
  }

  /// What a saved report says.
  init(saved node: Node) {
    apiServers = node["apiServers"].amount()
    members = node["members"].amount()
    machines = node["machines"].items.map { item -> Machine in
      var machine = Machine(
        name: item["name"]?.text ?? "", zone: item["zone"]?.text,
        hasAPIServer: item["apiServer"]?.bool ?? false, members: item["members"].texts)
      machine.countsAsDown = (item["apiServerDown"]?.bool == true, item["etcdDown"]?.bool == true)
      return machine
    }
    losses = node["losses"].items.map {
      Loss(
        kind: $0["kind"]?.text ?? "", name: $0["name"]?.text ?? "",
        apiServers: $0["apiServers"].amount(), members: $0["members"].amount(),
        isOutage: $0["outage"]?.bool ?? false)
    }
  }
}

extension ControlPlane.Machine {
  /// With what its node and the mirrors of its static pods say of it.
  func observed(in cluster: Cluster) -> Self {
    guard let node = cluster.placement.node(ofHost: name) else { return self }
    func hasStopped(_ program: String) -> Bool {
      if NodeState(node).isUnreachable { return true }
      let mirror = "\(program)-\(node.name)"
      for pod in cluster.objects("Pod", named: mirror) where pod.namespace == "kube-system" {
        return pod.node["status"]["conditions"].items.contains {
          $0["type"]?.text == "Ready" && $0["status"]?.text == "False"
        }
      }
      return false
    }
    var machine = self
    machine.isDown = (hasStopped("kube-apiserver"), hasStopped("etcd"))
    return machine
  }
}
