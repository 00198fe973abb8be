import Flags
import Inventory

extension Nodes {
  private static let requestingCertificates = Fix(
    """
    Set serverTLSBootstrap: true, and approve the kubelets' certificate requests (kubectl \
    certificate approve, or an approver); until then, kubectl logs and kubectl exec fail. \
    Alternatively, set tlsCertFile and tlsPrivateKeyFile.
    """,
    .set("rotate-server-certificates", to: "true"))

  static let kubeletServingCertificate = Rule(
    "nodes/kubelet-serving-certificate",
    title: "Kubelets have a serving certificate from a CA",
    problem: "Kubelet uses a self-signed certificate",
    severity: .low,
    why: """
      The API server cannot verify a self-signed kubelet certificate, so an attacker on the \
      network can read kubectl logs and exec traffic. Kubelets use self-signed certificates by \
      default, and metrics-server cannot verify them either.
      """,
    fix: requestingCertificates,
    aliases: [
      "CIS 4.2.9", "C-0181", "KCV-0088", "KCV-0089", "CKV_K8S_148", "kubelet_configure_tls_cert",
    ],
    needs: [.kubelet],
    examples: """
      # passes
      -- KubeletConfiguration --
      serverTLSBootstrap: true
      # fails
      -- ↓KubeletConfiguration --
      """,
    further: """
      # passes
      -- KubeletConfiguration --
      tlsCertFile: /pki/kubelet.crt
      tlsPrivateKeyFile: /pki/kubelet.key
      # fails
      -- KubeletConfiguration --
      serverTLSBootstrap: ↓false
      # not assessed
      w-1$ kubelet --config=/var/lib/kubelet/config.yaml
      # passes: Cluster API writes the file that the kubelet is given
      -- machines.yaml --
      apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
      kind: KubeadmConfig
      metadata: {name: workers}
      spec:
        joinConfiguration: {nodeRegistration: {kubeletExtraArgs: {config: /etc/kubelet.yaml}}}
        files:
        - path: /etc/kubelet.yaml
          content: |
            apiVersion: kubelet.config.k8s.io/v1beta1
            kind: KubeletConfiguration
            serverTLSBootstrap: true
      """,
    judging: \.kubelets
  ) { kubelet, cluster in
    judge("tls-cert-file", of: kubelet) { option in
      if !(option.value ?? "").isEmpty { return .passes }
      let bootstrap = kubelet["rotate-server-certificates"]
      if bootstrap.bool == true { return .passes }
      return .fails(
        "has a self-signed serving certificate, which clients cannot verify",
        at: cluster.place(of: bootstrap, on: kubelet),
        fix: requestingCertificates.requiring(gate: "RotateKubeletServerCertificate", on: kubelet))
    }
  }
}
