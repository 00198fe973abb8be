import Testing
import Text

/// An installer's configuration that names no host.
@Suite struct InstalledFailoverTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    ha/valid-leader-election partial
    apiVersion: kubeadm.k8s.io/v1beta3
    kind: ClusterConfiguration
    scheduler: {extraArgs: {leader-elect-retry-period: ⟨2s¦9s⟩}}

    ha/leader-election-timings partial
    -- talos/patch.yaml --
    cluster: {scheduler: {extraArgs: {leader-elect-lease-duration: ⟨30s¦5m⟩}}}

    ha/leader-election partial
    apiVersion: controlplane.cluster.x-k8s.io/v1beta1
    kind: KubeadmControlPlane
    metadata: {name: shop}
    spec:
      replicas: ⟨1¦3⟩
      kubeadmConfigSpec: {clusterConfiguration: {scheduler: {extraArgs: {leader-elect: "false"}}}}

    ha/lease-endpoint-reconciler partial
    -- k0sctl.yaml --
    apiVersion: k0sctl.k0sproject.io/v1beta1
    kind: Cluster
    metadata: {name: shop}
    spec:
      hosts: [{role: controller}, {role: ⟨worker¦controller⟩}]
      k0s: {config: {spec: {api: {extraArgs: {endpoint-reconciler-type: master-count}}}}}
    """
}
