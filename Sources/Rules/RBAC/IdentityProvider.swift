import Flags
import Inventory
import Kubernetes
import YAML

extension RBAC {
  static let identityProvider = Rule(
    "rbac/identity-provider",
    title: "Users log in through an identity provider",
    problem: "No identity provider",
    severity: .medium,
    why: """
      Without an identity provider, users log in with client certificates, which cannot be \
      revoked, or with tokens from a file. People who leave keep access until their certificate \
      expires.
      """,
    fix: Fix(
      """
      Set --authentication-config to a file with a jwt issuer, and bind roles to the identity \
      provider's groups. Without such a file, set --oidc-issuer-url, --oidc-client-id and \
      --oidc-groups-claim instead.
      """,
      .set("authentication-config")),
    aliases: [
      "CIS 3.1.1", "CIS 3.1.2", "idp_is_configured", "AAD",
    ],
    needs: [.apiServer, .roles],
    examples: """
      -- ClusterRoleBinding --
      subjects: [{kind: User, name: alice@example.com}]
      cp-1$ ↓kube-apiserver --client-ca-file=/pki/ca.crt
      # passes
      cp-1$ kube-apiserver --oidc-issuer-url=https://id.example.com --oidc-client-id=kubernetes
      # fails
      """,
    further: """
      # not applicable: this user is a component, not a person
      -- ClusterRoleBinding --
      subjects: [{kind: User, name: system:kube-scheduler}]
      # not applicable: k3s creates this user
      -- ClusterRoleBinding --
      subjects: [{kind: User, name: k3s-cloud-controller-manager}]
      # not assessed: the file may only limit anonymous requests
      cp-1$ kube-apiserver --authentication-config=/etc/kubernetes/authentication.yaml
      """,
    judging: \.apiServers
  ) { server, cluster in
    let user = cluster.access.ownBindings.lazy.flatMap(\.subjects).first {
      $0.kind == "User" && !$0.name.hasPrefix("system:") && !technicalUsers.contains($0.name)
    }
    guard let user else { return .notApplicable }
    let flags = ["oidc-issuer-url", "authentication-token-webhook-config-file"]
    if flags.contains(where: server.has) { return .passes }
    if server.has("authentication-config") {
      guard let file = cluster.authentication(of: server) else {
        return .notAssessed(
          missing: .other("the AuthenticationConfiguration file of kube-apiserver"))
      }
      // The file may only limit anonymous requests.
      if !file.node["jwt"].items.isEmpty { return .passes }
    }
    // Talos refuses the flags beside this document.
    let hasDocument = !cluster.configurations("KubeAuthenticationConfig").isEmpty
    return server.verdictOnAbsence(
      .fails(
        "has no identity provider, but roles are bound to users",
        related: [Related("a binding to a user", at: user.location)],
        fix: hasDocument
          ? issuerWithTalos : cluster.installer == .kubespray ? issuerWithKubespray : nil))
  }

  /// Only Kubespray 2.31 and later can write the file.
  private static let issuerWithKubespray: Fix = """
    In group_vars, set kube_oidc_auth: true, kube_oidc_url, kube_oidc_client_id and \
    kube_oidc_groups_claim. If kube_apiserver_use_authentication_config_file is true, add the issuer to \
    kube_apiserver_authentication_config_jwt instead. Then run ansible-playbook upgrade-cluster.yml with \
    the current kube_version, and bind roles to the identity provider's groups.
    """

  private static let issuerWithTalos: Fix = """
    Add an issuer to configuration.jwt of the KubeAuthenticationConfig, and bind roles to the \
    identity provider's groups.
    """

  /// User names that installers give to components and to their own administrator.
  private static let technicalUsers: Set<String> = [
    "kube-apiserver-kubelet-client", "kubernetes", "kubelet", "kube-apiserver", "kubernetes-admin",
    "admin", "kubecfg", "kube-proxy", "kops", "kubelet-api", "apiserver", "kube-worker",
    "k3s-cloud-controller-manager", "rke2-cloud-controller-manager",
  ]
}
