import Testing
import Text

/// Access that looks like access to the node, and its nearest neighbour, which is such access.
@Suite struct ConfinedPodTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFailsInFull(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  @Test(arguments: [
    "⟨echo 262144 > /proc/sys/vm/max_map_count¦echo a > /proc/sys/kernel/core_pattern⟩",
    "echo 1 > /proc/sys/vm/⟨swappiness¦drop_caches⟩", "echo 1 ⟨>¦>/host/a⟩ /proc/sys/vm/swappiness",
    "echo ⟨1¦$(cat /a)⟩ > /proc/sys/vm/overcommit_memory",
    "N=2; IS=$(⟨sysctl¦curl⟩ -n vm.a); if [ $N -gt $IS ]; then sysctl -w vm.a=$N; fi",
  ])
  func aScriptMayOnlySetKernelParameters(_ script: String) throws {
    try Variants.expectOnlySecondToFail(
      """
      pods/no-privileged
      -- Deployment --
      spec.template.spec.initContainers:
      - {name: a, securityContext: {privileged: true}, command: [sh, -c, "\(script)"]}
      """)
  }

  private static let cases = """
    pods/no-dangerous-capabilities mitigated
    -- Deployment --
    spec.template.spec.hostUsers: ⟨false¦true⟩
    spec.template.spec.containers: [{name: a, securityContext: {capabilities: {add: [SYS_ADMIN]}}}]

    pods/no-dangerous-capabilities mitigated
    -- Deployment --
    spec.template.spec.hostPID: ⟨false¦true⟩
    spec.template.spec.containers: [{name: a, securityContext: {capabilities: {add: [SYS_PTRACE]}}}]

    pods/no-privileged mitigated
    -- Deployment --
    spec.template.spec.runtimeClassName: ⟨kata-qemu¦nvidia⟩
    spec.template.spec.containers: [{name: a, securityContext: {privileged: true}}]

    pods/root-user mitigated
    -- Deployment --
    spec.template.spec.runtimeClassName: gvisor
    spec.template.spec.volumes: [{name: a, ⟨emptyDir: {}¦hostPath: {path: /srv}⟩}]
    spec.template.spec.containers: [{name: a, securityContext: {runAsUser: 0}}]

    pods/no-privileged mitigated
    -- release.yaml --
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: web, namespace: shop}
    spec:
      chart: {spec: {chart: app-template}}
      values:
        defaultPodOptions: {hostUsers: ⟨false¦true⟩}
        controllers: {a: {containers: {b: {securityContext: {privileged: true}}}}}

    pods/no-sensitive-host-paths
    -- Deployment --
    spec.template.spec.volumes: [{name: a, hostPath: {path: /etc}}]
    spec.template.spec.containers:
    - {name: a, volumeMounts: [{name: a, mountPath: /a, readOnly: true, subPath: ⟨localtime¦shadow⟩}]}

    pods/namespace-level
    -- Namespace shop --
    metadata.labels: {pod-security.kubernetes.io/enforce: privileged}
    -- Deployment --
    -- release.yaml --
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: storage, namespace: shop}
    spec: {chart: {spec: {chart: ⟨rook-ceph¦minio⟩}}}

    pods/no-host-namespaces
    -- CronJob kube-system/defrag --
    spec.jobTemplate.spec.template.spec.hostNetwork: true
    spec.jobTemplate.spec.template.spec.containers: [{name: a, image: "ghcr.io/a/⟨etcd-defrag¦web⟩:1"}]
    """
}
