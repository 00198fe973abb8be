import Testing
import Text

/// An installer's configuration is judged unless another part of the input may change the setting.
@Suite struct PatchedInstallerFileTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    apiserver/audit-policy
    -- cp.yaml --
    version: v1alpha1
    machine: {type: controlplane}
    cluster: {apiServer: {auditPolicy: {rules: [{level: None⟨, users: [probe]¦⟩}]}}}
    -- patch.yaml --
    - op: add
      path: /cluster/apiServer/auditPolicy/rules/-
      value: {level: Metadata}

    apiserver/audit-policy
    -- cp.yaml --
    version: v1alpha1
    machine: {type: controlplane}
    cluster: {apiServer: {auditPolicy: {rules: [{level: ⟨Metadata}], omitStages: [ResponseComplete]¦None}]⟩}}}
    -- patch.yaml --
    - op: add
      path: /cluster/apiServer/auditPolicy/omitStages
      value: [RequestReceived]

    apiserver/audit-policy
    -- cp.yaml --
    version: v1alpha1
    machine: {type: controlplane}
    cluster: {apiServer: {auditPolicy: {rules: [{level: Metadata}]}}}
    -- patch.yaml --
    - op: replace
      path: /cluster/apiServer/auditPolicy
      value: {rules: [{level: ⟨Metadata¦None⟩}]}

    apiserver/audit-policy
    -- talconfig.yaml --
    clusterName: shop
    talosVersion: v1.11.0
    endpoint: https://10.0.0.1:6443
    nodes: [{hostname: cp-1, ipAddress: 10.0.0.1, controlPlane: true, installDisk: /dev/sda}]
    patches:
    - |
      - {op: add, path: /cluster/apiServer/auditPolicy/⟨omitStages, value: [Panic]¦rules, value: [{level: None}]⟩}

    versions/valid-options
    -- cp.yaml --
    version: v1alpha1
    machine: {type: controlplane, kubelet: {extraConfig: {imageGCHighThresholdPercent: 50}}}
    cluster: {etcd: {}}
    -- patch.yaml --
    machine:
      kubelet: {⟨extraConfig: {imageGCLowThresholdPercent: 40}¦registerWithFQDN: true⟩}
      registries: {config: {registry.example.com: {}}}

    versions/valid-options
    -- cp.yaml --
    version: v1alpha1
    machine: {type: controlplane}
    cluster: {etcd: {}}
    ---
    apiVersion: v1alpha1
    kind: KubeletConfig
    config: {imageGCHighThresholdPercent: 50}
    -- patch.yaml --
    apiVersion: v1alpha1
    kind: KubeletConfig
    config: {imageGCHighThresholdPercent: ⟨90¦50⟩}

    rbac/rbac-enabled
    -- cp.yaml --
    ⟨debug: false¦version: v1alpha1⟩
    machine: {type: controlplane}
    cluster: {controlPlane: {endpoint: "https://10.0.0.1:6443"}}
    ---
    apiVersion: v1alpha1
    kind: KubeAPIServerConfig
    image: kube-apiserver:v1.35.2
    ---
    apiVersion: v1alpha1
    kind: KubeAuthorizerConfig
    name: extra
    type: Webhook

    rbac/authorization-mode
    -- group_vars/k8s_cluster/main.yml --
    kube_network_plugin: calico
    kube_apiserver_use_authorization_config_file: true
    kube_apiserver_authorization_config_authorizers: [{name: a, type: AlwaysAllow}]
    -- hosts/cp-1/etc/kubernetes/manifests/kube-apiserver.yaml --
    apiVersion: v1
    kind: Pod
    metadata: {name: kube-apiserver, namespace: kube-system}
    spec:
      containers:
      - name: kube-apiserver
        image: registry.k8s.io/kube-apiserver:v1.35.2
        command: [kube-apiserver, --authorization-⟨config=/etc/other.yaml¦mode=AlwaysAllow⟩]

    apiserver/audit-policy
    -- cp.yaml --
    version: v1alpha1
    machine:
      type: controlplane
      files:
      - path: /var/audit.yaml
        content: |
          apiVersion: audit.k8s.io/v1
          kind: Policy
          rules:
          - {level: None, users: [probe]}
      - {path: /var/⟨audit¦other⟩.yaml, op: append, content: "- level: Metadata"}
    cluster: {apiServer: {extraArgs: {audit-policy-file: /var/audit.yaml}}}

    apiserver/audit-policy
    -- cp.yaml --
    version: v1alpha1
    machine: {type: controlplane}
    cluster: {apiServer: {auditPolicy: {rules: [{level: None}]}}}
    -- patch.yaml --
    - op: replace
      path: /cluster/⟨apiServer/auditPolicy/rules/0/level¦clusterName⟩
      value: Metadata
    """
}
