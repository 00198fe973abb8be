import Inventory
import Rules
import Testing
import Text

/// The configuration of Alertmanager in a Secret.
@Suite struct AlertSecretTests {
  private func secret(to receiver: String, isEncoded: Bool = false) -> String {
    let text =
      "{route: {receiver: \(receiver)}, "
      + "receivers: [{name: none}, {name: chat, slack_configs: [{channel: ops}]}]}"
    let field = isEncoded ? "data" : "stringData"
    let value = isEncoded ? String(decoding: Base64.encode(Array(text.utf8)), as: UTF8.self) : text
    return """
      apiVersion: v1
      kind: Secret
      metadata: {name: alertmanager-main}
      \(field):
        alertmanager.yaml: "\(value)"
      """
  }

  private func messages(_ text: String) throws -> [String] {
    try Judged.failures("observability/alerts-delivered", text).map(\.message)
  }

  @Test(arguments: [false, true]) func itsRoutesAreFollowed(_ isEncoded: Bool) throws {
    let lost = try messages(secret(to: "none", isEncoded: isEncoded))
    #expect(lost == ["sends all alerts to none, a receiver that notifies nobody"])
    #expect(try messages(secret(to: "chat", isEncoded: isEncoded)).isEmpty)
  }

  @Test(arguments: [
    ("replicas: 2", 1), ("configSecret: other", 0), ("alertmanagerConfiguration: {name: all}", 0),
  ])
  func itCountsOnlyIfItIsLoaded(_ spec: String, _ count: Int) throws {
    let manager =
      "{apiVersion: monitoring.coreos.com/v1, kind: Alertmanager, metadata: {name: main}, "
      + "spec: {\(spec)}}"
    let found = try messages(secret(to: "none") + "\n---\n" + manager)
    #expect(found.count == count)
  }
}
