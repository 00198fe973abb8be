import Flags
import Inventory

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
    judging: \.apiServers
  ) { server, cluster in
    if server.has("kubelet-certificate-authority") { return .passes }
    let fix: Fix? =
      cluster.kopsSigns(forKubeletsOf: server)
      ? fixWithKops : cluster.installer == .talos ? fixWithTalos(cluster) : nil
    return server.verdictOnAbsence(
      .fails("has no --kubelet-certificate-authority", fix: fix))
  }

  /// nodeup/pkg/model/kubelet.go, buildKubeletServingCertificate.
  private static let fixWithKops: Fix = """
    Set spec.kubeAPIServer.kubeletCertificateAuthority: /srv/kubernetes/ca.crt in the Cluster \
    (kops edit cluster). Then run kops update cluster --yes and kops rolling-update cluster --yes. \
    With kops, kubelets already have certificates from this CA.
    """

  /// talos internal/app/machined/pkg/controllers/k8s/control_plane_static_pod.go: the CA is in the
  /// folder of secrets that the pod mounts.
  private static func fixWithTalos(_ cluster: Cluster) -> Fix {
    // Talos rejects the old section beside the document that replaces it.
    func section(_ old: String, _ kind: String) -> String {
      cluster.configurations(kind).isEmpty ? old : kind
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
