import Testing

/// Kubespray's template has fields after the extra arguments.
extension CommandTests {
  @Test(arguments: [
    """
    set kubelet_seccomp_default: true
    -- group_vars/k8s_cluster/main.yml
    kube_network_plugin: calico
    kubelet_seccomp_default: ⟨true¦false⟩
    kubelet_config_extra_args: {seccompDefault: true}
    """,
    """
    kills its pods immediately
    -- group_vars/k8s_cluster/main.yml
    kube_network_plugin: calico
    ⟨kubelet_config_extra_args: {shutdownGracePeriod: 0s}¦kubelet_shutdown_grace_period: 0s⟩
    kubelet_shutdown_grace_period_critical_pods: 0s
    """,
  ])
  func theLastFieldCounts(_ text: String) throws {
    try expectPhraseInSecondVariant(text, "--all")
  }
}
