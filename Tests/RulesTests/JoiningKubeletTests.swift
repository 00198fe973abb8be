import Testing
import Text

/// Each run of kubeadm gives the kubelet its own flags.
@Suite struct JoiningKubeletTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    nodes/kubelet-authorization partial
    apiVersion: controlplane.cluster.x-k8s.io/v1beta1
    kind: KubeadmControlPlane
    metadata: {name: shop}
    spec:
      kubeadmConfigSpec:
        initConfiguration: {nodeRegistration: {kubeletExtraArgs: {v: "2"}}}
        joinConfiguration: {nodeRegistration: {kubeletExtraArgs: {authorization-mode: ⟨Webhook¦AlwaysAllow⟩}}}

    nodes/no-read-only-port partial
    -- kubeadm.yaml --
    apiVersion: kubeadm.k8s.io/v1beta3
    kind: ClusterConfiguration
    -- join⟨-dev¦⟩.yaml --
    apiVersion: kubeadm.k8s.io/v1beta3
    kind: JoinConfiguration
    nodeRegistration: {kubeletExtraArgs: {read-only-port: "10255"}}
    """
}
