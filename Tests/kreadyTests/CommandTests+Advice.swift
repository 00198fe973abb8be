import Foundation
import Testing

/// Messages and fixes fit the input that they are about.
extension CommandTests {
  @Test(arguments: [
    """
    in kubelet-arg of server_config_yaml
    -- group_vars/all.yml
    extra_server_args: --disable=traefik
    server_config_yaml: |
      kubelet-arg: [read-only-port=⟨0¦10255⟩]
    """,
    """
    in kubelet-arg of the flags in extra_server_args
    -- group_vars/all.yml
    extra_server_args: --kubelet-arg=read-only-port=⟨0¦10255⟩
    """,
  ])
  func theAdviceNamesTheVariableOfTheInventory(_ text: String) throws {
    try expectPhraseInSecondVariant(text, "--all")
  }

  @Test(arguments: embeddedFileCases.components(separatedBy: "\n\n"))
  func theFixForAnEmbeddedFileHasTheStepsOfItsInstaller(_ text: String) throws {
    let phrase = try writeFiles(text, to: "in")
    #expect(try run("audit", "in", "--now", "2027-01-01", "-o", "json").out.contains(phrase))
  }

  private static let embeddedFileCases = """
    not on the hosts. Then run talosctl apply-config
    -- cp.yaml
    version: v1alpha1
    machine: {type: controlplane}
    cluster:
      apiServer: {auditPolicy: {apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: None}]}}

    needs a reboot, which this command may start at once
    -- cp.yaml
    version: v1alpha1
    machine:
      type: controlplane
      files:
      - path: /var/audit.yaml
        op: create
        content: |
          {apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: None}]}
    cluster:
      apiServer: {extraArgs: {audit-policy-file: /var/audit.yaml}}

    not on the hosts. Then run kops update cluster
    -- cluster.yaml
    apiVersion: kops.k8s.io/v1alpha2
    kind: Cluster
    metadata: {name: shop.example.com}
    spec:
      kubeAPIServer: {auditPolicyFile: /srv/audit.yaml}
      fileAssets:
      - path: /srv/audit.yaml
        content: |
          {apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: None}]}

    in the KubeadmControlPlane, not on the hosts
    -- plane.yaml
    apiVersion: controlplane.cluster.x-k8s.io/v1beta1
    kind: KubeadmControlPlane
    metadata: {name: shop}
    spec:
      version: v1.35.2
      kubeadmConfigSpec:
        clusterConfiguration: {apiServer: {extraArgs: {authentication-config: /etc/users.yaml}}}
        files:
        - path: /etc/users.yaml
          content: |
            {apiVersion: apiserver.config.k8s.io/v1, kind: AuthenticationConfiguration, jwt: []}
    """

  /// k3s exposes etcd's metrics at the address of the node.
  @Test(arguments: [
    """
    at port 2381 of the host
    -- k3s/config.yaml
    cluster-init: true
    tls-san: [api.shop.io]
    etcd-expose-metrics: true
    ⟨node-ip: 10.0.0.2¦⟩
    """
  ])
  func anUnknownAddressIsDescribed(_ text: String) throws {
    try expectPhraseInSecondVariant(text, "--all")
  }

  /// An unknown field may resemble no known one.
  @Test(arguments: [
    """
    Correct the name or the position of the field
    -- talos/patch.yaml
    machine: {kubelet: {⟨extraArgs¦zzzzz⟩: {v: "2"}}}
    """
  ])
  func adviceNeedsNoSuggestion(_ text: String) throws {
    try expectPhraseInSecondVariant(text, "--all")
  }

  @Test func aRoleHasNoSpec() throws {
    try expectPhraseInSecondVariant(
      """
      move its fields to the top level
      -- all.yaml
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: {name: reader, namespace: bank}
      spec: {⟨grants¦rules⟩: [{apiGroups: [""], resources: [pods], verbs: [get]}]}
      """)
  }

  @Test func aSecondFixComesWithItsMessage() throws {
    try expectPhraseInSecondVariant(
      """
      → shop/Pod/web has the unknown field
      -- all.yaml
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: {name: reader, namespace: bank}
      spec: {grants: [{apiGroups: [""], resources: [pods], verbs: [get]}]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: web, namespace: shop}
      spec: {containers: [{name: a, image: "web:1", ⟨command¦comand⟩: [serve]}]}
      """)
  }

  @Test func anUnusedPatchNamesTheNamespaceOfItsTarget() throws {
    let files = """
      (ConfigMap web) matches no object in namespace bank
      -- kustomization.yaml
      resources: [web.yaml]
      patches:
      - target: {kind: ConfigMap, name: web, namespace: bank}
        patch: |
          - {op: add, path: /immutable, value: true}
      -- web.yaml
      {apiVersion: v1, kind: ConfigMap, metadata: {name: web, namespace: shop}}
      """
    let phrase = try writeFiles(files, to: "in")
    let report = try run("audit", "in", "--now", "2027-01-01", "-o", "json").out
    #expect(report.contains(phrase))
  }

  @Test func theImageOfARenderedBitnamiChartIsChangedInItsValues() throws {
    try expectPhraseInSecondVariant(
      """
      In the chart values
      -- cache.yaml
      ---
      # ⟨A cache¦Source: redis/templates/pod.yaml⟩
      apiVersion: v1
      kind: Pod
      metadata: {name: cache}
      spec:
        containers: [{name: redis, image: "bitnami/redis:7.2.4", env: [{name: BITNAMI_DEBUG, value: "false"}]}]
      """)
  }

  @Test func aMisplacedServiceOfACanaryIsNotCalledMissing() throws {
    try expectPhraseInSecondVariant(
      """
      must be directly under canary
      -- web.yaml
      apiVersion: argoproj.io/v1alpha1
      kind: Rollout
      metadata: {name: web}
      spec:
        workloadRef: {apiVersion: apps/v1, kind: Deployment, name: web}
        strategy:
          canary:
            stableService: a
            trafficRouting:
              nginx: {stableIngress: a}
            ⟨¦  ⟩canaryService: b
      """)
  }

  @Test func aDefaultPasswordNamesTheDependencyOfItsChart() throws {
    try expectPhraseInSecondVariant(
      """
      auth.password of redis
      -- Chart.yaml
      apiVersion: v2
      name: shop
      version: 1.0.0
      dependencies: [{name: redis, version: 20.0.0, repository: "https://charts.shop.io"}]
      -- values.yaml
      redis: {auth: {password: ⟨""¦changeme⟩}}
      """, "--all")
  }
}
