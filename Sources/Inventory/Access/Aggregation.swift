public import Kubernetes
import YAML

/// A rule of a role that grants a risky permission, and the permission in words.
public struct RoleGrant: Sendable {
  public let rule: PolicyRule
  /// `create on pods/exec`
  public let words: String
}

/// Which ClusterRoles are filled from which others by `aggregationRule`.
struct Aggregation {
  /// Names of the roles that select a label, by `key=value`.
  private(set) var aggregators: [String: [String]] = [:]
  private var rolesByKey: [String: [Role]] = [:]

  init(_ roles: [Role]) {
    for role in roles where role.isClusterRole {
      for pair in role.object.labels.pairs { rolesByKey[pair.key, default: []].append(role) }
    }
    for role in roles where role.isClusterRole {
      for selector in Self.selectors(of: role) {
        // In practice there is one label; others would only narrow the selection.
        guard let key = Self.key(of: selector) else { continue }
        let values: [String] =
          Labels(selector["matchLabels"])[key].map { [$0] }
          ?? selected(by: selector).compactMap { $0.object.labels[key] }
        for value in Set(values) {
          aggregators["\(key)=\(value)", default: []].append(role.object.name)
        }
      }
    }
    // The API server's own, which manifests do not repeat.
    for name in ["admin", "edit", "view"] {
      let key = "rbac.authorization.k8s.io/aggregate-to-\(name)=true"
      if aggregators[key] == nil { aggregators[key] = [name] }
    }
  }

  private static func selectors(of role: Role) -> [Node] {
    role.object.node["aggregationRule"]["clusterRoleSelectors"].items
  }

  /// The role's rules; those of the roles it selects while the control plane has not filled it.
  func rules(of role: Role) -> [PolicyRule] {
    let selectors = role.isClusterRole ? Self.selectors(of: role) : []
    if selectors.isEmpty || !role.rules.isEmpty { return role.rules }
    return selectors.flatMap { selected(by: $0) }.flatMap(\.rules)
  }

  /// A label that every selected role has.
  private static func key(of selector: Node) -> String? {
    if let pair = Labels(selector["matchLabels"]).pairs.first { return pair.key }
    let required = selector["matchExpressions"].items.first {
      ["In", "Exists"].contains($0["operator"]?.text ?? "")
    }
    return required?["key"]?.text
  }

  private func selected(by node: Node) -> [Role] {
    guard let selector = LabelSelector(node), let key = Self.key(of: node) else { return [] }
    return (rolesByKey[key] ?? []).filter { selector.matches($0.object.labels) }
  }
}
