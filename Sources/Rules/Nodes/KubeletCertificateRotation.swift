import Certificates
import Flags
import Inventory
import Text

extension Nodes {
  static let kubeletCertificateRotation = Rule(
    "nodes/kubelet-certificate-rotation",
    title: "Kubelets rotate their client certificates",
    problem: "Client certificate rotation is off",
    severity: .high, urgency: .dated,
    why: """
      When its client certificate expires, a kubelet can no longer connect to the API server, and \
      the node becomes NotReady. The certificate is valid for one year, so all nodes that joined \
      on the same day fail together. Renewal requests are approved if the group system:nodes is \
      bound to the ClusterRole \
      system:certificates.k8s.io:certificatesigningrequests:selfnodeclient. To sign them, the \
      controller manager needs --cluster-signing-cert-file and --cluster-signing-key-file.
      """,
    fix: Fix(
      """
      Set rotateCertificates: true in the KubeletConfiguration, or --rotate-certificates=true if \
      the kubelet has no --config; the default is false. Without \
      kubeadm, also check that the kubelets' CSRs are approved and signed (see kready explain \
      nodes/kubelet-certificate-rotation).
      """,
      .set("rotate-certificates", to: "true")),
    aliases: [
      "CIS 4.2.10", "C-0182", "KCV-0090", "CKV_K8S_149", "kubelet_enable_client_cert_rotation",
    ],
    needs: [.kubelet],
    examples: """
      # passes
      -- KubeletConfiguration --
      rotateCertificates: true
      # fails
      -- KubeletConfiguration --
      rotateCertificates: ↓false
      """,
    further: """
      # passes
      w-1$ kubelet --rotate-certificates
      # fails
      -- ↓KubeletConfiguration --
      # not assessed
      w-1$ kubelet --config=/var/lib/kubelet/config.yaml
      # not applicable: k3s and RKE2 renew the certificates of a node when they start
      -- hosts/w-1/etc/rancher/k3s/config.yaml --
      server: https://api.example:6443
      # not applicable
      -- KubeletConfiguration --
      -- cluster.yaml --
      apiVersion: kops.k8s.io/v1alpha2
      kind: Cluster
      metadata: {name: shop.example.com}
      spec: {kubernetesVersion: 1.33.2}
      # not applicable: the kubelet authenticates with a plugin of the cloud provider
      -- KubeletConfiguration --
      -- hosts/w-1/var/lib/kubelet/kubeconfig --
      apiVersion: v1
      kind: Config
      clusters:
      - name: kubernetes
        cluster: {server: https://A1B2.gr7.eu-west-1.eks.amazonaws.com}
      users:
      - name: kubelet
        user:
          exec:
            apiVersion: client.authentication.k8s.io/v1beta1
            command: /usr/bin/aws-iam-authenticator
      """,
    judging: \.kubelets
  ) { kubelet, cluster in
    // k3s and RKE2 renew certificates at every start, within 120 days before they expire
    // (https://docs.k3s.io/cli/certificate). kops-controller signs them for 455 to 485 days when
    // nodeup requests them, and nothing approves requests from kubelets
    // (cmd/kops-controller/pkg/server/server.go).
    let renewing: [Installer?] = [.k3s, .rke2, .kops]
    let usesPlugin = cluster.kubeconfigs.contains { kubeconfig in
      kubeconfig.host == kubelet.host && kubeconfig.users.contains(where: \.usesPlugin)
        && !kubeconfig.isOfPerson
    }
    // On EKS, kubelets authenticate with IAM.
    if usesPlugin || cluster.managedControlPlane == .eks || renewing.contains(cluster.installer) {
      return .notApplicable
    }
    return judge("rotate-certificates", of: kubelet) { option in
      if option.bool == true { return .passes }
      let own = cluster.certificates.filter { use in
        use.host == kubelet.host
          && use.certificate.subject.commonName?.hasPrefix("system:node:") == true
      }.max { $0.certificate.notAfter < $1.certificate.notAfter }
      // Some installations sign it for as long as the cluster will last.
      if let own, own.certificate.notAfter.days(since: cluster.now) > 3 * 365 {
        return .notApplicable
      }
      let mayBootstrap = kubelet["bootstrap-kubeconfig"].isSet || !kubelet.showsCommandLine
      let duration: Double =
        cluster.controllerManagers.first?["cluster-signing-duration"].seconds ?? 0
      let lastsLong = own == nil && mayBootstrap && duration / 86_400 > 3 * 365
      let reason = option.isSet ? "is false" : "is not set"
      return .fails(
        "does not renew its client certificate: rotateCertificates \(reason)",
        at: cluster.place(of: option, on: kubelet),
        related: own.map {
          [Related("the certificate, valid until \($0.certificate.notAfter.date)", at: $0.location)]
        } ?? []
      ).mitigated(by: lastsLong ? "certificates are signed for more than three years" : nil)
    }
  }
}

extension Kubeconfig {
  /// Whether it is in a home directory, where no component reads it.
  var isOfPerson: Bool { location.path.holds("/.kube/") }
}
