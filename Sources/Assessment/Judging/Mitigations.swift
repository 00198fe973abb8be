import Engine
import Inventory
import Kubernetes

/// Decides which findings are one level less severe than their rule, and why.
struct Mitigations {
  private let cluster: Cluster
  private let isBesideProduction: Bool
  /// A severity that the user has set holds for every finding of the rule.
  private let rated: Set<String>

  init(_ cluster: Cluster, _ options: AuditOptions) {
    self.cluster = cluster
    isBesideProduction = options.isBesideProduction
    rated = Set(options.changes.map(\.rule))
  }

  /// The reason, as it reads after "because"; nil for the usual severity.
  func reason(for judgement: Judgement, of rule: Rule) -> String? {
    guard let failure = judgement.failure, !rated.contains(rule.id) else { return nil }
    // What is broken or open in staging counts in full; that it could go down does not.
    if rule.traits.contains(.availability),
      isBesideProduction || judgement.object.map(cluster.isForDevelopment) == true
    {
      return "it is not in production"
    }
    if rule.traits.contains(.runningPods), let workload = judgement.object.flatMap(Workload.init),
      cluster.isParked(workload)
    {
      return "it is scaled to zero"
    }
    return failure.mitigation
  }
}
