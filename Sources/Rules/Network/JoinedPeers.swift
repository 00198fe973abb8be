import Inventory
import Kubernetes
import YAML

extension Network {
  static let joinedPeers = Rule(
    "network/joined-peers",
    title: "Pod and namespace selectors of one peer are in one list item",
    problem: "NetworkPolicy admits every pod",
    severity: .medium,
    why: """
      Items in a from or to list are ORed. An empty namespaceSelector in its own item matches \
      every pod in the cluster, so the podSelector next to it has no effect.
      """,
    fix: """
      Check which pods currently use the port, then remove the dash between the two selectors. To \
      allow every pod, remove the podSelector.
      """,
    examples: """
      # passes
      -- NetworkPolicy --
      spec.ingress:
      - from:
        - namespaceSelector: {}
          podSelector: {matchLabels: {app: web}}
      # fails
      -- NetworkPolicy --
      spec.ingress:
      - from:
        - ↓namespaceSelector: {}
        - podSelector: {matchLabels: {app: web}}
      """,
    judging: \.traffic.networkPolicies
  ) { policy, _ in
    for peers in policy.spec["ingress"].items.map({ $0["from"].items })
      + policy.spec["egress"].items.map({ $0["to"].items })
    {
      guard
        let all = peers.first(where: {
          LabelSelector($0["namespaceSelector"])?.isEmpty == true && $0["podSelector"].given == nil
        }),
        peers.contains(where: {
          LabelSelector($0["podSelector"])?.isEmpty == false && $0["namespaceSelector"].given == nil
        })
      else { continue }
      return .fails(
        "allows all pods in all namespaces, regardless of the adjacent podSelector",
        at: all.location)
    }
    return .passes
  }
}
