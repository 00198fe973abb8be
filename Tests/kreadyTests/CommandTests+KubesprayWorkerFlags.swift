import Testing

/// Flags that older releases of Kubespray give to workers.
extension CommandTests {
  @Test(arguments: [
    """
    --read-only-port=0 in kubelet_node_custom_flags
    -- group_vars/k8s_cluster/main.yml
    kube_network_plugin: calico
    kube_version: ⟨v1.29.5¦v1.28.6⟩
    kubelet_node_custom_flags: [--read-only-port=10255]
    """,
    """
    requests on port 10255
    -- group_vars/k8s_cluster/main.yml
    kube_network_plugin: calico
    kube_version: ⟨v1.30.4¦v1.31.4⟩
    kube_read_only_port: 10255
    kubelet_node_custom_flags: [--read-only-port=0]
    """,
  ])
  func flagsForWorkersDependOnTheRelease(_ text: String) throws {
    try expectPhraseInSecondVariant(text, "--all")
  }
}
