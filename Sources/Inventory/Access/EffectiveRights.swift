public import Kubernetes
import Text
import YAML

/// A permission of a running workload, with the binding and the role that grant it.
public struct HeldPower: Sendable {
  public let power: Power
  public let binding: Binding
  /// nil if the role is a default role of Kubernetes that is not in the input.
  public let role: Role?
  public let grant: RoleGrant?
}

extension AccessFacts {
  /// Whether pods of the workload mount an API token. The setting of the pod overrides the one of
  /// its service account. nil if the service account is not known.
  public func mountsToken(_ workload: Workload) -> Bool? {
    if let own = workload.template.spec["automountServiceAccountToken"]?.bool { return own }
    let name = workload.template.serviceAccountName
    guard let account = cluster.referenced("ServiceAccount", name, from: workload.object) else {
      return name == "default" || cluster.isWhole ? true : nil
    }
    return account.node["automountServiceAccountToken"]?.bool ?? true
  }

  /// The bindings of the workload's service account: those that name it, or a group that contains
  /// all service accounts.
  public func bindings(reaching workload: Workload) -> [Binding] {
    var groups = ["system:serviceaccounts", "system:authenticated"]
    if let namespace = workload.namespace { groups.append("system:serviceaccounts:\(namespace)") }
    let byGroup = groups.flatMap { cluster.index.access.bindingsByGroup[$0] ?? [] }
    return bindings(ofAccountOf: workload) + Set(byGroup).sorted().map { cluster.bindings[$0] }
  }

  /// Whether a binding gives this subject cluster-admin in all namespaces.
  public func isAdministrator(_ subject: Binding.Subject) -> Bool {
    cluster.index.access.namesOfAdministrators.contains(subject.words)
  }

  /// The rules of a binding's role; nil unless it is in the input or is a default ClusterRole.
  public func rules(grantedBy binding: Binding) -> [PolicyRule]? {
    if let found = role(of: binding) { return found.rules }
    let place = BootstrapPolicy.Place(kind: binding.roleKind, namespace: "", name: binding.roleName)
    guard BootstrapPolicy.mayHave(role: place.name), let own = BootstrapPolicy.known.roles[place]
    else { return nil }
    var all: [PolicyRule] = BootstrapPolicy.known.rules(of: own)
    // Each of these includes the next.
    for name in ["admin", "edit", "view"].drop(while: { $0 != place.name }) {
      for part in cluster.roles where part.aggregates(to: name) { all += part.rules }
    }
    return all
  }

  /// The risky permissions that the role of a binding grants.
  public func powers(of binding: Binding) -> [Power: RoleGrant?] {
    if let index = roleIndex(of: binding) {
      return cluster.index.access.powers[index].mapValues(Optional.some)
    }
    guard binding.roleKind == "ClusterRole",
      let known = BootstrapPolicy.known.powers(ofClusterRole: binding.roleName)
    else { return [:] }
    return Dictionary(uniqueKeysWithValues: known.map { ($0, nil) })
  }

  /// Whether the binding and the workload belong to the same installation. The input may hold
  /// several installations with service accounts of the same name.
  private func isMeant(_ binding: Binding, for workload: Workload) -> Bool {
    if cluster.isWhole || binding.object.file === workload.object.file { return true }
    if hasOtherMeaning(binding, for: workload) { return false }
    if binding.object.folder == workload.object.folder { return true }
    guard let namespace = workload.namespace else { return false }
    let name = workload.template.serviceAccountName
    if name == "default" {
      // Environments may use one namespace in different clusters.
      let rank = EnvironmentRank(String(binding.object.folder))
      if rank > .unknown, rank != EnvironmentRank(String(workload.object.folder)) { return false }
    }
    // Unrelated installations share the default accounts of these namespaces.
    return (name != "default" || namespace != "default" && namespace != "kube-system")
      && binding.subjects.contains { $0.name == name && $0.namespace == namespace }
  }

  /// Whether the binding's file is an alternative way to install the same software: the workload's
  /// own file binds its service account, or both files contain it.
  private func hasOtherMeaning(_ binding: Binding, for workload: Workload) -> Bool {
    let file = workload.object.file
    if bindings(ofAccountOf: workload).contains(where: { $0.object.file === file }) { return true }
    let accounts = cluster.index.objectsByName[
      "ServiceAccount/\(workload.template.serviceAccountName)"
    ].map {
      cluster.objects[$0].file
    }
    return accounts.contains { $0 === file } && accounts.contains { $0 === binding.object.file }
  }

  /// The permission with which an attacker in the workload controls the cluster, broadest first.
  public func takeover(by workload: Workload) -> HeldPower? {
    // Monitoring agents often have nodes/proxy, which must not hide a more telling power.
    var proxy: HeldPower?
    for binding in bindings(reaching: workload)
    where binding.isClusterWide && isMeant(binding, for: workload) {
      let powers = powers(of: binding)
      for power in Power.allCases where power.takesOver {
        guard let grant = powers[power] else { continue }
        let held = HeldPower(power: power, binding: binding, role: role(of: binding), grant: grant)
        if power != .nodeProxy { return held }
        proxy = proxy ?? held
      }
      if let role = role(of: binding), let grant = tokenOfAdministrator(in: role, for: workload) {
        return HeldPower(power: .tokens, binding: binding, role: role, grant: grant)
      }
    }
    return proxy
  }

  /// The permission to create pods in all namespaces, which can run as any service account
  /// (kubernetes.io, "Role Based Access Control Good Practices").
  public func podCreation(by workload: Workload) -> HeldPower? {
    for binding in bindings(reaching: workload)
    where binding.isClusterWide && isMeant(binding, for: workload) {
      guard let grant = powers(of: binding)[.podCreation] else { continue }
      return HeldPower(power: .podCreation, binding: binding, role: role(of: binding), grant: grant)
    }
    return nil
  }

  /// A rule that creates tokens only for named service accounts, of which one has cluster-admin.
  private func tokenOfAdministrator(in role: Role, for workload: Workload) -> RoleGrant? {
    for rule in role.rules
    where rule.isNarrowed && rule.allows("create") && rule.covers("serviceaccounts/token") {
      let administrator = cluster.index.access.administrators.first {
        $0.isServiceAccount && $0.name != workload.template.serviceAccountName
          && rule.resourceNames.contains($0.name)
      }
      if let administrator {
        return RoleGrant(
          rule: rule,
          words: "create on serviceaccounts/token for \(administrator.name) (cluster-admin)")
      }
    }
    return nil
  }
}

extension Power {
  /// The permission in words, if the rule that grants it is not in the input.
  public var words: String {
    switch self {
    case .everything: "every verb on every resource"
    case .escalation: "escalate and bind on roles"
    case .impersonation: "impersonate on service accounts"
    case .tokens: "create on serviceaccounts/token"
    case .exec: "create on pods/exec"
    case .nodeProxy: "every verb on nodes/proxy"
    case .approval: "update on certificatesigningrequests/approval"
    case .podCreation: "create on pods"
    case .secrets: "get on secrets"
    default: rawValue
    }
  }
}
