import Testing
import Text

/// Whoever writes a node's cron jobs or units runs programs as root there.
@Suite struct NodeJobTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    pods/no-sensitive-host-paths
    -- Deployment --
    spec.template.spec:
      containers: [{name: web, volumeMounts: [{name: a, mountPath: /a, readOnly: ⟨true¦false⟩}]}]
      volumes: [{name: a, hostPath: {path: /etc/cron.d}}]

    pods/no-sensitive-host-paths
    -- Deployment --
    spec.template.spec:
      containers: [{name: web, volumeMounts: [{name: a, mountPath: /a, readOnly: false}]}]
      volumes: [{name: a, hostPath: {path: /etc/systemd/⟨network¦system⟩}}]
    """
}
