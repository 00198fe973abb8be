import Flags
import Inventory

extension TLS {
  static let kubeletClientCertificate = Rule(
    "tls/kubelet-client-certificate",
    title: "The API server authenticates to kubelets with a certificate",
    problem: "API server has no client certificate for kubelets",
    severity: .high,
    why: """
      Without a client certificate, kubelets treat the API server as an anonymous user. Then \
      kubectl logs and kubectl exec fail, or all kubelets have to allow anonymous requests.
      """,
    fix: Fix(
      """
      Use a certificate issued by the kubelets' client CA. First bind its user to the ClusterRole \
      system:kubelet-api-admin. Then set --kubelet-client-certificate and --kubelet-client-key to \
      the certificate and its key.
      """,
      .set("kubelet-client-certificate"),
      .set("kubelet-client-key"),
      with: [
        // kops `nodeup/pkg/model/kube_apiserver.go`; older releases ask `UseSecureKubelet` first.
        .kops: """
        Set spec.kubelet.anonymousAuth: false in the Cluster, so that kops issues the certificate. \
        This locks out anonymous clients of the kubelets, such as old monitoring agents. Then run \
        kops update cluster --yes and kops rolling-update cluster --yes.
        """
      ]),
    aliases: ["CIS 1.2.4", "C-0116", "KCV-0005", "CKV_K8S_72"],
    needs: [.apiServer],
    examples: """
      # passes
      cp-1$ kube-apiserver --kubelet-client-certificate=/pki/kubelet-client.crt \
      --kubelet-client-key=/pki/kubelet-client.key
      # fails
      cp-1$ ↓kube-apiserver --secure-port=6443
      """,
    judging: \.apiServers
  ) { server, _ in
    let missing = ["kubelet-client-certificate", "kubelet-client-key"].filter { !server.has($0) }
    if missing.isEmpty { return .passes }
    let flags = missing.map { "--\($0)" }.joined(separator: " or ")
    return server.verdictOnAbsence(.fails("has no \(flags)"))
  }
}
