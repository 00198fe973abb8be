import Engine
import Inventory
import Kubernetes
import Text

/// The findings of production. Files that name no environment may not even run in staging, so what is
/// wrong with them is reported there only if production does not have the same finding.
public struct ReportedFindings: Sendable {
  private struct Key: Hashable {
    let rule: String
    let path: String
    let offset: Int

    init(_ rule: Rule, at place: Location) {
      (self.rule, path, offset) = (rule.id, place.file.path, place.absoluteOffset)
    }
  }

  private var keys: Set<Key> = []

  public init() {}

  /// Adds the findings of a cluster that decides the verdict.
  public mutating func add(_ audit: Audit) {
    keys.formUnion(audit.findings.map { Key($0.rule, at: $0.location) })
  }

  /// Whether the judgement is about such a file, and says nothing new.
  func has(_ judgement: Judgement, of rule: Rule, in cluster: Cluster) -> Bool {
    cluster.inputs.isShared(judgement.object?.file ?? judgement.location.file)
      && (judgement.failure == nil || keys.contains(Key(rule, at: judgement.location)))
  }
}
