public import Kubernetes
import Text
public import YAML

/// The traffic that all NetworkPolicies together allow for the pods of one workload.
///
/// NetworkPolicy API: a pod that some policy selects for a direction may do in it only what the
/// rules of these policies allow, joined by OR; policyTypes default to Ingress, and to Egress too
/// where there are egress rules.
public struct NetworkReach: Sendable {
  public enum Direction: String, Sendable {
    case ingress, egress
    var peers: String { self == .ingress ? "from" : "to" }
    var type: String { self == .ingress ? "Ingress" : "Egress" }
  }

  /// One rule of a policy that selects the pods.
  public struct Opening: Sendable {
    public let policy: Object
    public let node: Node
    let direction: Direction

    public var peers: [Node] { node[direction.peers].items }
    public var ports: [Node] { node["ports"].items }
  }

  public let workload: Workload
  public let policies: [Object]

  /// The policies that limit the direction; none leaves it open.
  public func limits(_ direction: Direction) -> [Object] {
    policies.filter { Self.limits($0, direction) }
  }

  public func openings(_ direction: Direction) -> [Opening] {
    limits(direction).flatMap { Self.openings(of: $0, direction) }
  }

  public static func openings(of policy: Object, _ direction: Direction) -> [Opening] {
    policy.spec[direction.rawValue].items.map {
      Opening(policy: policy, node: $0, direction: direction)
    }
  }

  public static func limits(_ policy: Object, _ direction: Direction) -> Bool {
    let types = policy.spec["policyTypes"].items.compactMap(\.text)
    if !types.isEmpty { return types.contains(direction.type) }
    return direction == .ingress || policy.spec["egress"].given != nil
  }
}

/// A port of a pod, by number and, where it has one, by name.
public struct TargetPort: Sendable {
  public let number: Int?
  public let name: String?
  public let transport: String

  public init(number: Int?, name: String? = nil, transport: String = "TCP") {
    self.number = number
    self.name = name
    self.transport = transport
  }
}

extension NetworkReach.Opening {
  /// Whether the rule has the port. A name that cannot be resolved counts as a match.
  public func allows(_ target: TargetPort) -> Bool {
    if ports.isEmpty { return true }
    return ports.contains { port in
      guard port["protocol"].given?.text ?? "TCP" == target.transport else { return false }
      guard let wanted = port["port"].given else { return true }
      if let first = wanted.int {
        guard let number = target.number else { return true }
        return (first...max(first, port["endPort"]?.int ?? first)).contains(number)
      }
      return target.name == nil || wanted.text == target.name || wanted.isUnknown
    }
  }

  /// Whether it has a port over which Istio's ambient mode or Linkerd carries all connections.
  public var isForMesh: Bool { ports.contains { [15008, 4143].contains($0["port"]?.int) } }

  /// Whether the rule allows traffic that is not from pods: the API server, nodes, external
  /// clients.
  public var admitsOutside: Bool {
    peers.isEmpty || peers.contains { $0["ipBlock"].given != nil }
  }

  /// Whether it is open to all addresses, except perhaps those of a cloud's metadata service.
  public var admitsEveryAddress: Bool {
    peers.isEmpty
      || peers.contains {
        $0["ipBlock"]["cidr"]?.text?.hasSuffix("/0") == true
          && $0["ipBlock"]["except"].items.allSatisfy { $0.text?.hasPrefix("169.254.") == true }
      }
  }

  /// Whether an ipBlock has the address.
  public func hasAddress(_ text: String) -> Bool {
    guard let address = IPAddress(text) else { return false }
    func isInside(_ range: Node?) -> Bool { CIDR(range?.text ?? "")?.contains(address) == true }
    return peers.contains { peer in
      isInside(peer["ipBlock"]["cidr"])
        && !peer["ipBlock"]["except"].items.contains { isInside($0) }
    }
  }
}

extension TrafficFacts {
  /// The NetworkPolicies that select the workload's pods.
  public func networkReach(of workload: Workload) -> NetworkReach {
    NetworkReach(
      workload: workload,
      policies: cluster.answer(for: workload, in: cluster.cache.policies, findPolicies))
  }

  /// Whether only policies of its namespace in other folders limit the direction. They may not be applied
  /// together with it, so its traffic is neither known to be open nor to be blocked.
  public func mayBeIsolated(_ workload: Workload, _ direction: NetworkReach.Direction) -> Bool {
    workload.namespace != nil && !workload.template.hostNetwork
      && networkReach(of: workload).limits(direction).isEmpty
      && allPolicies(of: workload).contains {
        $0.namespace == workload.namespace && NetworkReach.limits($0, direction)
      }
  }

  private func allPolicies(of workload: Workload) -> [Object] {
    cluster.index.policies.candidates(for: workload).map { cluster.objects[$0] }
      .filter { policy in
        // A selector that is not there selects every pod, as an empty one does.
        let selects =
          LabelSelector(policy.spec["podSelector"]).map { workload.hasPods(where: $0.matches) }
          ?? true
        return selects && cluster.sharesNamespace(policy, workload.object)
      }
  }

  private func findPolicies(of workload: Workload) -> [Object] {
    let (policies, folder) = (allPolicies(of: workload), workload.object.folder)
    if cluster.isWhole { return policies }
    return policies.filter { $0.folder == folder || isSynced($0) && isSynced(workload.object) }
  }

  /// Whether Flux or Argo CD puts the object into a known namespace of the one cluster of the input.
  public func isSynced(_ object: Object) -> Bool {
    cluster.isOneCluster && object.namespace != nil
      && cluster.goesToOnlyDestination(object)
  }

  /// Whether a peer of the policy means the pods of the workload; nil when labels are not known.
  public func peer(_ peer: Node, of policy: Object, matches workload: Workload) -> Bool? {
    if peer["ipBlock"].given != nil { return nil }
    // Selectors do not see pods on the host's network.
    if workload.template.hostNetwork { return nil }
    if let pods = LabelSelector(peer["podSelector"]), !workload.hasPods(where: pods.matches) {
      return false
    }
    guard let spaces = LabelSelector(peer["namespaceSelector"]) else {
      return cluster.sharesNamespace(workload.object, policy)
    }
    guard let namespace = workload.namespace else { return spaces.isEmpty ? true : nil }
    return namespaceMatches(spaces, namespace)
  }

  /// Whether the selector means the namespace; nil when its labels are not known.
  public func namespaceMatches(_ selector: LabelSelector, _ namespace: String) -> Bool? {
    let nameKey = "kubernetes.io/metadata.name"
    let object = cluster.index.objectsByName["Namespace/\(namespace)"].map { cluster.objects[$0] }
      .first(where: \.group.isEmpty)
    if object == nil, selector.readsMoreThanName { return nil }
    return selector.matches { key in key == nameKey ? namespace : object?.labels[key] }
  }

  /// Whether a rule admits the workload by a selector; what is not known counts as admitted.
  public func admits(_ opening: NetworkReach.Opening, _ workload: Workload) -> Bool {
    opening.peers.isEmpty
      || opening.peers.contains {
        $0["ipBlock"].given == nil && peer($0, of: opening.policy, matches: workload) != false
      }
  }

  /// The ports of the workload's pods that a port of a Service leads to.
  public func target(of port: Node, in workload: Workload) -> TargetPort {
    let transport = port["protocol"].given?.text ?? "TCP"
    let declared = workload.template.running.flatMap(\.ports)
    let target = port["targetPort"]
    if let name = target?.string, Int(name) == nil, !name.isEmpty {
      let found = declared.first {
        $0["name"]?.text == name && $0["protocol"].given?.text ?? "TCP" == transport
      }
      return TargetPort(number: found?["containerPort"]?.int, name: name, transport: transport)
    }
    let number = target?.int ?? port["port"]?.int
    let found = declared.first { $0["containerPort"]?.int == number && number != nil }
    return TargetPort(
      number: number, name: found?["name"]?.text ?? "", transport: transport)
  }
}

extension TrafficFacts {
  /// A Service port that no NetworkPolicy allows, with the policies that isolate its pods.
  public func closedPort(of service: Service)
    -> (port: Node, target: TargetPort, policies: [Object])?
  {
    let workloads = cluster.workloads(of: service).filter { !$0.template.hostNetwork }
    if workloads.isEmpty { return nil }
    let reaches = workloads.map { networkReach(of: $0) }
    for port in service.ports {
      let isOpen = reaches.contains { reach in
        let target = target(of: port, in: reach.workload)
        // Where a name that no container has leads is not known.
        if target.number == nil { return true }
        return reach.limits(.ingress).isEmpty
          || reach.openings(.ingress).contains { $0.allows(target) }
      }
      if isOpen { continue }
      guard let first = reaches.first else { continue }
      return (port, target(of: port, in: first.workload), first.limits(.ingress))
    }
    return nil
  }

  /// The namespaces that a selector means, of those that are named in the input.
  public func namespaceNames(_ selector: LabelSelector) -> Set<String> {
    let nameKey = "kubernetes.io/metadata.name"
    if selector.isEmpty { return cluster.index.policies.namespaces }
    let pairs = Labels(selector.node["matchLabels"]).pairs
    var candidates = cluster.index.policies.namespaces
    if let wanted = pairs.first(where: { $0.key == nameKey })?.value {
      candidates = candidates.contains(wanted) ? [wanted] : []
    } else if let pair = pairs.first {
      candidates = Set(cluster.index.policies.namespacesByLabel["\(pair.key)=\(pair.value)"] ?? [])
    }
    return candidates.filter { namespaceMatches(selector, $0) != false }
  }

  /// The workloads of every namespace whose pods the selector matches.
  public func workloads(matching selector: LabelSelector) -> [Workload] {
    let candidates =
      cluster.index.workloads(carrying: Labels(selector.node["matchLabels"]).pairs)
      ?? Array(cluster.workloads.indices)
    return candidates.map { cluster.workloads[$0] }.filter { $0.hasPods(where: selector.matches) }
  }
}

extension TrafficFacts {
  /// The policies that keep the pods of one workload from a port of another, in one direction; none
  /// if they allow it or may do so.
  public func policies(
    blocking direction: NetworkReach.Direction, from client: Workload, to server: Workload,
    at port: Node
  ) -> [Object] {
    let (own, other) = direction == .egress ? (client, server) : (server, client)
    if own.template.hostNetwork || other.template.hostNetwork { return [] }
    let reach = networkReach(of: own)
    let target = target(of: port, in: server)
    let isOpen = reach.openings(direction).contains { opening in
      if opening.node.holdsUnknown { return true }
      return opening.allows(target)
        && (opening.peers.isEmpty
          || opening.peers.contains {
            peer($0, of: opening.policy, matches: other) ?? mayHoldPods($0["ipBlock"])
          })
    }
    return isOpen ? [] : reach.limits(direction)
  }

  /// Whether the settings of a workload have the address of a Service of another.
  public func isConfigured(_ client: Workload, toCall server: Workload) -> Bool {
    calls(of: client).contains { call in
      !call.isShared
        && call.services.contains { cluster.workloads(of: $0).contains { $0 === server } }
    }
  }

  /// Whether the workload's own settings have the address of a Service with pods in the input.
  public func callsKnownService(_ client: Workload) -> Bool {
    calls(of: client).contains { call in
      !call.isShared && call.services.contains { !cluster.workloads(of: $0).isEmpty }
    }
  }

  private func mayHoldPods(_ block: Node?) -> Bool {
    guard let range = block["cidr"]?.text.flatMap({ CIDR($0) }) else { return true }
    let pods = addressRanges.filter { $0.role == .pods }
    if pods.contains(where: { $0.network.overlaps(range) }) { return true }
    if !pods.isEmpty, !hasOwnAddressPools { return false }
    // Pods have global addresses in IPv6, and GKE can give them a large public range in IPv4.
    return range.length < 24 || block["cidr"]?.text?.holds(":") == true
      || Self.privateNetworks.contains { $0.overlaps(range) }
  }
}
