import Inventory
import Kubernetes
import YAML

extension Quotas {
  static let claimsWithinLimitRanges = Rule(
    "quotas/claims-within-limit-ranges",
    title: "Claims stay within the LimitRange of their namespace",
    problem: "Claim is outside the LimitRange",
    severity: .high,
    why: """
      The API server rejects the claim. A StatefulSet is accepted, but cannot create its next pod.
      """,
    fix: """
      Change the LimitRange, or the claim's size if it has not been created yet.
      """,
    examples: """
      -- LimitRange --
      spec.limits: [{type: PersistentVolumeClaim, max: {storage: 20Gi}}]
      # passes
      -- PersistentVolumeClaim --
      spec.resources.requests.storage: 20Gi
      # fails
      -- PersistentVolumeClaim --
      spec.resources.requests.storage: ↓50Gi
      """,
    judging: \.storageClaims
  ) { claim, cluster in
    let limits = cluster.placement.objects("LimitRange", beside: claim.object).flatMap {
      $0.spec["limits"].items
    }
    .filter { $0["type"]?.text == "PersistentVolumeClaim" }
    guard let node = claim.node["spec"]["resources"]["requests"]["storage"],
      let size = Quantity(node), !limits.isEmpty,
      claim.node["status"]["phase"]?.text != "Bound"
    else { return .notApplicable }
    for item in limits {
      for end in ["min", "max"] {
        guard let bound = Quantity(item[end]["storage"]), end == "min" ? size < bound : size > bound
        else { continue }
        return .fails(
          "requests \(size), but the \(end)imum is \(bound)", at: node.location,
          related: [Related("the LimitRange", at: item.location)])
      }
    }
    return .passes
  }
}
