import Testing

/// Advice names the place whose value counts.
extension CommandTests {
  @Test func kubeadmChangesAFlagAsAFlag() throws {
    try expectPhraseInSecondVariant(
      """
      {name: read-only-port, value: "0"} in kubeletExtraArgs
      -- kubeadm.yaml
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: ClusterConfiguration
      kubernetesVersion: v1.35.2
      ---
      apiVersion: kubelet.config.k8s.io/v1beta1
      kind: KubeletConfiguration
      readOnlyPort: 10255
      ---
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: InitConfiguration
      nodeRegistration: {kubeletExtraArgs: [{name: ⟨max-open-files¦read-only-port⟩, value: "10255"}]}
      """, "--all")
  }

  @Test func aFlagOnAHostIsChangedThere() throws {
    try expectPhraseInSecondVariant(
      """
      set --read-only-port=0 in the kubelet's flags
      -- kubeadm.yaml
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: ClusterConfiguration
      kubernetesVersion: v1.35.2
      -- hosts/w-1/etc/systemd/system/kubelet.service
      [Service]
      ExecStart=/usr/bin/kubelet --read-only-port=⟨0¦10255⟩
      """, "--all")
  }

  @Test func talosChangesAFlagAsAFlag() throws {
    try expectPhraseInSecondVariant(
      """
      read-only-port: 0 in machine.kubelet.extraArgs
      -- worker.yaml
      version: v1alpha1
      cluster: {controlPlane: {endpoint: "https://10.0.0.1:6443"}}
      machine:
        type: worker
        kubelet: {⟨extraConfig: {readOnlyPort¦extraArgs: {read-only-port⟩: 10255}}
      """, "--all")
  }

  @Test func kubesprayChangesAFlagAsAFlag() throws {
    try expectPhraseInSecondVariant(
      """
      --read-only-port=0 in kubelet_custom_flags
      -- group_vars/k8s_cluster/main.yml
      kube_network_plugin: calico
      kube_version: 1.35.2
      ⟨kube_read_only_port: 10255¦kubelet_custom_flags: [--read-only-port=10255]⟩
      """, "--all")
  }

  @Test func freeArgumentsOverrideVariables() throws {
    try expectPhraseInSecondVariant(
      """
      readOnlyPort: 0 in kubelet_config_extra_args
      -- group_vars/k8s_cluster/main.yml
      kube_network_plugin: calico
      kube_version: 1.35.2
      ⟨kube_read_only_port: 10255¦kubelet_config_extra_args: {readOnlyPort: 10255}⟩
      """, "--all")
  }

  @Test func adviceNamesTheListInUse() throws {
    try expectPhraseInSecondVariant(
      """
      edit kube_feature_gates
      -- group_vars/k8s_cluster/main.yml
      kube_network_plugin: calico
      kube_version: 1.35.2
      ⟨kube_apiserver_feature_gates¦kube_feature_gates⟩: [AllAlpha=true]
      """, "--all")
  }
}
