import Foundation
import Testing

/// Which Kubernetes version applies to the flags in the files of an installer.
extension CommandTests {
  /// The configurations of some installers do not name the version of Kubernetes.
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

  @Test(arguments: [
    """
    sets the feature gate EphemeralContainers
    -- berlin/k3s/config.yaml
    cluster-init: true
    tls-san: [berlin.shop.io]
    kube-apiserver-arg: [feature-gates=EphemeralContainers=true]
    -- paris/k3s/config.yaml
    cluster-init: true
    tls-san: [paris.shop.io]
    -- ⟨paris¦berlin⟩/upgrades/plan.yaml
    apiVersion: upgrade.cattle.io/v1
    kind: Plan
    metadata: {name: server}
    spec: {version: v1.33.4+k3s1, upgrade: {image: rancher/k3s-upgrade}}
    """,
    """
    sets the feature gate EphemeralContainers
    -- berlin/group_vars/servers/k3s.yml
    extra_server_args: --kube-apiserver-arg=feature-gates=EphemeralContainers=true
    -- ⟨paris¦berlin⟩/group_vars/all.yml
    k3s_version: v1.33.4+k3s1
    """,
    """
    [versions/known-flags]
    -- inventories/berlin.yml
    k3s_cluster:
      vars:
        k3s_version: v1.⟨33¦25⟩.4+k3s1
        extra_server_args: --kube-apiserver-arg=authentication-config=/etc/login.yaml
    -- inventories/paris.yml
    k3s_cluster:
      vars: {k3s_version: v1.25.4+k3s1}
    """,
  ])
  func flagsAreJudgedByTheVersionOfTheirOwnCluster(_ text: String) throws {
    try expectPhraseInSecondVariant(text)
  }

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

  @Test func oneLineWithAnOldPatchIsOneFinding() throws {
    let text = """
      clusterName: shop
      kubernetesVersion: v1.35.0
      endpoint: https://10.0.1.10:6443
      nodes:
      - {hostname: cp-1, ipAddress: 10.0.1.11, controlPlane: true}
      - {hostname: w-1, ipAddress: 10.0.1.12}
      """
    try write(text, "in/talconfig.yaml")
    let lines = try run("audit", "in", "--now", "2027-01-01", "-o", "lines").out
    #expect(lines.components(separatedBy: "[versions/supported-patch]").count == 2)
  }
}
