import Testing

@testable import Engine

/// The general fix would not work, or would stop the control plane, with these installers and settings.
@Suite struct InstallerSpecificFixTests {
  @Test(arguments: [
    """
    rbac/anonymous-auth|remove anonymous-auth from the API server's extraArgs
    -- controlplane.yaml --
    version: v1alpha1
    machine: {type: controlplane}
    cluster: {apiServer: {extraArgs: {anonymous-auth: "true"}}}
    """,
    """
    versions/supported|eksctl upgrade cluster
    apiVersion: eksctl.io/v1alpha5
    kind: ClusterConfig
    metadata: {name: shop, version: "1.29"}
    """,
    """
    versions/supported|talosctl upgrade-k8s
    -- controlplane.yaml --
    version: v1alpha1
    machine: {type: controlplane}
    cluster: {apiServer: {image: "registry.k8s.io/kube-apiserver:v1.29.1"}}
    -- eksctl.yaml --
    {apiVersion: eksctl.io/v1alpha5, kind: ClusterConfig, metadata: {name: other}}
    """,
    """
    ha/three-listed-hosts|Unless nodeLocalLoadBalancing is enabled
    -- k0sctl.yaml --
    apiVersion: k0sctl.k0sproject.io/v1beta1
    kind: Cluster
    metadata: {name: shop}
    spec: {hosts: [{role: controller, ssh: {address: 10.0.1.10}}, {role: worker, ssh: {address: 10.0.1.11}}]}
    -- eksctl.yaml --
    {apiVersion: eksctl.io/v1alpha5, kind: ClusterConfig, metadata: {name: other}}
    """,
    """
    objects/permitted-applications|The entry !kube-* overrides
    -- argo.yaml --
    apiVersion: argoproj.io/v1alpha1
    kind: AppProject
    metadata: {name: apps, namespace: argocd}
    spec:
      sourceRepos: ["*"]
      destinations: [{server: "*", namespace: "!kube-*"}, {server: "*", namespace: "*"}]
    ---
    apiVersion: argoproj.io/v1alpha1
    kind: Application
    metadata: {name: dns, namespace: argocd}
    spec:
      project: apps
      source: {repoURL: "https://example.com/infra.git", path: dns}
      destination: {server: "https://kubernetes.default.svc", namespace: kube-system}
    """,
  ])
  func theFixFitsTheInput(_ text: String) throws {
    let head = text.prefix { $0 != "\n" }
    let parts = head.split(separator: "|")
    let failures = try Variants.failures(
      of: parts[0], in: String(text.dropFirst(head.count + 1)), isWhole: false)
    #expect(failures.map { $0.fix?.text.contains(parts[1]) } == [true], "\(head)")
  }
}
