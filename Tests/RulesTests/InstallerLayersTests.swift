import Testing
import Text

/// A setting does not stop a component if it is replaced or completed on its way there.
@Suite struct InstallerLayersTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail("versions/valid-options partial\n\(text)")
  }

  private static let cases = """
    -- talconfig.yaml --
    clusterName: shop
    endpoint: https://10.0.0.1:6443
    nodes: [{hostname: cp-1, ipAddress: 10.0.0.2, controlPlane: true}]
    patches:
    - "cluster: {etcd: {extraArgs: {listen-metrics-urls: 'http://127.0.0.1:2381'}}}"
    - "cluster: {etcd: {extraArgs: {listen-metrics-urls: 'http://0.0.0.0:2381⟨¦,http://10.0.0.2:2381⟩'}}}"

    -- talconfig.yaml --
    clusterName: shop
    endpoint: https://10.0.0.1:6443
    nodes: [{hostname: cp-1, ipAddress: 10.0.0.2, controlPlane: true}]
    patches:
    - "cluster: {apiServer: {extraArgs: {oidc-client-id: shop}}}"
    - "cluster: {apiServer: {extraArgs: {authentication-config: /a⟨, oidc-client-id: {$patch: delete}¦⟩}}}"

    -- talos/east/login.yaml --
    cluster:
      apiServer: {extraArgs: {oidc-client-id: shop}}
    -- talos/west/login.yaml --
    cluster:
      apiServer: {extraArgs: {authentication-config: /a⟨¦, oidc-groups-claim: teams⟩}}

    -- talos/login.yaml --
    cluster:
      apiServer: {extraArgs: {oidc-issuer-url: "⟨op¦http⟩://shop/login/url"}}

    -- hosts/cp-1/etc/rancher/k3s/config.yaml --
    node-ip: "fd00::2"
    kube-controller-manager-arg: [node-cidr-mask-size-ipv6=64⟨¦, node-cidr-mask-size=64⟩]

    -- hosts/cp-1/etc/rancher/k3s/config.yaml --
    kubelet-arg: [image-gc-high-threshold=70]
    -- hosts/cp-1/etc/systemd/system/k3s.service --
    [Service]
    EnvironmentFile=/etc/k3s.env
    ExecStart=/usr/local/bin/k3s server⟨ $MORE¦⟩

    -- class.yaml --
    apiVersion: controlplane.cluster.x-k8s.io/v1beta1
    kind: KubeadmControlPlaneTemplate
    metadata: {name: shop}
    spec:
      template:
        spec:
          kubeadmConfigSpec:
            clusterConfiguration: {apiServer: {extraArgs: {oidc-issuer-url: later}}}
    ---
    apiVersion: cluster.x-k8s.io/v1beta1
    kind: ClusterClass
    metadata: {name: shop}
    spec:
      patches:
      - name: login
        definitions:
        - jsonPatches:
          - op: add
            path: /spec/template/spec/kubeadmConfigSpec/clusterConfiguration/apiServer/extraArgs/oidc-⟨issuer-url¦client-id⟩
            valueFrom: {variable: login}
    """
}
