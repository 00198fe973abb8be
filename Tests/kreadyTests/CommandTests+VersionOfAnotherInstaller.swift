import Testing

extension CommandTests {
  @Test(arguments: [
    """
    sets the feature gate EphemeralContainers
    -- k3s/config.yaml
    cluster-init: true
    tls-san: [api.shop.io]
    kube-apiserver-arg: [feature-gates=EphemeralContainers=true]
    -- cloud/cluster.yaml
    apiVersion: upgrade.cattle.io/v1
    kind: Plan
    metadata: {name: server}
    spec: {version: v1.33.4, upgrade: {image: rancher/⟨rke2¦k3s⟩-upgrade}}
    """,
    """
    sets the feature gate EphemeralContainers
    -- k3s/config.yaml
    cluster-init: true
    tls-san: [api.shop.io]
    kube-apiserver-arg: [feature-gates=EphemeralContainers=true]
    -- cloud/cluster.yaml
    ⟨apiVersion: eksctl.io/v1alpha5
    kind: ClusterConfig
    metadata: {name: shop, version: "1.33"}¦cluster_name: shop
    k3s_version: v1.33.4+k3s1
    masters_pool: {instance_count: 3}⟩
    """,
  ])
  func onlyAVersionOfK3sAppliesToItsFlags(_ text: String) throws {
    try expectPhraseInSecondVariant(text, "--all")
  }
}
