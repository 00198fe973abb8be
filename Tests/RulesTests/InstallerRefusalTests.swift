import Testing
import Text

/// What stops a component also stops it when an installer passes it on unchanged.
@Suite struct InstallerRefusalTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail("versions/valid-options partial\n\(text)")
  }

  private static let cases = """
    -- kubeadm.yaml --
    apiVersion: kubeadm.k8s.io/v1beta3
    kind: ClusterConfiguration
    kubernetesVersion: v1.34.3
    apiServer: {extraArgs: {tls-min-version: ⟨VersionTLS12¦TLS1.2⟩}}

    -- kubeadm.yaml --
    apiVersion: kubeadm.k8s.io/v1beta3
    kind: ClusterConfiguration
    kubernetesVersion: v1.⟨27¦34⟩.3
    apiServer: {extraArgs: {authorization-mode: "Node,RBAC,"}}

    -- kubeadm.yaml --
    apiVersion: kubeadm.k8s.io/v1beta3
    kind: ClusterConfiguration
    kubernetesVersion: v1.34.3
    apiServer: {extraArgs: {oidc-issuer-url: "https://id.example.com"⟨, oidc-client-id: shop¦⟩}}

    -- kubeadm.yaml --
    apiVersion: kubeadm.k8s.io/v1beta3
    kind: ClusterConfiguration
    kubernetesVersion: v1.34.3
    scheduler: {extraArgs: {tls-private-key-file: /a.key⟨, tls-cert-file: /a.crt¦⟩}}

    -- kubeadm.yaml --
    apiVersion: kubeadm.k8s.io/v1beta3
    kind: ClusterConfiguration
    kubernetesVersion: v1.34.3
    networking: {serviceSubnet: 10.96.0.0/⟨16¦33⟩}

    -- kubeadm.yaml --
    apiVersion: kubeadm.k8s.io/v1beta3
    kind: ClusterConfiguration
    kubernetesVersion: v1.34.3
    apiServer: {extraArgs: {encryption-provider-config-automatic-reload: "true"}}
    ---
    apiVersion: kubeadm.k8s.io/v1beta3
    kind: InitConfiguration
    patches: {⟨directory: /etc/patches¦⟩}

    -- plane.yaml --
    apiVersion: controlplane.cluster.x-k8s.io/v1beta1
    kind: KubeadmControlPlane
    metadata: {name: shop}
    spec:
      ⟨replicas: 3¦version: v1.34.3⟩
      kubeadmConfigSpec:
        clusterConfiguration:
          etcd: {external: {endpoints: []}}
          apiServer: {extraArgs: {enable-admission-plugins: ImagePolicyWebhook}}

    -- cluster.yaml --
    apiVersion: kops.k8s.io/v1alpha2
    kind: Cluster
    metadata: {name: shop.example.com}
    spec:
      kubernetesVersion: 1.33.2
      kubeAPIServer: {appendAdmissionPlugins: [NodeRestriction⟨¦s⟩]}

    -- cluster.yaml --
    apiVersion: kops.k8s.io/v1alpha2
    kind: Cluster
    metadata: {name: shop.example.com}
    spec:
      kubernetesVersion: 1.33.2
      kubelet: {⟨nodeLabels: {kubernetes.io/role: node}¦imageGCHighThresholdPercent: 70⟩}

    -- group_vars/k8s_cluster/main.yml --
    kube_version: 1.33.2
    kube_network_plugin: calico
    tls_min_version: ⟨VersionTLS12¦TLS1.2⟩

    -- group_vars/k8s_cluster/main.yml --
    kube_version: 1.33.2
    kube_network_plugin: calico
    kubelet_enforce_node_allocatable: "pods, kube-reserved"
    kubelet_image_gc_high_threshold: 70
    kubelet_image_gc_low_threshold: ⟨"{{ low }}"¦75⟩

    -- group_vars/k8s_cluster/main.yml --
    kube_version: 1.33.2
    kube_network_plugin: calico
    kube_kubeadm_apiserver_extra_args: {authorization-webhook-config-file: /a.yaml}
    authorization_modes: ⟨"{{ modes }}"¦[Node, RBAC]⟩

    -- talos/controlplane.yaml --
    version: v1alpha1
    machine:
      type: controlplane
      kubelet: {extraConfig: {imageGCHighThresholdPercent: ⟨90¦70⟩}}
    cluster:
      controlPlane: {endpoint: "https://api.example.com:6443"}

    -- talos/controlplane.yaml --
    version: v1alpha1
    machine:
      type: controlplane
    cluster:
      controlPlane: {endpoint: "https://api.example.com:6443"}
      apiServer: {extraArgs: {⟨encryption-provider-config-automatic-reload: "true"¦goaway-chance: "0.5"⟩}}

    -- hosts/cp-1/etc/rancher/rke2/config.yaml --
    etcd-arg: ["⟨cipher-suites=[TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256]¦auto-compaction-mode=daily⟩"]

    -- hosts/cp-1/etc/rancher/rke2/config.yaml --
    kubelet-arg: [image-gc-high-threshold=70⟨, config-dir=/etc/kubelet.d¦⟩]

    -- hosts/cp-1/etc/rancher/rke2/config.yaml --
    kube-apiserver-arg: ["authorization-mode=Node,⟨RBAC¦rbac⟩"]
    """

  @Test func eachComponentOfOneFileHasItsOwnConnection() throws {
    try Variants.expectOnlySecondToFail(
      """
      tls/encrypted-components partial
      -- hosts/cp-1/etc/rancher/k3s/config.yaml --
      kube-scheduler-arg: ["master=⟨https¦http⟩://10.0.0.9:8080"]
      """)
  }
}
