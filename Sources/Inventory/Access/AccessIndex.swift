public import Kubernetes
import Text

/// Which bindings name which role and which service account, found once for all rules.
struct AccessIndex: Sendable {
  /// Indexes of bindings by `ClusterRole/name` or `Role/name`.
  let bindingsByRole: PlacedIndex
  /// Indexes of bindings by `namespace/name` of a service account among their subjects; without a
  /// namespace, `/name`.
  let bindingsByAccount: [String: [Int]]
  /// The same by the name alone, for workloads that name no namespace.
  let bindingsByAccountName: [String: [Int]]
  /// Indexes of bindings by the name of a group among their subjects.
  let bindingsByGroup: [String: [Int]]
  /// The subjects that have cluster-admin in all namespaces.
  let administrators: [Binding.Subject]
  /// The same by their `words`.
  let namesOfAdministrators: Set<String>
  /// The rules of each role, including aggregated ones.
  let rules: [[PolicyRule]]
  /// The risky permissions that each role grants, including aggregated rules.
  let powers: [[Power: RoleGrant]]
  /// For each role, found when the first of its bindings asks.
  let systemRights: [Once<SystemRights>]
  /// Names of the roles into which one with the label, as `key=value`, is aggregated.
  let aggregators: [String: [String]]
  /// Indexes of roles by `ClusterRole/name` or `Role/name`.
  let rolesByName: [String: [Int]]
  /// Indexes of roles by `Role/namespace/name`; without a namespace, `Role//name`.
  private let rolesByPlace: [String: [Int]]

  init(roles: [Role], bindings: [Binding]) {
    var byRole = PlacedIndex()
    var byAccount: [String: [Int]] = [:]
    var byAccountName: [String: [Int]] = [:]
    var byGroup: [String: [Int]] = [:]
    var byName: [String: [Int]] = [:]
    for (index, binding) in bindings.enumerated() {
      byRole.insert(
        index, under: "\(binding.roleKind)/\(binding.roleName)", in: binding.object.namespace)
      let accounts = binding.subjects.filter(\.isServiceAccount).map {
        "\($0.namespace ?? binding.object.namespace ?? "")/\($0.name)"
      }
      for account in Set(accounts) { byAccount[account, default: []].append(index) }
      for name in Set(binding.subjects.filter(\.isServiceAccount).map(\.name)) {
        byAccountName[name, default: []].append(index)
      }
      for group in Set(binding.subjects.compactMap(\.group)) {
        byGroup[group, default: []].append(index)
      }
    }
    var byPlace: [String: [Int]] = [:]
    for (index, role) in roles.enumerated() {
      let object = role.object
      byName["\(object.kind)/\(object.name)", default: []].append(index)
      byPlace["\(object.kind)/\(object.namespace ?? "")/\(object.name)", default: []].append(index)
    }
    bindingsByRole = byRole
    bindingsByAccount = byAccount
    bindingsByAccountName = byAccountName
    bindingsByGroup = byGroup
    let subjects: [Binding.Subject] = bindings.filter {
      $0.isClusterWide && $0.roleName == "cluster-admin"
    }.flatMap(\.subjects)
    administrators = subjects
    namesOfAdministrators = Set(subjects.map { $0.words })
    let aggregation = Aggregation(roles)
    aggregators = aggregation.aggregators
    var rules: [[PolicyRule]] = roles.map { $0.rules }
    let own: [[Power: RoleGrant]] = rules.map { Self.grants(of: $0, among: Power.allCases) }
    var powers = own
    for index in roles.indices {
      guard let sources = aggregation.sources(of: roles[index]) else { continue }
      for source in sources { rules[index] += roles[source].rules }
      // Only this one takes two rules, which may come from different roles.
      powers[index] = Self.grants(of: rules[index], among: [.approval])
      for source in sources {
        for (power, grant) in own[source] where powers[index][power] == nil {
          powers[index][power] = grant
        }
      }
    }
    self.rules = rules
    self.powers = powers
    systemRights = roles.map { _ in Once<SystemRights>() }
    rolesByName = byName
    rolesByPlace = byPlace
  }

  private static func grants(of rules: [PolicyRule], among wanted: [Power]) -> [Power: RoleGrant] {
    Role.powers(of: rules, among: wanted).mapValues { RoleGrant(rule: $0.rule, words: $0.grant) }
  }

  /// The roles that a binding may mean; those of other namespaces, of which each may have one of
  /// the name, are left out.
  func roles(namedBy binding: Binding) -> [Int] {
    let (kind, name) = (binding.roleKind, binding.roleName)
    guard kind == "Role", let namespace = binding.object.namespace else {
      return rolesByName["\(kind)/\(name)"] ?? []
    }
    let placed = rolesByPlace["\(kind)/\(namespace)/\(name)"] ?? []
    return (placed + (rolesByPlace["\(kind)//\(name)"] ?? [])).sorted()
  }
}

/// Where the permissions of a role apply.
public enum RoleReach: Sendable {
  /// In all namespaces, through these bindings.
  case clusterWide([Binding])
  /// Only in single namespaces, through these bindings.
  case namespaced([Binding])
  /// No binding in the input refers to the role.
  case unbound
}

extension AccessFacts {
  /// The bindings that give out the role; those of other folders are left out when its own
  /// folder has some and the inputs are not one whole cluster.
  public func bindings(of role: Role) -> [Binding] {
    let name = "\(role.object.kind)/\(role.object.name)"
    let named =
      role.isClusterRole
      ? cluster.index.access.bindingsByRole[name]
      : cluster.index.access.bindingsByRole[name, beside: role.object.namespace]
    let matching = named.map { cluster.bindings[$0] }.filter {
      role.isClusterRole || cluster.sharesNamespace($0.object, role.object)
    }
    if cluster.isWhole { return matching }
    let near = matching.filter { $0.object.folder == role.object.folder }
    return near.isEmpty ? matching : near
  }

  /// The bindings of the roles into which this one is aggregated.
  private func bindings(ofAggregatesOf role: Role) -> [Binding] {
    guard role.isClusterRole else { return [] }
    let names = role.object.labels.pairs.flatMap {
      cluster.index.access.aggregators["\($0.key)=\($0.value)"] ?? []
    }
    return Set(names).sorted().filter { $0 != role.object.name }.flatMap { name in
      cluster.index.access.bindingsByRole["ClusterRole/\(name)"].map { cluster.bindings[$0] }
    }
  }

  public func reach(of role: Role) -> RoleReach {
    let all = bindings(of: role) + bindings(ofAggregatesOf: role)
    let given = all.filter { !$0.subjects.isEmpty }
    let wide = given.filter(\.isClusterWide)
    if !wide.isEmpty { return .clusterWide(wide) }
    return given.isEmpty ? .unbound : .namespaced(given)
  }

  /// The rule with which a role impersonates a user or group that the input binds to cluster-admin.
  public func impersonationOfAdministrators(by role: Role) -> (rule: PolicyRule, grant: String)? {
    // A request also has to name a user, but the right to that may come from another role, such as edit.
    for rule in role.rules where rule.allows("impersonate") {
      let administrators = cluster.cache.administrators.value {
        let bindings = cluster.bindings.filter {
          $0.isClusterWide && $0.roleName == "cluster-admin"
        }
        return Set(bindings.flatMap(\.subjects).map { "\($0.kind.lowercased()) \($0.name)" })
      }
      for kind in ["user", "group"] where rule.covers(kind + "s") {
        for name in rule.resourceNames where administrators.contains("\(kind) \(name)") {
          return (rule, "impersonate on the \(kind) \(name), which is bound to cluster-admin")
        }
      }
    }
    return nil
  }

  /// The role that a binding refers to, with its aggregated rules, if it is in the input.
  public func role(of binding: Binding) -> Role? {
    roleIndex(of: binding).map { cluster.roles[$0].keeping(cluster.index.access.rules[$0]) }
  }

  func roleIndex(of binding: Binding) -> Int? {
    let matching = cluster.index.access.roles(namedBy: binding).filter {
      cluster.roles[$0].isClusterRole
        || cluster.sharesNamespace(cluster.roles[$0].object, binding.object)
    }
    return cluster.nearest(matching, to: binding.object) { cluster.roles[$0].object }.first
  }

  /// The bindings that name the workload's service account, directly.
  public func bindings(ofAccountOf workload: Workload) -> [Binding] {
    let name = workload.template.serviceAccountName
    let places = [workload.namespace ?? "", ""]
    var found = Set(places).flatMap {
      cluster.index.access.bindingsByAccount["\($0)/\(name)"] ?? []
    }
    if workload.namespace == nil { found = cluster.index.access.bindingsByAccountName[name] ?? [] }
    return found.sorted().map { cluster.bindings[$0] }.filter { binding in
      binding.subjects.contains { subject in
        guard subject.isServiceAccount, subject.name == name else { return false }
        let wanted = subject.namespace ?? binding.object.namespace
        return wanted == nil || workload.namespace == nil || wanted == workload.namespace
      }
    }
  }

  /// Whether the input has any ServiceAccounts.
  public var showsServiceAccounts: Bool { cluster.index.objectsByKind["ServiceAccount"] != nil }

  /// Whether a service account of the name may be meant; one without a namespace, on either
  /// side, may be of any.
  public func hasServiceAccount(_ name: String, in namespace: String?) -> Bool {
    !cluster.index.objectsByName["ServiceAccount/\(name)", beside: namespace].isEmpty
  }
}
