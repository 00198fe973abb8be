import Inventory
import Kubernetes
import YAML

extension Network {
  static let effectivePolicyRules = Rule(
    "network/effective-policy-rules",
    title: "NetworkPolicies list the directions for which they have rules",
    problem: "NetworkPolicy rules are ignored",
    severity: .high,
    why: """
      Only the directions in policyTypes count. Rules for the other direction neither allow nor \
      limit anything.
      """,
    fix: """
      Add the direction to policyTypes, after checking that the rules allow all that the pods \
      need, DNS included. Otherwise remove the rules.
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
        "has \(direction.rawValue) rules, but does not list them in policyTypes",
        at: policy.spec["policyTypes"]?.location
      ).relying(on: [policy.spec["policyTypes"]])
    }
    return .passes
  }
}
