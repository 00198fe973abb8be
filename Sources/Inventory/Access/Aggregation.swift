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
  /// Indexes of ClusterRoles by `key` and by `key=value`.
  private var rolesByLabel: [String: [Int]] = [:]
  private let clusterRoles: [Role]
  /// Their indexes among all roles.
  private let positions: [Int]
  /// The indexes of the ClusterRoles that each role without rules selects.
  private var parts: [ObjectIdentifier: [Int]] = [:]
  /// Bounds the work for roles that all select each other.
  private static let mostNested = 64

  init(_ roles: [Role]) {
    clusterRoles = roles.filter(\.isClusterRole)
    positions = roles.indices.filter { roles[$0].isClusterRole }
    for (index, role) in clusterRoles.enumerated() {
      for pair in role.object.labels.pairs {
        rolesByLabel[pair.key, default: []].append(index)
        rolesByLabel["\(pair.key)=\(pair.value)", default: []].append(index)
      }
    }
    for role in clusterRoles {
      let selectors = Self.selectors(of: role)
      if !selectors.isEmpty, role.rules.isEmpty {
        let found = selected(by: selectors)
        parts[ObjectIdentifier(role.object)] = found
      }
      for selector in selectors {
        // In practice there is one label; others would only narrow the selection.
        guard let key = Self.key(of: selector) else { continue }
        let values: [String] =
          Labels(selector["matchLabels"])[key].map { [$0] }
          ?? selected(by: [selector]).compactMap { clusterRoles[$0].object.labels[key] }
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

  /// The indexes of the roles whose rules it gets, while the control plane has not filled it.
  func sources(of role: Role) -> [Int]? {
    guard let own = parts[ObjectIdentifier(role.object)] else { return nil }
    var lists: [[Int]] = [own]
    var isSeen = [Bool](repeating: false, count: clusterRoles.count)
    var found: [Int] = []
    var next = 0
    while next < lists.count, found.count < clusterRoles.count {
      for index in lists[next] where !isSeen[index] {
        isSeen[index] = true
        let part = clusterRoles[index]
        found.append(positions[index])
        // A part may be aggregated itself, as edit is in admin.
        if lists.count < Self.mostNested, let nested = parts[ObjectIdentifier(part.object)] {
          lists.append(nested)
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

  private func selected(by nodes: [Node]) -> [Int] {
    var isFound = [Bool](repeating: false, count: clusterRoles.count)
    var found: [Int] = []
    for node in nodes {
      guard let selector = LabelSelector(node) else { continue }
      let key = Self.key(of: node)
      if key == nil, node.holdsUnknown { continue }
      var candidates: [Int] = key.map { rolesByLabel[$0] ?? [] } ?? Array(clusterRoles.indices)
      for pair in Labels(node["matchLabels"]).pairs {
        let labeled: [Int] = rolesByLabel["\(pair.key)=\(pair.value)"] ?? []
        if labeled.count < candidates.count { candidates = labeled }
      }
      for index in candidates where !isFound[index] {
        guard selector.matches(clusterRoles[index].object.labels) else { continue }
        isFound[index] = true
        found.append(index)
      }
    }
    return found
  }
}
