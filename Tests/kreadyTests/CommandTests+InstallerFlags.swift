import Foundation
import Testing

/// How the flags in the files of installers are read.
extension CommandTests {
  /// Kubespray's template has fields after the extra arguments.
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

  /// Flags that older releases of Kubespray give to workers.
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

  /// Kubelet settings for some of the nodes.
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

  /// Variables that only older releases of Kubespray have.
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

  /// Talos does not let its user replace some arguments of etcd.
  @Test(arguments: [
    """
    refuses it as an extra argument
    -- talos/patch.yaml
    cluster: {etcd: {extraArgs: {⟨advertise¦listen⟩-client-urls: "https://10.0.0.2:2379"}}}
    """,
    """
    is cleared when the host restarts
    -- controlplane.yaml
    version: v1alpha1
    machine: {type: controlplane}
    cluster: {etcd: {extraArgs: {⟨data¦wal⟩-dir: /run/etcd}}}
    """,
  ])
  func talosRefusesEtcdArguments(_ text: String) throws {
    try expectPhraseInSecondVariant(text, "--all")
  }

  /// A flag is reported once for each place where it is written.
  @Test(arguments: [
    """
    read-only port is open (2)
    -- control-plane.yaml
    apiVersion: controlplane.cluster.x-k8s.io/v1beta1
    kind: KubeadmControlPlane
    metadata: {name: shop}
    spec:
      kubeadmConfigSpec:
        initConfiguration: {nodeRegistration: {kubeletExtraArgs: &flags {read-only-port: "10255"}}}
        joinConfiguration:
          nodeRegistration:
            kubeletExtraArgs: {⟨<<: *flags¦read-only-port: "10255"⟩, max-pods: "90"}
    """
  ])
  func anAnchorIsOnePlace(_ text: String) throws {
    try expectPhraseInSecondVariant(text, "--all")
  }

  @Test(arguments: [("v1.27.3", "{}", true), ("v1.35.2", "{insecure-port: '0'}", false)])
  func onlyTheUsersOwnFlagIsToBeRemoved(version: String, flags: String, isOfTalos: Bool) throws {
    let machine = """
      version: v1alpha1
      machine: {type: controlplane}
      cluster: {etcd: {}}
      ---
      apiVersion: v1alpha1
      kind: KubeAPIServerConfig
      image: kube-apiserver:\(version)
      extraArgs: \(flags)
      """
    try write(machine, "in/cp.yaml")
    let report = try run("audit", "in", "--now", "2027-01-01", "-o", "json").out
    #expect(report.contains("which does not exist in"))
    #expect(report.contains("Talos sets this flag itself") == isOfTalos)
  }

  @Test(arguments: ["talosctl gen config with your patches", "the Talos machine configuration of"])
  func aTalosPatchNeedsItsMachineConfiguration(_ phrase: String) throws {
    try expectPhraseInSecondVariant(
      """
      \(phrase)
      -- patch.yaml
      ⟨{apiVersion: v1, kind: Namespace, metadata: {name: shop}}¦machine:
        time: {servers: [ntp.example.com]}
      cluster:
        proxy: {disabled: true}⟩
      """)
  }
}
