import Testing

/// The configurations of some installers do not name the version of Kubernetes.
extension CommandTests {
  @Test(arguments: [
    """
    -- k3s/config.yaml
    cluster-init: true
    tls-san: [api.shop.io]
    kube-apiserver-arg: [feature-gates=⟨APIResponseCompression¦EphemeralContainers⟩=true]
    """,
    """
    -- talos/patch.yaml
    cluster: {apiServer: {extraArgs: {feature-gates: ⟨APIResponseCompression¦EphemeralContainers⟩=true}}}
    """,
    """
    -- kubeadm.yaml
    apiVersion: kubeadm.k8s.io/v1beta3
    kind: ClusterConfiguration
    apiServer: {extraArgs: {feature-gates: ⟨APIResponseCompression¦EphemeralContainers⟩=true}}
    """,
  ])
  func theGivenVersionAppliesToTheirFlags(_ files: String) throws {
    try expectPhraseInSecondVariant(
      "[versions/known-feature-gates]\n" + files, "--kubernetes-version=1.33")
  }

  @Test func theVersionOfAnUpgradePlanAppliesToTheFlagsOfK3s() throws {
    try expectPhraseInSecondVariant(
      """
      [versions/known-feature-gates]
      -- k3s/config.yaml
      cluster-init: true
      tls-san: [api.shop.io]
      kube-apiserver-arg: [feature-gates=EphemeralContainers=true]
      -- plan.yaml
      apiVersion: upgrade.cattle.io/v1
      kind: Plan
      metadata: {name: server}
      spec: {version: v1.⟨25¦33⟩.4+k3s1, upgrade: {image: rancher/k3s-upgrade}}
      """)
  }
}
