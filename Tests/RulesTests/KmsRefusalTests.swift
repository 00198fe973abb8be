import Testing
import Text

/// KMS providers with which the API server exits.
@Suite struct KmsRefusalTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    apiserver/valid-encryption-configuration
    -- EncryptionConfiguration --
    resources:
    - resources: [secrets]
      providers:
      - kms: {apiVersion: v2, name: a⟨, endpoint: "unix:///a"¦⟩}

    apiserver/valid-encryption-configuration
    -- EncryptionConfiguration --
    resources:
    - resources: [secrets]
      providers:
      - kms: {apiVersion: v2, name: a, endpoint: "unix:///a", timeout: ⟨3s¦0s⟩}

    apiserver/valid-encryption-configuration
    -- EncryptionConfiguration --
    resources:
    - resources: [secrets]
      providers:
      - kms: {name: a, endpoint: "unix:///a"}
    -- Pod kube-system/kube-apiserver --
    spec.containers:
    - name: kube-apiserver
      image: registry.k8s.io/kube-apiserver:v1.⟨28¦29⟩.4
      command: [kube-apiserver, --etcd-servers=https://a:2379,
        --encryption-provider-config=/a.yaml]

    apiserver/valid-encryption-configuration
    -- EncryptionConfiguration --
    resources:
    - resources: [secrets]
      providers:
      - kms: {name: a, endpoint: "unix:///a"}
    -- Pod kube-system/kube-apiserver --
    spec.containers:
    - name: kube-apiserver
      image: registry.k8s.io/kube-apiserver:v1.29.4
      command: [kube-apiserver, --etcd-servers=https://a:2379,
        --encryption-provider-config=/a.yaml⟨, --feature-gates=KMSv1=true¦⟩]

    apiserver/valid-encryption-configuration
    -- EncryptionConfiguration --
    resources:
    - resources: [secrets]
      providers:
      - kms: {name: a, endpoint: "unix:///a"}
    -- Pod kube-system/kube-apiserver --
    spec.containers:
    - name: kube-apiserver
      image: registry.k8s.io/kube-apiserver:v1.34.3
      command: [kube-apiserver, --etcd-servers=https://a:2379,
        --encryption-provider-config=/a.yaml, "--feature-gates=kube:KMSv1=⟨true¦false⟩"]
    """
}
