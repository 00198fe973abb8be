import Testing

/// Variables that only older releases of Kubespray have.
extension CommandTests {
  @Test func fieldsForWorkersMayOverrideVariables() throws {
    try expectPhraseInSecondVariant(
      """
      requests on port 10255
      -- group_vars/k8s_cluster/main.yml
      kube_network_plugin: calico
      kube_version: ⟨v1.30.4¦v1.31.4⟩
      kube_read_only_port: 10255
      kubelet_node_config_extra_args: {readOnlyPort: 0}
      """, "--all")
  }
}
