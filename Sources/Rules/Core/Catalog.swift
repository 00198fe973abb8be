import AccessRules
import ControlPlaneRules
// Every use of a rule is written in its terms.
@_exported public import Engine
import ManifestRules
import WorkloadRules

/// All rules, by area.
public enum Catalog {
  /// In the order of reports.
  public static let areas: [any Area.Type] = [
    HA.self, Etcd.self, TLS.self, APIServer.self, Controllers.self, RBAC.self,
    Nodes.self,
    Workloads.self, Disruption.self, Quotas.self, Pods.self, Network.self, Images.self,
    Storage.self, Backup.self, Observability.self, Versions.self, Objects.self,
    Input.self,
  ]

  public static let rules: [Rule] = areas.flatMap { $0.rules }

  /// The rule with an id, else every rule that has it as another tool's id for its check.
  public static func rules(named id: String) -> [Rule] {
    if let rule = rules.first(where: { $0.id == id.lowercased() }) { return [rule] }
    let wanted = PeerID(id)
    return zip(rules, aliases).filter { $1.contains { wanted.isIn($0) } }.map(\.0)
  }

  private static let aliases = rules.map { $0.aliases.map(PeerID.init) }
}
