import Inventory

extension RBAC {
  static let authorizationMode = Rule(
    "rbac/authorization-mode",
    title: "The API server authorizes requests",
    problem: "Every request is allowed",
    severity: .critical,
    why: """
      With AlwaysAllow, every authenticated user and every pod has full access to the cluster. \
      AlwaysAllow is also the default if no authorization mode is set.
      """,
    fix: Fix(
      """
      \(beforeRBAC) Then set --authorization-mode=Node,RBAC.
      """,
      .set("authorization-mode", to: "Node,RBAC")),
    aliases: ["CIS 1.2.6", "C-0118", "KCV-0007", "CKV_K8S_74", "api_server_auth_mode_no_aa"],
    needs: [.apiServer],
    examples: """
      # passes
      cp-1$ kube-apiserver --authorization-mode=Node,RBAC
      # fails
      cp-1$ kube-apiserver ↓--authorization-mode=AlwaysAllow
      """,
    further: """
      # passes
      cp-1$ kube-apiserver --authorization-config=/etc/kubernetes/authorization.yaml
      -- hosts/cp-1/etc/kubernetes/authorization.yaml --
      apiVersion: apiserver.config.k8s.io/v1
      kind: AuthorizationConfiguration
      authorizers: [{type: Node, name: node}, {type: RBAC, name: rbac}]
      # fails
      cp-1$ ↓kube-apiserver --secure-port=6443
      # not assessed
      cp-1$ kube-apiserver --authorization-config=/etc/kubernetes/authorization.yaml
      # not assessed: the flags are in a file that is not in the input
      -- hosts/cp-1/etc/systemd/system/kube-apiserver.service --
      [Service]
      EnvironmentFile=/etc/kubernetes/apiserver
      ExecStart=/usr/bin/kube-apiserver $KUBE_API_ARGS
      """,
    judging: \.apiServers
  ) { server, cluster in
    switch Authorizers(of: server, in: cluster) {
    case .listed(let types, let place):
      let hasFile = types.contains("Webhook") || types.contains("ABAC")
      return types.contains("AlwaysAllow")
        ? .fails(
          "allows every request (AlwaysAllow)", at: place,
          fix: server.authorizersFix ?? (hasFile ? fixBesideOtherModes : nil))
        : .passes
    case .none:
      return .fails("allows every request, because --authorization-mode is not set")
    case .unknown(let missing):
      return .notAssessed(missing: missing.need)
    }
  }

  static let beforeRBAC: String = """
    Create roles and bindings for all users and applications that use the API, because RBAC denies \
    everything else. Kubelets must authenticate as system:node:NAME in the group system:nodes. \
    kube-controller-manager needs --use-service-account-credentials=true.
    """

  /// The API server does not start with the file of a mode that is not in the list.
  private static let fixBesideOtherModes: Fix = Fix(
    """
    \(beforeRBAC) Then remove AlwaysAllow from --authorization-mode, keep the other modes, and add \
    Node and RBAC if they are missing.
    """, .set("authorization-mode"))
}
