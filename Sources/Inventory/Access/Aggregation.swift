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
  private let clusterRoles: [Role]
  /// Bounds the work for roles that all select each other.
  private static let mostSelectors = 64

  init(_ roles: [Role]) {
    clusterRoles = roles.filter(\.isClusterRole)
    for role in clusterRoles {
      for pair in role.object.labels.pairs { rolesByKey[pair.key, default: []].append(role) }
    }
    for role in clusterRoles {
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
    var selectors = role.isClusterRole ? Self.selectors(of: role) : []
    if selectors.isEmpty || !role.rules.isEmpty { return role.rules }
    var seen: Set<ObjectIdentifier> = [ObjectIdentifier(role.object)]
    var found: [PolicyRule] = []
    var next = 0
    while next < selectors.count {
      for part in selected(by: selectors[next])
      where seen.insert(ObjectIdentifier(part.object)).inserted {
        found += part.rules
        // A part may be aggregated itself, as edit is in admin.
        if part.rules.isEmpty, selectors.count < Self.mostSelectors {
          selectors += Self.selectors(of: part)
        }
      }
      next += 1
    }
    return found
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
    guard let selector = LabelSelector(node) else { return [] }
    let candidates: [Role] = Self.key(of: node).map { rolesByKey[$0] ?? [] } ?? clusterRoles
    return candidates.filter { selector.matches($0.object.labels) }
  }
}
