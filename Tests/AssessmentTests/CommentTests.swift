import Assessment
import Inventory
import Rules
import Testing
import Text

@Suite struct CommentTests {
  private func advice(_ text: String, of rule: String) -> [String] {
    var options = AuditOptions()
    options.selection = Selection(included: [rule])
    let cluster = Made.cluster([SourceFile(path: "a.yaml", text: text)])
    return Auditor.audit(cluster, in: Catalog.areas, options).findings.map(\.advice.text)
  }

  private let pod = """
    apiVersion: v1
    kind: Pod
    metadata: {name: web}
    spec:
      hostPID: true # needed to see all processes
      containers:
      - name: web
        env:
        - name: DB_PASSWORD
          value: tulip-7-KRSEC # must stay tulip-7-KRSEC for now
    """

  @Test func aReasonIsQuoted() {
    #expect(
      advice(pod, of: "pods/no-host-namespaces").map { $0.holds("“needed to see all processes”") }
        == [true])
  }

  @Test func aCommentAboutAPasswordIsNot() {
    let text = pod.replacing("to see all processes", with: "while the password is KRSEC")
    #expect(advice(text, of: "pods/no-host-namespaces").map { $0.holds("KRSEC") } == [false])
  }

  @Test func aCommentBesideACredentialIsNot() {
    let secret = """
      apiVersion: v1
      kind: Secret
      metadata: {name: ci}
      stringData:
        token: hvs.Qm7vT2xK9aLp4ZrW8cKRSEC # must be hvs.Qm7vT2xK9aLp4ZrW8cKRSEC for now
      """
    let texts =
      advice(pod, of: "pods/no-literal-credentials") + advice(secret, of: "pods/no-issued-tokens")
    #expect(texts.map { $0.holds("KRSEC") } == [false, false])
  }
}
