import Testing

extension CommandTests {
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
}
