import Testing
import Text

/// Repositories keep templates, scripts and personal files beside the settings of a control plane.
@Suite struct ControlPlaneRepositoryTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    network/agreeing-ranges partial
    -- east.yaml --
    apiVersion: kubeadm.k8s.io/v1beta4
    kind: ClusterConfiguration
    clusterName: east
    networking: {podSubnet: 10.1.0.0/16, serviceSubnet: 10.2.0.0/16}
    -- west.yaml --
    apiVersion: kubeadm.k8s.io/v1beta4
    kind: ClusterConfiguration
    clusterName: ⟨west¦east⟩
    networking: {serviceSubnet: 10.1.0.0/16}

    network/separate-ranges partial
    -- east.yaml --
    apiVersion: kubeadm.k8s.io/v1beta4
    kind: ClusterConfiguration
    clusterName: east
    networking: {podSubnet: 10.1.0.0/16, serviceSubnet: 10.2.0.0/16}
    -- west.yaml --
    apiVersion: kubeadm.k8s.io/v1beta4
    kind: ClusterConfiguration
    clusterName: ⟨west¦east⟩
    networking: {serviceSubnet: 10.1.0.0/16}

    apiserver/valid-encryption-configuration
    -- encryption.yaml --
    apiVersion: apiserver.config.k8s.io/v1
    kind: EncryptionConfiguration
    resources:
    - resources: [secrets]
      providers:
      - secretbox:
          keys: ⟨${ALL_KEYS}¦[]⟩

    network/cluster-domain
    -- dns.yaml --
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: coredns, namespace: kube-system}
    data:
      Corefile: |
        .:53 {
          kubernetes ⟨OUR_ZONE¦shop.local⟩
        }
    -- hosts/w-1/ps.txt --
    kubelet --cluster-domain=cluster.local

    tls/certificates-valid mitigated
    -- rke2/config.yaml --
    tls-san: [api.example.com]
    -- ⟨laptop.yaml¦scheduler.conf⟩ --
    apiVersion: v1
    kind: Config
    clusters: [{name: a, cluster: {server: "https://api.example.com"}}]
    users: [{name: a, user: {client-certificate-data: <expired.crt>}}]

    nodes/kubelet-certificate-rotation mitigated
    -- hosts/cp-1/ps.txt --
    kube-controller-manager --cluster-signing-duration=⟨50000¦5000⟩h
    kubelet --bootstrap-kubeconfig=/etc/join.conf --rotate-certificates=false

    tls/no-authority-keys
    -- .gitignore --
    *.log
    -- edge/shop.key --
    <private.key>
    -- edge/⟨shop¦rootCA⟩.crt --
    -----BEGIN CERTIFICATE-----
    MIIBODCB3qADAgECAgEBMAoGCCqGSM49BAMCMBsxGTAXBgNVBAMMEHNob3AuZXhh
    bXBsZS5jb20wHhcNMjUwMTAxMDAwMDAwWhcNMzUwMTAxMDAwMDAwWjAbMRkwFwYD
    VQQDDBBzaG9wLmV4YW1wbGUuY29tMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAE
    xQ8o6tXNJopNXRLh6B+fQE3upfB4cpkkJCSq2S1R2iQ+hvFfyBoZx5ei77jynuDp
    m6f5ZTu27QBQeZez/+Ih5KMTMBEwDwYDVR0TAQH/BAUwAwEB/zAKBggqhkjOPQQD
    AgNJADBGAiEA/3UIP9zd7FpPj0WIBJWgtejzQka/oEUvH5lZe3TWPZoCIQD1chqT
    B/yvARAYXOVMN/t5zcMnXTYpg2ao2k1SryKpqQ==
    -----END CERTIFICATE-----

    tls/no-committed-key-files
    -- .gitignore --
    *.log
    -- edge/shop.key --
    <private.key>
    -- edge/⟨rootCA¦shop⟩.crt --
    -----BEGIN CERTIFICATE-----
    MIIBODCB3qADAgECAgEBMAoGCCqGSM49BAMCMBsxGTAXBgNVBAMMEHNob3AuZXhh
    bXBsZS5jb20wHhcNMjUwMTAxMDAwMDAwWhcNMzUwMTAxMDAwMDAwWjAbMRkwFwYD
    VQQDDBBzaG9wLmV4YW1wbGUuY29tMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAE
    xQ8o6tXNJopNXRLh6B+fQE3upfB4cpkkJCSq2S1R2iQ+hvFfyBoZx5ei77jynuDp
    m6f5ZTu27QBQeZez/+Ih5KMTMBEwDwYDVR0TAQH/BAUwAwEB/zAKBggqhkjOPQQD
    AgNJADBGAiEA/3UIP9zd7FpPj0WIBJWgtejzQka/oEUvH5lZe3TWPZoCIQD1chqT
    B/yvARAYXOVMN/t5zcMnXTYpg2ao2k1SryKpqQ==
    -----END CERTIFICATE-----

    tls/certificates-valid
    -- hosts/w-1/var/lib/kubelet/pki/⟨kubelet¦chain⟩.crt --
    <server.crt>
    -----BEGIN CERTIFICATE-----
    MIIBOTCB4KADAgECAgEBMAoGCCqGSM49BAMCMBwxGjAYBgNVBAMMEXctMS1jYUAx
    NzM1Njg5NjAwMB4XDTI1MDEwMTAwMDAwMFoXDTI2MDEwMTAwMDAwMFowHDEaMBgG
    A1UEAwwRdy0xLWNhQDE3MzU2ODk2MDAwWTATBgcqhkjOPQIBBggqhkjOPQMBBwNC
    AARfC3Cgx8pWNwS7Ovc2ajB6KZHHLcbJ+2n0vMucIXXKb5PJMk6ukKG7Mv+PkjU1
    SUfS2nyMScsPBfYrWlQvxEkCoxMwETAPBgNVHRMBAf8EBTADAQH/MAoGCCqGSM49
    BAMCA0gAMEUCIFGVs/mHbeCv1s1OD5NT8IUeb1VJ9Chtw5/+cb91e2Q9AiEA3P/Q
    nmK8aHqRY67NjYkHfS3wjKH/jHdREvySxsx80+8=
    -----END CERTIFICATE-----

    apiserver/encryption-at-rest partial
    -- k3s/config.yaml --
    tls-san: [api.example.com]
    -- setup.sh --
    export INSTALL_K3S_EXEC="server ⟨--secrets-encryption¦--node-name=a⟩"
    sh ./install.sh

    versions/known-admission-plugins partial
    -- cluster.yaml --
    apiVersion: kops.k8s.io/v1alpha2
    kind: Cluster
    metadata: {name: shop.example.com}
    spec:
      kubernetesVersion: 1.33.2
      kubeAPIServer: {admissionControl: [⟨NodeRestriction¦PodSecurityPolicy⟩]}

    apiserver/audit-log partial
    -- cluster.yaml --
    apiVersion: ⟨other¦kops⟩/v1alpha2
    kind: Cluster
    metadata: {name: shop.example.com}
    spec: {kubernetesVersion: 1.33.2}
    """
}
