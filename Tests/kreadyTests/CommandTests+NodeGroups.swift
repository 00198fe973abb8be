import Testing

/// Kubelet settings for some of the nodes.
extension CommandTests {
  @Test(arguments: [
    """
    requests on port 10255
    -- cluster.yaml
    apiVersion: eksctl.io/v1alpha5
    kind: ClusterConfig
    metadata: {name: shop}
    nodeGroups: [{name: web, kubeletExtraConfig: {readOnlyPort: ⟨0¦10255⟩}}]
    """,
    """
    requests on port 10255
    -- k0sctl.yaml
    apiVersion: k0sctl.k0sproject.io/v1beta1
    kind: Cluster
    metadata: {name: shop}
    spec:
      hosts: [{role: worker, installFlags: [--profile=⟨batch¦web⟩]}]
      k0s: {config: {spec: {workerProfiles: [{name: web, values: {readOnlyPort: 10255}}]}}}
    """,
    """
    requests on port 10255
    -- k0sctl.yaml
    apiVersion: k0sctl.k0sproject.io/v1beta1
    kind: Cluster
    metadata: {name: shop}
    spec:
      hosts: [{role: worker, installFlags: ["--kubelet-extra-args=--⟨read-only-port¦v⟩=0"]}]
      k0s: {config: {spec: {workerProfiles: [{name: default, values: {readOnlyPort: 10255}}]}}}
    """,
    """
    requests on port 10255
    -- join.yaml
    apiVersion: kubeadm.k8s.io/v1beta3
    kind: JoinConfiguration
    nodeRegistration: {kubeletExtraArgs: {read-only-port: "⟨0¦10255⟩"}}
    """,
  ])
  func kubeletsOfGroupsAreRead(_ text: String) throws {
    try expectPhraseInSecondVariant(text, "--all")
  }
}
