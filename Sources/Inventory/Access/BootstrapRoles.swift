public import Kubernetes
import Text
import YAML

extension BootstrapPolicy.Place {
  init(_ object: Object) {
    self.init(kind: object.kind, namespace: object.namespace ?? "", name: object.name)
  }
}

extension BootstrapPolicy {
  /// The role with only the rules that were added to a default role; nil if there are none.
  func additions(to role: Role) -> Role? {
    guard let own = roles[Place(role.object)] else { return role }
    if let aggregation = role.object.node["aggregationRule"].given {
      // What others aggregate into admin, edit and view is judged where it is written.
      let selectors = aggregation["clusterRoleSelectors"].items
      let labels = selectors.map { Labels($0["matchLabels"]).pairs.map { "\($0.key)=\($0.value)" } }
      let isPlain = selectors.allSatisfy { $0["matchExpressions"].given == nil }
      return isPlain && labels == [[own.selector ?? ""]] ? nil : role
    }
    let known = rules(of: own)
    let added = role.rules.compactMap { $0.beyond(known) }
    return added.isEmpty ? nil : role.keeping(added)
  }

  /// The binding with only the subjects that were added to a default binding; nil if there
  /// are none.
  func additions(to binding: Binding) -> Binding? {
    let place = Place(binding.object)
    guard let own = bindings[place] ?? controllerBinding(at: place),
      own.role == "\(binding.roleKind) \(binding.roleName)"
    else { return binding }
    let added = binding.subjects.filter { !own.subjects.contains($0.words) }
    return added.isEmpty ? nil : binding.keeping(added)
  }

  /// The binding of a controller's account to the role of its name.
  private func controllerBinding(at place: Place) -> OwnBinding? {
    let prefix = Self.controllerPrefix
    guard place.kind == "ClusterRoleBinding", place.name.hasPrefix(prefix),
      roles[Place(kind: "ClusterRole", namespace: "", name: place.name)] != nil
    else { return nil }
    let account = place.name.dropFirst(prefix.count)
    return OwnBinding(
      role: "ClusterRole \(place.name)", subjects: ["ServiceAccount kube-system/\(account)"])
  }
}

extension Binding.Subject {
  var words: String {
    "\(kind) \(isServiceAccount ? (namespace ?? "") + "/" : "")\(name)"
  }
}

extension Role {
  /// Whether it has the name of a default role or binding and grants nothing more.
  public var isWithinBootstrap: Bool {
    BootstrapPolicy.mayHave(role: object.name) && BootstrapPolicy.known.additions(to: self) == nil
  }
}

extension Binding {
  /// Whether it refers to a default role of Kubernetes.
  public var namesBootstrapRole: Bool {
    let namespace = roleKind == "Role" ? object.namespace ?? "" : ""
    let place = BootstrapPolicy.Place(kind: roleKind, namespace: namespace, name: roleName)
    return BootstrapPolicy.known.roles[place] != nil
  }

  /// The ClusterRole of Kubernetes whose name nearly is that of its role. Add-ons begin the names of their
  /// roles with `system:` too, and new releases add controllers.
  public var nearBootstrapRole: String? {
    let prefix = "system:"
    guard roleName.hasPrefix(prefix), roleName.pieces(":").count == 2, !namesBootstrapRole else {
      return nil
    }
    let names = BootstrapPolicy.known.roles.keys.filter {
      $0.kind == roleKind && $0.name.hasPrefix(prefix)
    }
    return nearest(
      to: String(roleName.dropFirst(prefix.count)),
      among: names.map { String($0.name.dropFirst(prefix.count)) }.sorted()
    ).map { prefix + $0 }
  }
}

extension AccessFacts {
  /// All roles except the default ones. Of default roles, only the added rules.
  public var ownRoles: [Role] {
    cluster.cache.ownRoles.value {
      cluster.roles.compactMap {
        $0.isLabelledBootstrap || $0.isWithinBootstrap
          ? BootstrapPolicy.known.additions(to: $0) : $0
      }
    }
  }

  /// All bindings except the default ones. Of default bindings, only the added subjects.
  public var ownBindings: [Binding] {
    cluster.bindings.compactMap {
      $0.isLabelledBootstrap ? BootstrapPolicy.known.additions(to: $0) : $0
    }
  }
}
