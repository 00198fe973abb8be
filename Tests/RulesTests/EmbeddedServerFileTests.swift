import Testing
import Text

/// What an installer's configuration embeds is judged like the same file on a host.
@Suite struct EmbeddedServerFileTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let machine = """
    -- cp.yaml --
    version: v1alpha1
    machine: {type: controlplane}
    cluster: {etcd: {}}
    ---
    apiVersion: v1alpha1
    kind: KubeAPIServerConfig
    image: kube-apiserver:v1.35.2
    """

  private static let cases = """
    apiserver/audit-policy
    -- cluster.yaml --
    apiVersion: kops.k8s.io/v1alpha2
    kind: Cluster
    metadata: {name: shop.example.com}
    spec:
      kubeAPIServer: {auditPolicyFile: /srv/audit.yaml}
      fileAssets:
      - path: /srv/audit.yaml
        content: |
          {apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: None}]}
    ---
    apiVersion: kops.k8s.io/v1alpha2
    kind: InstanceGroup
    metadata: {name: a}
    spec:
      role: ⟨Master¦Node⟩
      fileAssets:
      - path: /srv/audit.yaml
        content: |
          {apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: Metadata}]}

    apiserver/audit-policy
    -- cluster.yaml --
    apiVersion: kops.k8s.io/v1alpha2
    kind: Cluster
    metadata: {name: shop.example.com}
    spec:
      kubeAPIServer: {auditPolicyFile: /srv/audit.yaml}
      fileAssets:
      - path: /srv/audit.yaml
        content: |
          {apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: Metadata}]}
    ---
    apiVersion: kops.k8s.io/v1alpha2
    kind: InstanceGroup
    metadata: {name: a}
    spec:
      role: ⟨Node¦Master⟩
      fileAssets:
      - path: /srv/audit.yaml
        content: |
          {apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: None}]}

    apiserver/audit-policy
    -- cluster.yaml --
    apiVersion: kops.k8s.io/v1alpha2
    kind: Cluster
    metadata: {name: shop.example.com}
    spec:
      kubeAPIServer: {auditPolicyFile: /srv/audit.yaml}
      fileAssets:
      - path: /srv/audit.yaml
        roles: [Node⟨¦, ControlPlane⟩]
        content: |
          {apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: None}]}

    apiserver/audit-policy
    -- cluster.yaml --
    apiVersion: kops.k8s.io/v1alpha2
    kind: Cluster
    metadata: {name: shop.example.com}
    spec:
      kubeAPIServer: {auditPolicyFile: /srv/audit.yaml}
      fileAssets:
      - {path: /srv/audit.yaml, roles: [⟨Master¦Node⟩], content: other}
      - path: /srv/audit.yaml
        roles: [Master]
        content: |
          {apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: None}]}

    apiserver/audit-policy
    -- cluster.yaml --
    apiVersion: kops.k8s.io/v1alpha2
    kind: Cluster
    metadata: {name: shop.example.com}
    spec:
      kubeAPIServer: {auditPolicyFile: /srv/audit.yaml}
      fileAssets:
      - path: /srv/⟨unused¦audit⟩.yaml
        content: |
          {apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: None}]}

    apiserver/encryption-provider-order
    -- plane.yaml --
    apiVersion: controlplane.cluster.x-k8s.io/v1beta1
    kind: KubeadmControlPlane
    metadata: {name: shop}
    spec:
      kubeadmConfigSpec:
        clusterConfiguration: {apiServer: {extraArgs: {encryption-provider-config: /etc/keys.yaml}}}
        files:
        - path: /etc/keys.yaml
          content: |
            apiVersion: apiserver.config.k8s.io/v1
            kind: EncryptionConfiguration
            resources: [{resources: [secrets], providers: [⟨¦{identity: {}}, ⟩{secretbox: {keys: [{name: a, secret: bm90LWEtcmVhbC1rZXktYnV0LWxvbmctZW5vdWdoISE=}]}}]}]

    rbac/rbac-enabled
    \(machine)
    ---
    apiVersion: v1alpha1
    kind: KubeAuthorizerConfig
    name: node
    type: Node
    ---
    apiVersion: v1alpha1
    kind: KubeAuthorizerConfig
    name: second
    type: ⟨RBAC¦Webhook⟩

    rbac/rbac-enabled
    \(machine)
    ---
    apiVersion: v1alpha1
    kind: KubeAuthorizerConfig
    name: node
    type: Node
    -- patch.yaml --
    apiVersion: v1alpha1
    kind: KubeAuthorizerConfig
    ⟨name: rbac
    type: RBAC¦type: Node
    name: node⟩

    apiserver/audit-policy
    -- cp.yaml --
    version: v1alpha1
    machine: {type: controlplane}
    cluster:
      apiServer: {auditPolicy: {apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: ⟨Metadata¦None⟩}]}}

    apiserver/audit-policy
    \(machine)
    ---
    apiVersion: v1alpha1
    kind: KubeAuditPolicyConfig
    configuration: {rules: [{level: ⟨Metadata¦None⟩}]}

    apiserver/audit-policy
    \(machine)
    -- patch.yaml --
    apiVersion: v1alpha1
    kind: KubeAuditPolicyConfig
    configuration: {rules: [{level: ⟨"${LEVEL}"¦None⟩}]}

    apiserver/encryption-provider-order
    \(machine)
    ---
    apiVersion: v1alpha1
    kind: KubeEtcdEncryptionConfig
    config:
      resources: [{resources: [secrets], providers: [⟨¦{identity: {}}, ⟩{secretbox: {keys: [{name: a, secret: bm90LWEtcmVhbC1rZXktYnV0LWxvbmctZW5vdWdoISE=}]}}]}]

    pods/narrow-exemptions
    \(machine)
    ---
    apiVersion: v1alpha1
    kind: KubeAdmissionControlConfig
    name: PodSecurity
    configuration: {kind: PodSecurityConfiguration, defaults: {enforce: ⟨baseline¦privileged⟩}}

    apiserver/audit-policy
    -- group_vars/k8s_cluster/main.yml --
    kube_network_plugin: calico
    kubernetes_audit: ⟨false¦true⟩
    audit_policy_custom_rules: |
      - level: None

    rbac/authorization-mode
    -- group_vars/k8s_cluster/main.yml --
    kube_network_plugin: calico
    kube_apiserver_use_authorization_config_file: true
    kube_apiserver_authorization_config_authorizers: [{name: a, type: ⟨RBAC¦AlwaysAllow⟩}]

    rbac/anonymous-auth
    -- group_vars/k8s_cluster/main.yml --
    kube_network_plugin: calico
    kube_apiserver_use_authentication_config_file: true
    kube_apiserver_authentication_config_anonymous: {enabled: ⟨false¦true⟩}

    apiserver/encryption-provider-order
    -- cluster.yml --
    nodes: [{address: 10.0.0.1, role: [controlplane, etcd]}]
    services:
      kube-api:
        secrets_encryption_config:
          enabled: true
          custom_config:
            resources: [{resources: [secrets], providers: [⟨¦{identity: {}}, ⟩{secretbox: {keys: [{name: a, secret: bm90LWEtcmVhbC1rZXktYnV0LWxvbmctZW5vdWdoISE=}]}}]}]

    tls/no-keys-in-configurations
    -- patch.yaml --
    apiVersion: v1alpha1
    kind: KubeAPIServerCAConfig
    issuingCA:
      key: |
        -----BEGIN EC PRIVATE KEY-----
        ⟨${KEY}¦bm90LWEtcmVhbC1rZXktYnV0LWxvbmctZW5vdWdoISE=⟩
        -----END EC PRIVATE KEY-----

    tls/no-keys-in-configurations
    -- patch.yaml --
    apiVersion: v1alpha1
    kind: DiscoveryIdentityConfig
    clusterSecret: ⟨${SECRET}¦q7Lw2Zk9Rb4Tn1Vd8Hs3Jm6Pc0Yf5GaEu2Ki7No4Wr8=⟩

    nodes/no-read-only-port partial
    -- patch.yaml --
    apiVersion: v1alpha1
    kind: KubeletConfig
    config: {readOnlyPort: ⟨0¦10255⟩}
    """
}
