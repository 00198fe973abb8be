public import Kubernetes
import Text

/// What a role allows if it applies to kube-system.
public struct SystemRights: Sendable {
  public let grantsEverything: Bool
  public let writesWorkloads: Bool
  /// Whether it can change workloads or the settings of the cluster, enter pods or create tokens.
  public let writes: Bool
  public let readsSecrets: Bool

  init(_ rules: [PolicyRule]) {
    let writesWorkloads = rules.contains(where: \.writesWorkloads)
    self.writesWorkloads = writesWorkloads
    grantsEverything = rules.contains(where: \.grantsEverything)
    writes =
      writesWorkloads || rules.contains(where: Self.changesClusterSettings)
      || !Role.powers(of: rules, among: [.exec, .tokens]).isEmpty
    readsSecrets = rules.contains { $0.grant(of: .secrets) != nil }
  }

  /// On EKS, aws-auth can put anyone in the group system:masters. A new Secret can be a
  /// bootstrap token (kubernetes.io/docs/reference/access-authn-authz/bootstrap-tokens).
  private static func changesClusterSettings(_ rule: PolicyRule) -> Bool {
    if rule.covers("secrets"), !rule.isNarrowed,
      !rule.granted(["create", "update", "patch"]).isEmpty
    {
      return true
    }
    return rule.covers("configmaps") && !rule.granted(["update", "patch"]).isEmpty
      && (!rule.isNarrowed || rule.resourceNames.contains("aws-auth"))
  }
}

extension AccessFacts {
  /// Those of the binding's role; none if it is not in the input.
  public func systemRights(of binding: Binding) -> SystemRights {
    guard let role = roleIndex(of: binding) else { return SystemRights([]) }
    return cluster.index.access.systemRights[role].value {
      SystemRights(cluster.index.access.rules[role])
    }
  }
}
