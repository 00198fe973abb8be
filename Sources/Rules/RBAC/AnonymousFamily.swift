import Flags
import Inventory
import Kubernetes
import Text
import YAML

/// How to limit the anonymous requests of an API server to the paths that need them.
struct AnonymousLimit {
  private let installer: Installer?
  /// Whether kubeadm set the host up: `kubeadm join` reads the ConfigMap cluster-info, and the
  /// kubelet probes the static pods, both with anonymous requests.
  private let usesKubeadm: Bool
  /// The feature gate AnonymousAuthConfigurableEndpoints is enabled by default since 1.32.
  private let hasConditions: Bool
  private let isVersionKnown: Bool
  /// Another file in its place would lock out the users of the issuers in it.
  private let hasFile: Bool
  private let hasFlag: Bool
  /// That of an AuthenticationConfiguration: v1 exists since Kubernetes 1.34.
  private let apiVersion: String

  init(_ server: Component, in cluster: Cluster) {
    installer = cluster.installer
    let makers: Set<Installer> = [.kubeadm, .kubespray, .clusterAPI, .kind, .minikube, .kubicorn]
    usesKubeadm =
      cluster.installers.contains { makers.contains($0.installer) }
      || cluster.host(named: server.host)?.runsKubeadmControlPlane == true
    let version = server.version ?? cluster.version
    isVersionKnown = version != nil
    hasFile = server.has("authentication-config")
    hasFlag = server["anonymous-auth"].isSet
    hasConditions = version.map { $0 >= Version(major: 1, minor: 32) } ?? true
    apiVersion = "apiserver.config.k8s.io/" + (version?.minor ?? 0 >= 34 ? "v1" : "v1beta1")
  }

  var fix: Fix {
    switch (hasConditions, usesKubeadm) {
    case (true, _) where installer == .kubespray:
      return """
        With Kubespray 2.31 or later, set kube_apiserver_use_authentication_config_file: true and \
        kube_apiserver_authentication_config_anonymous: \(anonymous) in group_vars. This turns \
        kube_oidc_auth off: move its settings to kube_apiserver_authentication_config_jwt. Then run \
        ansible-playbook upgrade-cluster.yml with the current kube_version.
        """
    // They then pass --anonymous-auth=false, and the API server refuses that beside a file with
    // `anonymous` (siderolabs/talos#11324, k0sproject/k0s#7961).
    case (true, _) where hasFlag && [.talos, .k0s].contains(installer):
      return """
        First check that no health check of a load balancer and no OIDC discovery needs anonymous \
        requests; if one does, waive the finding. Then remove anonymous-auth from the API server's \
        extraArgs, and apply the change one host at a time.
        """
    case (true, _) where hasFile:
      let next = hasFlag ? "Remove --anonymous-auth, and" : "Then"
      return """
        On Kubernetes 1.32 and later, set anonymous: \(anonymous) in the existing \
        AuthenticationConfiguration, and keep its other settings. \(next) \
        restart the API servers one at a time.
        """
    case (true, _):
      return Fix(
        """
        Set --authentication-config to a file with apiVersion: \(apiVersion), kind: \
        AuthenticationConfiguration and anonymous: \(anonymous). Remove --anonymous-auth.
        """, .set("authentication-config")
      ).adding(
        isVersionKnown
          ? nil
          : "Before Kubernetes 1.32, the API server does not start with this configuration. Run kready with --kubernetes-version to check."
      )
    case (false, true):
      return """
        Upgrade to a supported version: from 1.32 on, --authentication-config can limit anonymous \
        requests to certain paths. Until then, keep anonymous requests enabled: kubeadm needs them \
        to join hosts and for its probes. Do not bind other roles to system:anonymous or \
        system:unauthenticated.
        """
    case (false, false):
      return Fix(
        """
        First change the API server's health checks to authenticate or to check only the TCP port. \
        Then set --anonymous-auth=false.
        """, .set("anonymous-auth", to: "false"))
    }
  }

  private var anonymous: String {
    let paths =
      ["/livez", "/readyz", "/healthz"]
      + (usesKubeadm ? ["/api/v1/namespaces/kube-public/configmaps/cluster-info"] : [])
    let conditions = paths.map { "{path: \($0)}" }.joined(separator: ", ")
    return "{enabled: true, conditions: [\(conditions)]}"
  }
}
