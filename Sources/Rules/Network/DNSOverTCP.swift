import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let dnsOverTCP = Rule(
    "network/dns-over-tcp",
    title: "Policies that allow DNS over UDP allow it over TCP too",
    problem: "DNS over TCP is blocked",
    severity: .low,
    why: """
      Large DNS responses need TCP. Without it, names with many addresses, such as large headless \
      Services, fail to resolve.
      """,
    fix: "Add {port: 53, protocol: TCP} to the rule that allows UDP port 53.",
    aliases: ["add-networkpolicy-dns"],
    examples: """
      # passes
      -- NetworkPolicy dns --
      spec.egress:
      - ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]
      # fails
      -- NetworkPolicy dns --
      spec.egress:
      - ports: [↓{port: 53, protocol: UDP}]
      """,
    further: """
      # fails: all ports are open only within the namespace
      -- NetworkPolicy dns --
      spec.egress:
      - ports: [↓{port: 53, protocol: UDP}]
      - to: [{podSelector: {}}]
      # passes: another policy allows TCP
      -- NetworkPolicy dns --
      spec.egress:
      - ports: [{port: 53, protocol: UDP}]
      -- NetworkPolicy tcp --
      spec.egress:
      - ports: [{port: 53}]
      # not applicable
      -- NetworkPolicy dns --
      spec.egress:
      - ports: [{port: 443}]
      """,
    judging: \.dnsPolicies
  ) { openings, _ in
    guard let udp = openings.udp else { return .notApplicable }
    return openings.allowsTCP
      ? .passes : .fails("allows DNS over UDP but not over TCP", at: udp.location)
  }
}

/// A policy with its rule for DNS over UDP, and whether its namespace allows DNS over TCP.
struct DNSPolicy: ObjectSubject {
  let object: Object
  let udp: Node?
  let allowsTCP: Bool
}

extension Cluster {
  fileprivate var dnsPolicies: [DNSPolicy] {
    // Two policies may allow UDP and TCP separately.
    var overTCP: Set<String> = []
    let policies = traffic.networkPolicies
    for policy in policies where Self.port(53, "TCP", of: policy) != nil {
      overTCP.insert("\(policy.namespace ?? "")\n\(policy.folder)")
    }
    return policies.map { policy in
      let isBeside = overTCP.contains("\(policy.namespace ?? "")\n\(policy.folder)")
      return DNSPolicy(
        object: policy, udp: Self.port(53, "UDP", of: policy), allowsTCP: isBeside)
    }
  }

  /// The egress port of a policy that covers the number and the protocol, or the rule that allows
  /// all ports.
  private static func port(_ number: Int, _ transport: String, of policy: Object) -> Node? {
    for rule in policy.spec["egress"].items {
      // A podSelector alone selects pods in the namespace of the policy.
      let peers = rule["to"].items
      let mayReachDNS =
        peers.isEmpty || policy.namespace == "kube-system"
        || peers.contains { $0["namespaceSelector"].given != nil || $0["podSelector"].given == nil }
      if rule["ports"].items.isEmpty, transport == "TCP", mayReachDNS { return rule }
      let found = rule["ports"].items.first { port in
        guard port["protocol"].given?.text ?? "TCP" == transport else { return false }
        guard let first = port["port"]?.int else { return false }
        return (first...max(first, port["endPort"]?.int ?? first)).contains(number)
      }
      if let found { return found }
    }
    return nil
  }
}
