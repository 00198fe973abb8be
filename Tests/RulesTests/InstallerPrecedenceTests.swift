import Testing
import Text

/// A setting of an installer counts as the installer passes it on.
@Suite struct InstallerPrecedenceTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    rbac/authorization-mode partial
    -- cluster.yaml --
    apiVersion: kops.k8s.io/v1alpha2
    kind: Cluster
    metadata: {name: shop.example.com}
    spec:
      kubernetesVersion: 1.33.2
      authorization: {alwaysAllow: {}}
      kubeAPIServer: {⟨authorizationMode: RBAC¦logLevel: 2⟩}

    rbac/authorization-mode partial
    -- cluster.yaml --
    apiVersion: kops.k8s.io/v1alpha2
    kind: Cluster
    metadata: {name: shop.example.com}
    spec:
      kubernetesVersion: 1.33.2
      authorization: {rbac: {}}
      kubeAPIServer: {authorizationMode: "Node,RBAC⟨¦,AlwaysAllow⟩"}

    versions/known-admission-plugins partial
    -- cluster.yaml --
    apiVersion: kops.k8s.io/v1alpha2
    kind: Cluster
    metadata: {name: shop.example.com}
    spec:
      kubernetesVersion: 1.33.2
      kubeAPIServer: {disableAdmissionPlugins: [LimitRanger], enableAdmissionPlugins: [⟨NodeRestriction¦⟩]}

    versions/known-flags partial
    -- cluster.yaml --
    apiVersion: kops.k8s.io/v1alpha2
    kind: Cluster
    metadata: {name: shop.example.com}
    spec:
      kubernetesVersion: 1.33.2
      kubelet: {networkPluginName: ⟨""¦cni⟩}

    nodes/enforced-reservations partial
    -- group_vars/k8s_cluster/main.yml --
    kube_version: 1.34.1
    kubelet_enforce_node_allocatable: kube-reserved,system-reserved
    kube_reserved: true
    system_reserved: ⟨true¦false⟩

    apiserver/audit-log partial
    -- group_vars/k8s_cluster/main.yml --
    kube_version: 1.34.1
    kubernetes_audit: false
    kubernetes_audit_webhook: ⟨true¦false⟩

    apiserver/service-account-keys partial
    -- group_vars/k8s_cluster/main.yml --
    kube_version: 1.34.1
    ⟨kube_apiserver_service_account_lookup: false¦kube_kubeadm_apiserver_extra_args: {service-account-lookup: false}⟩

    nodes/enforced-reservations partial
    -- group_vars/k8s_cluster/main.yml --
    kube_version: 1.34.1
    kubelet_enforce_node_allocatable: kube-reserved
    kubelet_custom_flags: ["--v 2"⟨, --kube-reserved-cgroup=/own¦⟩]

    versions/supported partial
    -- k0sctl.yaml --
    apiVersion: k0sctl.k0sproject.io/v1beta1
    kind: cluster
    metadata: {name: shop}
    spec:
      hosts: [{role: controller, ssh: {address: 10.0.0.1}}]
      k0s: {⟨¦version: 1.24.2+k0s.0⟩}
    """
}
