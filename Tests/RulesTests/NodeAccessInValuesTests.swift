import Testing
import Text

/// The values of a chart can open the node without privileged mode.
@Suite struct NodeAccessInValuesTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    pods/no-host-namespaces partial
    -- release.yaml --
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: shop, namespace: shop}
    spec:
      chart: {spec: {chart: shop}}
      values: {⟨prometheus-node-exporter¦web⟩: {hostPID: true}}

    pods/no-host-namespaces partial
    -- release.yaml --
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: shop, namespace: shop}
    spec:
      chart: {spec: {chart: shop}}
      values: {kind: ⟨DaemonSet¦Deployment⟩, hostPID: true}

    pods/no-dangerous-capabilities partial
    -- release.yaml --
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: shop, namespace: shop}
    spec:
      chart: {spec: {chart: shop}}
      values: {securityContext: {capabilities: {add: [⟨chown¦sys_admin⟩]}}}

    pods/no-dangerous-capabilities partial
    -- release.yaml --
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: shop, namespace: shop}
    spec:
      chart: {spec: {chart: shop}}
      values: {securityContext: {capabilities: {⟨drop¦add⟩: [SYS_ADMIN]}}}

    pods/no-sensitive-host-paths partial
    -- release.yaml --
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: shop, namespace: shop}
    spec:
      chart: {spec: {chart: shop}}
      values: {⟨ingress: {hostPath: /}¦persistence: {a: {type: hostPath, hostPath: /}}⟩}

    pods/no-sensitive-host-paths partial
    -- release.yaml --
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: shop, namespace: shop}
    spec:
      chart: {spec: {chart: shop}}
      values: {⟨ingress: {hostPath: /}¦mounts: [{hostPath: /, mountPath: /host}]⟩}

    pods/no-sensitive-host-paths partial
    -- release.yaml --
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: shop, namespace: shop}
    spec:
      chart: {spec: {chart: shop}}
      values: {extraVolumes: [{name: a, hostPath: {path: ⟨/srv¦/⟩}}]}
    """
}
