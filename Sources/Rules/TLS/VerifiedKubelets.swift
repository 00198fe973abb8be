import Certificates
import Flags
import Inventory
import Text

extension TLS {
  static let verifiedKubelets = Rule(
    "tls/verified-kubelets",
    title: "The API server verifies kubelet certificates",
    problem: "Kubelet certificates are not verified",
    severity: .medium,
    why: """
      An attacker who hijacks an unverified kubelet's address can read and modify kubectl logs, \
      exec and port-forward traffic.
      """,
    fix: Fix(
      """
      Run an approver such as kubelet-csr-approver (by default, node names must resolve in DNS). \
      Set serverTLSBootstrap: true in the kubelet configuration on one node, restart the kubelet, \
      and check that kubectl logs works there. Repeat this on the other nodes, and set it for new \
      ones (kubeadm: the kubelet-config ConfigMap). Only then set --kubelet-certificate-authority \
      to the CA that signs these certificates, usually ca.crt; otherwise kubectl logs and exec fail.
      """,
      .set("kubelet-certificate-authority")),
    aliases: [
      "CIS 1.2.5", "C-0117", "KCV-0006", "CKV_K8S_73", "api_server_kubelet_certificate_authority",
    ],
    needs: [.apiServer],
    examples: """
      # passes
      cp-1$ kube-apiserver --kubelet-certificate-authority=/pki/ca.crt
      # fails
      cp-1$ ↓kube-apiserver --secure-port=6443
      """,
    further: """
      # fails: another CA signs their certificates
      cp-1$ kube-apiserver ↓--kubelet-certificate-authority=/pki/kubelets.crt
      cp-1$ kube-controller-manager --cluster-signing-cert-file=/pki/ca.crt
      w-1$ kubelet --rotate-server-certificates=true
      -- hosts/cp-1/pki/ca.crt --
      <authority.crt>
      -- hosts/cp-1/pki/kubelets.crt --
      <narrow-root.crt>
      # passes
      cp-1$ kube-apiserver --kubelet-certificate-authority=/pki/kubelets.crt
      cp-1$ kube-controller-manager --cluster-signing-cert-file=/pki/ca.crt
      w-1$ kubelet --rotate-server-certificates=true
      -- hosts/cp-1/pki/ca.crt --
      <authority.crt>
      -- hosts/cp-1/pki/kubelets.crt --
      <authority.crt>
      """,
    judging: \.apiServers
  ) { server, cluster in
    if server.has("kubelet-certificate-authority") {
      return untrustedSigner(of: server, in: cluster) ?? .passes
    }
    let fix: Fix? =
      cluster.kopsSigns(forKubeletsOf: server)
      ? fixWithKops : cluster.installer == .talos ? fixWithTalos(cluster) : nil
    return server.verdictOnAbsence(
      .fails("has no --kubelet-certificate-authority", fix: fix))
  }

  /// With serverTLSBootstrap, the controller manager signs the certificates of kubelets.
  private static func untrustedSigner(of server: Component, in cluster: Cluster) -> Verdict? {
    guard let manager = cluster.host(named: server.host)?.component(.kubeControllerManager),
      !manager["controllers"].list.contains(where: { $0.hasPrefix("-") && $0.holds("signing") }),
      cluster.kubelets.contains(where: {
        $0["rotate-server-certificates"].bool == true && !$0.has("tls-cert-file")
      })
    else { return nil }
    let own = manager["cluster-signing-kubelet-serving-cert-file"]
    let flag = own.isSet ? own : manager["cluster-signing-cert-file"]
    let trusted: [CertificateRole] = cluster.certificateRoles.filter {
      $0.flag == "kube-apiserver kubelet-certificate-authority" && $0.component?.host == server.host
    }
    guard !trusted.isEmpty,
      let signer = cluster.trust.certificateFile(at: flag.value, on: server.host),
      signer.certificate.isSelfIssued,
      !trusted.contains(where: { $0.use.certificate.subject == signer.certificate.subject })
    else { return nil }
    // Then the signer is what has to change: tls/trusted-signer.
    if !own.isSet, flag.value == server["requestheader-client-ca-file"].value,
      flag.value != server["client-ca-file"].value
    {
      return .reportedElsewhere
    }
    return .fails(
      "does not trust the CA that signs kubelet certificates, so kubectl logs and exec fail",
      at: server["kubelet-certificate-authority"].location,
      related: [Related("signing CA", at: signer.location)],
      fix: Fix(
        "Set --kubelet-certificate-authority to a file that contains the CA in the controller manager's --\(flag.name).",
        .set("kubelet-certificate-authority")))
  }

  /// nodeup/pkg/model/kubelet.go, buildKubeletServingCertificate.
  private static let fixWithKops: Fix = """
    Set spec.kubeAPIServer.kubeletCertificateAuthority: /srv/kubernetes/ca.crt in the Cluster \
    (kops edit cluster). Then run kops update cluster --yes and kops rolling-update cluster --yes. \
    This needs nodes that kops 1.22 or newer has created; with older ones, kubectl logs and exec \
    fail.
    """

  /// talos internal/app/machined/pkg/controllers/k8s/control_plane_static_pod.go: the CA is in the
  /// folder of secrets that the pod mounts.
  private static func fixWithTalos(_ cluster: Cluster) -> Fix {
    // Talos rejects the old section beside the document that replaces it.
    let isGenerated = cluster.hasTalosDocuments && cluster.talosConfigurations.isEmpty
    func section(_ old: String, _ kind: String) -> String {
      isGenerated || !cluster.configurations(kind).isEmpty ? kind : old
    }
    let kubelet = section("machine.kubelet", "KubeletConfig")
    let server = section("cluster.apiServer", "KubeAPIServerConfig")
    return Fix(
      """
      Check that all nodes have rotate-server-certificates: true in \(kubelet).extraArgs, and that \
      an approver such as kubelet-serving-cert-approver runs. Only then set \
      kubelet-certificate-authority: /system/secrets/kubernetes/kube-apiserver/ca.crt in \
      \(server).extraArgs; otherwise kubectl logs and kubectl exec fail.
      """)
  }
}

extension Cluster {
  /// Since 1.19 kops issues the certificates of kubelets; before that, each kubelet signed its own.
  fileprivate func kopsSigns(forKubeletsOf server: Component) -> Bool {
    guard installer == .kops else { return false }
    let version = server.version ?? version
    return version.map { $0 >= Version(major: 1, minor: 19) } ?? true
  }
}
