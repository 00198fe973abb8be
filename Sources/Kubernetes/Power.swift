import Text

/// A permission that lets its holder do more harm than its task needs.
public enum Power: String, Sendable, CaseIterable, Hashable {
  case everything, escalation, impersonation, tokens, exec, nodeProxy, approval
  case podCreation, secrets, bindings, portForward, webhooks, volumes, endpoints, statuses
  case deletion, settings, namedNodeProxy

  /// Whether it gives control of any pod, identity or role in the cluster.
  public var takesOver: Bool {
    switch self {
    case .everything, .escalation, .impersonation, .tokens, .exec, .nodeProxy, .approval: true
    default: false
    }
  }
}

extension Power {
  /// A grant of a ClusterRole with its scope: `create on pods in all namespaces`. Cluster-scoped
  /// resources have no namespace to name.
  public static func reaching(_ grant: String) -> String {
    let resource = grant.pieces(" ").last.map(String.init) ?? ""
    let name = resource.pieces("/").first.map(String.init) ?? ""
    let isClusterScoped =
      clusterScoped.contains(name) || grant.hasPrefix("impersonate") || name == "cluster-admin"
    return isClusterScoped ? grant : "\(grant) in all namespaces"
  }

  private static let clusterScoped: Set<String> = [
    "nodes", "persistentvolumes", "certificatesigningrequests", "clusterroles",
    "clusterrolebindings", "namespaces", "customresourcedefinitions",
    "mutatingwebhookconfigurations", "mutatingadmissionpolicies",
    "mutatingadmissionpolicybindings", "validatingwebhookconfigurations",
    "validatingadmissionpolicies", "validatingadmissionpolicybindings",
  ]
}

extension PolicyRule {
  static let rbacGroup = "rbac.authorization.k8s.io"

  /// Whether it allows to change every resource of the core group at least: whoever may patch any
  /// workload runs programs with any account.
  public var grantsEverything: Bool {
    resources.contains("*") && resourceNames.isEmpty
      && (verbs.contains("*") || verbs.contains("patch") || verbs.contains("update"))
      && (apiGroups.contains("*") || apiGroups.contains(""))
  }

  /// `every verb` or `get, patch`.
  public var verbsInWords: String {
    verbs.contains("*") ? "every verb" : verbs.joined(separator: ", ")
  }

  /// Whether it names all resources with `*`.
  public var namesEverything: Bool { resources.contains("*") }

  /// Whether `everything` covers it, or `secrets` because it only reads, so that the other powers do not
  /// report it again. Neither covers writing to `*` of one group, such as `apps`.
  private var isJudgedAsAWhole: Bool {
    namesEverything && covers("secrets")
      && (grantsEverything || granted(["create", "update", "patch"]).isEmpty)
  }

  /// Whether it is judged as a whole, and the power is a part of that.
  public func includesInWildcard(_ power: Power) -> Bool {
    guard isJudgedAsAWhole, !isNarrowed else { return false }
    if power == .exec || power == .nodeProxy { return grantsEverything || allows("get") }
    return plainGrant(of: power) != nil || grant(of: power) != nil
  }

  /// Which of the verbs are granted, in the order given; all of them for `*`.
  public func granted(_ wanted: [String]) -> [String] { wanted.filter(allows) }

  /// Whether it is limited to named objects.
  public var isNarrowed: Bool { !resourceNames.isEmpty }

  /// The power in words, such as `create on pods/exec`; nil when the rule does not give it.
  ///
  /// A rule that is limited to named objects gives none, unless it names a role, group or user that may do anything,
  /// or a node.
  /// Approval also needs a rule for signers.
  public func grant(of power: Power) -> String? {
    if isNarrowed {
      if power == .escalation, resourceNames.contains("cluster-admin"), allows("bind"),
        covers("clusterroles", in: Self.rbacGroup)
      {
        return "bind on the ClusterRole cluster-admin"
      }
      // A kubelet authorizes requests with its node's name (`pkg/kubelet/server/auth.go`).
      if power == .namedNodeProxy, resources.contains("nodes/proxy"), covers("nodes/proxy"),
        !verbs.isEmpty
      {
        return "access to \(resourceNames.joined(separator: ", ")) through nodes/proxy"
      }
      guard power == .impersonation, allows("impersonate") else { return nil }
      // Kubernetes, kubeadm and OpenShift bind cluster-admin to these.
      let administrators = [
        ("group", "system:masters"), ("group", "system:cluster-admins"),
        ("group", "kubeadm:cluster-admins"), ("user", "system:admin"),
      ]
      let named = administrators.filter { covers($0 + "s") && resourceNames.contains($1) }
      return named.isEmpty
        ? nil : "impersonate on " + named.map { "the \($0) \($1)" }.joined(separator: " and ")
    }
    switch power {
    case .everything:
      guard grantsEverything else { return nil }
      return "\(verbsInWords) on every \(apiGroups.contains("*") ? "" : "core ")resource"
    case .escalation: return escalation
    case .impersonation: return impersonation
    case .exec: return entering
    case .nodeProxy:
      guard covers("nodes/proxy"), !isJudgedAsAWhole, !verbs.isEmpty else { return nil }
      let shown = verbs.contains("*") ? ["every verb"] : verbs
      return "\(shown.joined(separator: ", ")) on nodes/proxy"
    case .secrets: return grant(["get", "list", "watch"], on: ["secrets"])
    default:
      let isCovered = power == .deletion ? grantsEverything : isJudgedAsAWhole
      return isCovered ? nil : plainGrant(of: power)
    }
  }

  private func plainGrant(of power: Power) -> String? {
    guard let (verbs, places) = Self.plainPowers[power] else { return nil }
    for (group, resources) in places {
      if let found = grant(verbs, on: resources, in: group) { return found }
    }
    return nil
  }

  /// Whether it allows to create or change any workload of a kind, and so to run programs with its account.
  public var writesWorkloads: Bool {
    guard !isNarrowed, let places = Self.plainPowers[.podCreation]?.on else { return false }
    return places.contains { place -> Bool in
      // The containers of a Job are immutable (Kubernetes, `validatePodTemplateUpdate`).
      let mutable: [String] = place.1.filter { $0 != "jobs" }
      return grant(["create"], on: place.1, in: place.0) != nil
        || grant(["update", "patch"], on: mutable, in: place.0) != nil
    }
  }

  /// The same through a RoleBinding, which grants nothing on ClusterRoleBindings.
  public func grantInNamespace(of power: Power) -> String? {
    guard let whole = grant(of: power) else { return nil }
    guard power == .bindings, let verbs = Self.plainPowers[power]?.verbs else { return whole }
    return grant(verbs, on: ["rolebindings"], in: Self.rbacGroup)
  }

  private static let writing = ["create", "update", "patch", "delete"]

  private static let plainPowers: [Power: (verbs: [String], on: [(String, [String])])] = [
    .tokens: (["create"], [("", ["serviceaccounts/token"])]),
    .approval: (
      ["update", "patch"], [("certificates.k8s.io", ["certificatesigningrequests/approval"])]
    ),
    .podCreation: (
      ["create"],
      [
        ("", ["pods", "replicationcontrollers"]),
        ("apps", ["deployments", "daemonsets", "statefulsets", "replicasets"]),
        ("batch", ["jobs", "cronjobs"]),
      ]
    ),
    .bindings: (
      ["create", "update", "patch"], [(rbacGroup, ["clusterrolebindings", "rolebindings"])]
    ),
    .portForward: (["create", "get"], [("", ["pods/portforward"])]),
    .webhooks: (
      writing,
      [
        (
          "admissionregistration.k8s.io",
          [
            "mutatingwebhookconfigurations", "validatingwebhookconfigurations",
            "mutatingadmissionpolicies", "mutatingadmissionpolicybindings",
            "validatingadmissionpolicies", "validatingadmissionpolicybindings",
          ]
        )
      ]
    ),
    .volumes: (["create"], [("", ["persistentvolumes"])]),
    .endpoints: (
      writing, [("", ["endpoints"]), ("discovery.k8s.io", ["endpointslices"])]
    ),
    // Without the subresource, the API server ignores changes to the status (kubernetes
    // `pkg/registry/core/node/strategy.go`, PrepareForUpdate).
    .statuses: (["update", "patch"], [("", ["nodes/status", "pods/status", "services/status"])]),
    .deletion: (
      ["deletecollection", "delete"],
      [
        ("", ["namespaces", "persistentvolumes", "persistentvolumeclaims"]),
        ("apiextensions.k8s.io", ["customresourcedefinitions"]),
      ]
    ),
    .settings: (["update", "patch"], [("", ["configmaps"])]),
  ]

  /// `create, patch on pods`, of the first resource that is covered.
  private func grant(_ wanted: [String], on resources: [String], in group: String = "")
    -> String?
  {
    guard let resource = resources.first(where: { covers($0, in: group) }) else { return nil }
    let verbs = granted(wanted)
    return verbs.isEmpty ? nil : "\(verbs.joined(separator: ", ")) on \(resource)"
  }

  private var escalation: String? {
    let roles = ["clusterroles", "roles"].filter { covers($0, in: Self.rbacGroup) }
    let verbs = granted(["escalate", "bind"])
    guard let first = roles.first, !verbs.isEmpty else { return nil }
    return "\(verbs.joined(separator: " and ")) on \(roles.count == 2 ? "roles" : first)"
  }

  private var impersonation: String? {
    let core = ["users", "groups", "serviceaccounts"].filter { covers($0) }
    let extra = ["uids", "userextras"].filter { covers($0, in: "authentication.k8s.io") }
    let identities = core + extra
    guard !identities.isEmpty, allows("impersonate") else { return nil }
    // Operators use `*` on service accounts to manage them; `edit` allows nearly the same.
    if identities == ["serviceaccounts"], !verbs.contains("impersonate") { return nil }
    if core.isEmpty { return nil }
    return "impersonate on \(identities.joined(separator: ", "))"
  }

  private var entering: String? {
    if isJudgedAsAWhole { return nil }
    for resource in ["pods/exec", "pods/attach"] where covers(resource) {
      // A websocket client sends GET, which RBAC sees as the verb get.
      if let verb = granted(["create", "get"]).first { return "\(verb) on \(resource)" }
    }
    guard covers("pods/ephemeralcontainers") else { return nil }
    return granted(["update", "patch"]).first.map { "\($0) on pods/ephemeralcontainers" }
  }
}

extension Role {
  /// Which of the `wanted` powers the rules give, with the rule and its words.
  public static func powers(
    of rules: [PolicyRule], among wanted: [Power] = Power.allCases
  ) -> [Power: (rule: PolicyRule, grant: String)] {
    var found: [Power: (rule: PolicyRule, grant: String)] = [:]
    for rule in rules {
      for power in wanted where found[power] == nil {
        if let grant = rule.grant(of: power) { found[power] = (rule, grant) }
      }
    }
    // kubernetes `plugin/pkg/admission/certificates/approval`: the signer must be allowed too.
    if found[.approval] != nil, !rules.contains(where: \.approvesClients) {
      found[.approval] = nil
    }
    return found
  }
}

extension PolicyRule {
  /// Whether it allows approval for a signer whose certificates authenticate any API user.
  fileprivate var approvesClients: Bool {
    guard covers("signers", in: "certificates.k8s.io"), allows("approve") else { return false }
    return resourceNames.isEmpty
      || resourceNames.contains {
        ["*", "kubernetes.io/*", "kubernetes.io/kube-apiserver-client"].contains($0)
      }
  }
}
