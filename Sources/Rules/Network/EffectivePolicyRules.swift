import Inventory
import Kubernetes
import YAML

extension Network {
  static let effectivePolicyRules = Rule(
    "network/effective-policy-rules",
    title: "NetworkPolicies list the directions for which they have rules",
    problem: "NetworkPolicy rules are ignored",
    severity: .high, urgency: .broken,
    why: """
      A policy applies only to the directions listed in policyTypes. Rules for the other direction \
      have no effect.
      """,
    fix: """
      Check that the rules allow all traffic the pods need, including DNS, then add the direction \
      to policyTypes. Otherwise, remove the rules.
      """,
    examples: """
      # passes
      -- NetworkPolicy --
      spec: {policyTypes: [Egress], egress: [{ports: [{port: 443}]}]}
      # fails
      -- NetworkPolicy --
      spec: {policyTypes: ↓[Ingress], egress: [{ports: [{port: 443}]}]}
      """,
    judging: \.traffic.networkPolicies
  ) { policy, _ in
    for direction in [NetworkReach.Direction.ingress, .egress]
    where !NetworkReach.limits(policy, direction) {
      let rules = policy.spec[direction.rawValue].items
      // An empty rule would allow everything anyway.
      if rules.isEmpty || rules.contains(where: { $0.entries.allSatisfy(\.value.items.isEmpty) }) {
        continue
      }
      return .fails(
        "has \(direction.rawValue) rules, but omits that direction from policyTypes",
        at: policy.spec["policyTypes"]?.location
      ).relying(on: [policy.spec["policyTypes"]])
    }
    return .passes
  }
}
