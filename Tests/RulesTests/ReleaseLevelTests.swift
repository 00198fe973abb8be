import Inventory
import Rules
import Testing
import Text

/// What the values of releases change in the advice on Pod Security levels.
@Suite struct ReleaseLevelTests {
  @Test(arguments: [("shop", true), ("other", false)])
  func aPrivilegedReleaseDoesNotMeetALevel(_ target: String, _ isInside: Bool) throws {
    let text = """
      apiVersion: v1
      kind: Namespace
      metadata: {name: shop, labels: {pod-security.kubernetes.io/warn: restricted}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: web, namespace: shop}
      spec: {containers: [{name: a, image: a}]}
      ---
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: cni, namespace: flux-system}
      spec:
        targetNamespace: \(target)
        chart: {spec: {chart: cilium}}
        values: {securityContext: {privileged: true}}
      """
    let failures = try Judged.failures("pods/namespace-level", text)
    let fix = try #require(failures.first?.fix?.text)
    #expect(fix.hasPrefix("Change the release cni to meet baseline") == isInside)
    #expect(fix.contains("meets the level") != isInside)
  }
}
