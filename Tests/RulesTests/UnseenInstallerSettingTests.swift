import Testing
import Text

/// Settings of installers that are outside the place where a rule would look for them.
@Suite struct UnseenInstallerSettingTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let talos = """
    -- controlplane.yaml --
    version: v1alpha1
    cluster: {controlPlane: {endpoint: "https://10.0.0.10:6443"}}
    machine:
      type: controlplane
      token: ${TOKEN}
    """

  private static let kops = """
    -- cluster.yaml --
    apiVersion: kops.k8s.io/v1alpha2
    kind: Cluster
    metadata: {name: prod.example.com}
    spec:
    """

  private static let workers = """
    nodes/pod-pids-limit partial
    -- workers.yaml --
    apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
    kind: KubeadmConfigTemplate
    metadata: {name: workers}
    spec:
      template:
        spec:
    """

  private static let cases = """
    etcd/quorum-size partial
    \(talos)
      network: {hostname: "⟨${HOSTNAME}¦cp-1⟩"}

    ha/three-control-plane-hosts partial
    \(talos)
      network: {hostname: cp-1}
    -- patches/cp-1.yaml --
    machine:
      network: {hostname: cp-1, interfaces: [{interface: eth0, vip: {ip: 10.0.0.10}}]}
    -- patches/cp-2.yaml --
    machine:
      network: {hostname: cp-2, interfaces: [{interface: eth0⟨, vip: {ip: 10.0.0.10}¦⟩}]}

    apiserver/encryption-at-rest partial
    \(talos)
    -- patches/secrets.yaml --
    cluster:
      ⟨secretboxEncryptionSecret¦secret⟩: op://cluster/talos/key

    apiserver/encryption-at-rest partial
    \(talos)
    -- ⟨patches¦staging⟩/secrets.yaml --
    cluster: {secretboxEncryptionSecret: "op://cluster/talos/key"}

    nodes/kubelet-authorization partial
    \(kops)
      kubernetesVersion: 1.⟨19¦18⟩.3
      kubelet: {anonymousAuth: false}

    apiserver/limited-access partial
    \(kops)
      api: {dns: {}}
      kubernetesApiAccess: [0.0.0.0/0]
      subnets: [{name: a, type: ⟨Private¦Public⟩}, {name: b, type: Utility}]

    apiserver/limited-access partial
    \(kops)
      sshAccess: [0.0.0.0/0]
      topology: {bastion: {loadBalancer: {type: ⟨Internal¦Public⟩}}}
      subnets: [{name: a, type: Private}]

    \(workers)
          joinConfiguration: {nodeRegistration: {kubeletExtraArgs: {⟨config-dir¦root-dir⟩: /etc/a}}}

    \(workers)
          joinConfiguration: {nodeRegistration: {kubeletExtraArgs: {cloud-provider: external}}}
          files: [{path: /etc/default/kubelet, content: ⟨KUBELET_EXTRA_ARGS¦A⟩=--pod-max-pids=4096}]
    """
}
