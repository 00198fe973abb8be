import Inventory
import Kubernetes
import YAML

extension Network {
  static let noAllowAll = Rule(
    "network/no-allow-all",
    title: "NetworkPolicies do not allow all ingress traffic",
    problem: "NetworkPolicy allows all ingress traffic",
    severity: .medium,
    why: """
      NetworkPolicies are additive: a rule that allows all traffic cancels every other restriction \
      on the same pods and ports.
      """,
    fix: """
      Limit podSelector to the pods that need the traffic, and limit the rule to specific ports or \
      peers.
      """,
    aliases: [
      "NET009", "NET010", "KSV-0038", "AllowAllIngressNetworkPolicyExists",
      "restrict-networkpolicy-empty-podselector", "POP-1203",
    ],
    examples: """
      # fails
      -- NetworkPolicy open --
      spec: {podSelector: {}, ingress: [↓{}]}
      -- NetworkPolicy --
      spec: {podSelector: {matchLabels: {app: db}}, ingress: [{ports: [{port: 5432}]}]}
      # fails, mitigated: no other policy limits ingress in the namespace
      -- NetworkPolicy open --
      spec: {podSelector: {}, ingress: [↓{}]}
      # passes
      -- NetworkPolicy --
      spec: {podSelector: {}, ingress: [{ports: [{port: 443}]}]}
      # fails, mitigated
      -- NetworkPolicy open --
      spec: {podSelector: {}, ingress: [{from: [{ipBlock: {cidr: ↓0.0.0.0/0}}]}]}
      # fails, mitigated
      -- NetworkPolicy open --
      spec: {podSelector: {}, ingress: [{from: [↓{namespaceSelector: {}}]}]}
      """,
    further: """
      # fails: a dash too many
      -- NetworkPolicy --
      spec.ingress: [{from: [{podSelector: {}}]}, ↓{ports: [{port: 5432}]}]
      # passes: metrics are open to all
      -- NetworkPolicy --
      spec.ingress: [{from: [{podSelector: {}}]}, {ports: [{port: 9187}]}]
      # passes: a default-deny policy
      -- NetworkPolicy deny --
      spec: {podSelector: {}, policyTypes: [Ingress, Egress]}
      # passes
      -- NetworkPolicy --
      spec: {podSelector: {matchLabels: {app: web}}, ingress: [{}]}
      # passes: policyTypes does not contain Ingress
      -- NetworkPolicy out --
      spec: {podSelector: {}, policyTypes: [Egress], egress: [{}], ingress: [{}]}
      """,
    judging: \.traffic.networkPolicies
  ) { policy, cluster in
    func cancelsOthers() -> Bool {
      cluster.placement.objects("NetworkPolicy", beside: policy).contains {
        $0 !== policy && NetworkReach.limits($0, .ingress)
      }
    }
    return openness(of: policy)?.mitigated(by: cancelsOthers() ? nil : "it cancels no other policy")
      ?? openDatabase(in: policy) ?? .passes
  }

  /// A rule with only peers, and then one with only the port of a database. Other ports, such as those
  /// for metrics, are often open to all on purpose.
  private static func openDatabase(in policy: Object) -> Verdict? {
    let rules = policy.spec["ingress"].items
    guard rules.count == 2, NetworkReach.limits(policy, .ingress), rules[0]["ports"] == nil,
      rules[0]["from"].given != nil, rules[1]["from"] == nil, rules[1]["ports"].items.count == 1,
      let port = rules[1]["ports"].items[0]["port"]?.int, [3306, 5432, 6379, 27017].contains(port)
    else { return nil }
    return .fails(
      "allows all sources on port \(port), because ports and from are separate rules",
      at: rules[1].location,
      fix:
        "Check that from lists every client, and then remove the dash before ports, so that both form one rule."
    )
  }

  private static func openness(of policy: Object) -> Verdict? {
    guard NetworkReach.limits(policy, .ingress),
      LabelSelector(policy.spec["podSelector"])?.isEmpty ?? true
    else { return nil }
    for rule in policy.spec["ingress"].items where rule["ports"].items.isEmpty {
      let peers = rule["from"].items
      if peers.isEmpty {
        return .fails("allows all traffic to all pods in the namespace", at: rule.location)
      }
      if let all = peers.first(where: \.isEveryPod) {
        return .fails(
          "allows traffic from all namespaces to all pods in the namespace", at: all.location)
      }
      let wide = peers.first { peer in
        let block = peer["ipBlock"]
        return block["except"].items.isEmpty && block["cidr"]?.text?.hasSuffix("/0") == true
      }
      if let wide {
        return .fails(
          "allows traffic from all IP addresses to all pods in the namespace",
          at: wide["ipBlock"]["cidr"]?.location)
      }
    }
    return nil
  }
}
