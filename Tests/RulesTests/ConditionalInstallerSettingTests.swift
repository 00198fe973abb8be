import Testing
import Text

/// A setting counts only if the installer passes it on to a program that runs.
@Suite struct ConditionalInstallerSettingTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    network/kube-proxy-mode partial
    -- cluster.yaml --
    apiVersion: kops.k8s.io/v1alpha2
    kind: Cluster
    metadata: {name: shop.example.com}
    spec:
      kubernetesVersion: 1.35.2
      kubeProxy: {proxyMode: ipvs⟨, enabled: false¦⟩}

    nodes/kube-proxy-metrics partial
    -- cluster.yaml --
    apiVersion: kops.k8s.io/v1alpha2
    kind: Cluster
    metadata: {name: shop.example.com}
    spec:
      kubernetesVersion: 1.35.2
      kubeProxy: {metricsBindAddress: ⟨127.0.0.1¦0.0.0.0⟩}

    network/kube-proxy-mode partial
    -- controlplane.yaml --
    version: v1alpha1
    machine: {type: controlplane, kubelet: {image: "ghcr.io/siderolabs/kubelet:v1.35.2"}}
    cluster:
      controlPlane: {endpoint: "https://10.0.0.1:6443"}
      proxy: {mode: ipvs, disabled: ⟨true¦false⟩}

    nodes/kube-proxy-metrics partial
    -- controlplane.yaml --
    version: v1alpha1
    machine: {type: controlplane, kubelet: {image: "ghcr.io/siderolabs/kubelet:v1.35.2"}}
    cluster:
      controlPlane: {endpoint: "https://10.0.0.1:6443"}
      proxy: {extraArgs: {metrics-bind-address: "⟨127.0.0.1¦0.0.0.0⟩:10249"}}

    network/kube-proxy-mode partial
    -- group_vars/k8s_cluster/main.yml --
    kube_version: 1.35.2
    kube_proxy_mode: ipvs
    kube_proxy_remove: ⟨true¦false⟩

    network/kube-proxy-mode partial
    -- group_vars/k8s_cluster/main.yml --
    kube_version: 1.35.2
    kube_proxy_mode: ipvs
    cilium_kube_proxy_replacement: ⟨strict¦partial⟩
    kube_network_plugin: cilium

    network/kube-proxy-mode partial
    -- group_vars/k8s_cluster/main.yml --
    kube_version: 1.35.2
    kube_proxy_⟨strict_arp: true¦mode: ipvs⟩

    versions/known-flags partial
    -- cp-1/etc/rancher/k3s/config.yaml --
    cluster-init: true
    kube-apiserver-arg: [advertise-⟨port¦prot⟩=443]

    nodes/swap partial
    -- group_vars/k8s_cluster/main.yml --
    kube_version: 1.35.2
    kubelet_swap_behavior: UnlimitedSwap
    ⟨kubelet_max_pods: 90¦kubelet_fail_swap_on: false⟩

    nodes/graceful-node-shutdown partial
    -- cluster.yaml --
    apiVersion: kops.k8s.io/v1alpha2
    kind: Cluster
    metadata: {name: shop.example.com}
    spec:
      kubernetesVersion: 1.35.2
      kubelet: {shutdownGracePeriod: 10s⟨¦, shutdownGracePeriodCriticalPods: 10s⟩}

    nodes/kube-proxy-metrics partial
    -- talos/metrics.yaml --
    cluster:
      allowSchedulingOnControlPlanes: true
      proxy: {extraArgs: {metrics-bind-address: "0.0.0.0:10249"}}
    -- talos/network.yaml --
    cluster: {proxy: {disabled: ⟨true¦false⟩}}
    """
}
