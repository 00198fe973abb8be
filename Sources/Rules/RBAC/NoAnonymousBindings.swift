import Inventory
import Kubernetes
import Text

extension RBAC {
  static let noAnonymousBindings = Rule(
    "rbac/no-anonymous-bindings",
    title: "Unauthenticated users have only the default permissions",
    problem: "Unauthenticated users have extra permissions",
    severity: .critical,
    why: """
      Anyone who can reach the API server has the permissions of system:anonymous and \
      system:unauthenticated, without logging in.
      """,
    fix: """
      Give clients that need access a service account or a client certificate, then remove the \
      subject from the binding.
      """,
    aliases: [
      "C-0262", "KSV-0122", "BindingsToSystemAnonymous", "disable_anonymous_access_cluster_roles",
      "disable_anonymous_access_roles", "unauthenticated-subject-access", "RBAC007",
      "disable_anonymous_access_*",
    ],
    needs: [.roles],
    examples: """
      # fails
      -- ClusterRoleBinding team --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
      subjects:
      - kind: Group
        name: ↓system:unauthenticated
      # passes
      -- ClusterRoleBinding team --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
      subjects: [{kind: Group, name: developers}]
      # fails, mitigated: the role only reads custom resources
      -- ClusterRole menus --
      rules: [{apiGroups: [shop.example.com], resources: [menus], verbs: [get, list]}]
      -- ClusterRoleBinding menus --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: menus}
      subjects: [{kind: User, name: ↓"system:anonymous"}]
      # fails, mitigated: the role only reads metrics
      -- ClusterRole metrics --
      rules: [{nonResourceURLs: [/metrics], verbs: [get]}]
      -- ClusterRoleBinding metrics --
      roleRef: {kind: ClusterRole, name: metrics}
      subjects: [{kind: User, name: ↓"system:anonymous"}]
      # fails, mitigated: it only publishes the images of one OpenShift project
      -- RoleBinding --
      roleRef: {kind: ClusterRole, name: "system:image-puller"}
      subjects: [{kind: Group, name: ↓"system:unauthenticated"}]
      """,
    further: """
      # fails
      -- ClusterRoleBinding team --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
      subjects:
      - kind: User
        name: ↓system:anonymous
      # passes: Kubernetes creates this binding
      -- ClusterRoleBinding --
      roleRef:
        apiGroup: rbac.authorization.k8s.io
        kind: ClusterRole
        name: system:public-info-viewer
      subjects: [{kind: Group, name: system:unauthenticated}]
      # fails: someone has added permissions to the default role
      -- ClusterRole system:public-info-viewer --
      rules:
      - nonResourceURLs: [/healthz, /livez, /readyz, /version, /version/]
        verbs: [get]
      - apiGroups: [""]
        resources: [nodes]
        verbs: [get, list]
      -- ClusterRoleBinding --
      roleRef:
        apiGroup: rbac.authorization.k8s.io
        kind: ClusterRole
        name: system:public-info-viewer
      subjects:
      - kind: Group
        name: ↓system:unauthenticated
      # passes: anyone may ask what they themselves may do, as with system:basic-user
      -- ClusterRole review --
      rules:
      - apiGroups: [authorization.k8s.io]
        resources: [selfsubjectaccessreviews, selfsubjectrulesreviews]
        verbs: [create, get]
      -- ClusterRoleBinding review --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: review}
      subjects: [{kind: User, name: system:anonymous}]
      # passes: kubeadm creates this binding for joining hosts
      -- RoleBinding kube-public/kubeadm:bootstrap-signer-clusterinfo --
      roleRef:
        apiGroup: rbac.authorization.k8s.io
        kind: Role
        name: kubeadm:bootstrap-signer-clusterinfo
      subjects: [{kind: User, name: system:anonymous}]
      # passes: kubeadm join reads this ConfigMap
      -- Role kube-public/info --
      rules: [{apiGroups: [""], resources: [configmaps], resourceNames: [cluster-info], verbs: [get]}]
      -- RoleBinding kube-public/info --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: info}
      subjects: [{kind: User, name: "system:anonymous"}]
      # passes: OpenShift needs it for the webhooks that start builds
      -- RoleBinding --
      roleRef: {kind: ClusterRole, name: "system:webhook"}
      subjects: [{kind: Group, name: "system:unauthenticated"}]
      # not assessed: roles outside the input may be aggregated into it
      -- ClusterRoleBinding --
      subjects: [{kind: User, name: "system:anonymous"}]
      -- ClusterRole --
      aggregationRule.clusterRoleSelectors: [{matchLabels: {to: watcher}}]
      -- ClusterRole health --
      metadata.labels: {to: watcher}
      rules: [{nonResourceURLs: [/healthz], verbs: [get]}]
      """,
    judging: \.bindings
  ) { binding, cluster in
    let all: [Binding.Subject] = binding.subjects.filter {
      ($0.kind == "User" && $0.name == "system:anonymous") || $0.group == "system:unauthenticated"
    }
    guard let anonymous = all.first else { return .passes }
    if isDiscovery(binding, in: cluster) {
      let isOpen = cluster.access.role(of: binding).map { mayLackParts($0, in: cluster) } ?? false
      return isOpen ? .notAssessed(missing: .roles) : .passes
    }
    let limit: String? = cluster.access.role(of: binding).flatMap(Self.limit)
    return .fails(
      "grants \(binding.roleKind) \(binding.roleName) to anyone who can reach the API server (\(anonymous.name))",
      at: anonymous.location, fix: limit == nil ? nil : fixForPublicData
    ).covering(places: all.map { $0.location })
      .listing(binding.details(ofRules: cluster.access.role(of: binding)?.rules)).mitigated(
        by: publishesImages(binding)
          ? "it only publishes the images of one OpenShift project"
          : limit)
  }

  private static let fixForPublicData: Fix = """
    If this data is meant to be public, waive the finding. Otherwise, give its clients a service \
    account or a client certificate, then remove the subject from the binding.
    """

  /// OpenShift, "Allowing pods to reference images across projects".
  static func publishesImages(_ binding: Binding) -> Bool {
    !binding.isClusterWide && binding.roleKind == "ClusterRole"
      && ["system:image-puller", "registry-viewer"].contains(binding.roleName)
  }

  /// Why the role gives little away, as it reads after "because".
  private static func limit(of role: Role) -> String? {
    if onlyReadsCustomResources(role) { return "the role only reads custom resources" }
    return onlyReadsMetrics(role) ? "the role only reads metrics" : nil
  }

  private static func onlyReadsMetrics(_ role: Role) -> Bool {
    !role.rules.isEmpty
      && role.rules.allSatisfy { rule in
        rule.resources.isEmpty && rule.verbs == ["get"]
          && rule.nonResourceURLs.allSatisfy { $0.hasPrefix("/metrics") || isPublicPath($0) }
      }
  }

  private static func onlyReadsCustomResources(_ role: Role) -> Bool {
    !role.rules.isEmpty
      && role.rules.allSatisfy { rule in
        rule.nonResourceURLs.isEmpty && !rule.namesEverything
          && rule.verbs.allSatisfy(["get", "list", "watch"].contains)
          && rule.apiGroups.allSatisfy { $0.holds(".") && !$0.hasSuffix(".k8s.io") }
      }
  }

  /// Whether a binding grants only what clients need before they authenticate.
  static func isDiscovery(_ binding: Binding, in cluster: Cluster) -> Bool {
    let name = binding.roleName
    if binding.roleKind == "ClusterRole", discoveryRoles.contains(name) {
      // Someone may have added permissions to the role.
      guard let role = cluster.access.role(of: binding) else { return true }
      if role.isWithinBootstrap { return true }
    }
    if binding.roleKind == "ClusterRole", openRolesOfOpenShift.contains(name),
      cluster.access.role(of: binding)?.rules.contains(where: { $0.covers("secrets") }) != true
    {
      return true
    }
    if name == "kubeadm:bootstrap-signer-clusterinfo", binding.object.namespace == "kube-public" {
      return true
    }
    guard let role = cluster.access.role(of: binding), !role.rules.isEmpty else { return false }
    return role.rules.allSatisfy { rule in
      asksAboutItself(rule) || readsClusterInfo(rule) && binding.object.namespace == "kube-public"
        || rule.resources.isEmpty && rule.verbs.allSatisfy { $0 == "get" || $0 == "head" }
          && rule.nonResourceURLs.allSatisfy(isPublicPath)
    }
  }

  /// The roles that `bootstrappolicy/policy.go` binds, or used to bind, to all users or to all
  /// service accounts.
  private static let discoveryRoles = [
    "system:public-info-viewer", "system:discovery", "system:basic-user",
    "system:service-account-issuer-discovery", "system:openshift:public-info-viewer",
    "system:cluster-trust-bundle-discovery",
  ]

  /// OpenShift binds them to unauthenticated users before 4.16, and documents how to do so since ("Adding
  /// unauthenticated groups to cluster roles"). A build webhook has a secret in its URL.
  private static let openRolesOfOpenShift = [
    "system:webhook", "system:oauth-token-deleter", "system:scope-impersonation",
    "self-access-reviewer",
  ]

  /// Whether it allows only to ask who one is and what one may do, as `system:basic-user` does, or
  /// to log in with Pinniped.
  private static func asksAboutItself(_ rule: PolicyRule) -> Bool {
    let reviews = [
      "selfsubjectaccessreviews", "selfsubjectrulesreviews", "selfsubjectreviews",
      "tokencredentialrequests", "whoamirequests",
    ]
    return !rule.resources.isEmpty && rule.nonResourceURLs.isEmpty
      && rule.resources.allSatisfy(reviews.contains)
  }

  /// kubeadm publishes this ConfigMap, so that nodes can join with a token.
  private static func readsClusterInfo(_ rule: PolicyRule) -> Bool {
    rule.resources == ["configmaps"] && rule.resourceNames == ["cluster-info"]
      && rule.verbs.allSatisfy(["get", "list", "watch"].contains)
  }

  private static func isPublicPath(_ path: String) -> Bool {
    let open = [
      "/healthz", "/livez", "/readyz", "/version", "/.well-known", "/openid/v1/jwks", "/openapi",
      "/api", "/apis",
    ]
    return open.contains { path == $0 || path.hasPrefix($0 + "/") }
  }
}
