import Foundation
import Testing

extension CommandTests {
  @Test(
    arguments: ["--client-secret=VALUE", "postgres://a:VALUE@db/a", "password='VALUE'"],
    [true, false])
  func anEscapedPlaceholderIsNoCredential(_ form: String, _ isPlaceholder: Bool) throws {
    let value: String = isPlaceholder ? #"\u003cshop-login\u003e"# : "Zq7hT2mX9pLw"
    let argument: String = form.replacingOccurrences(of: "VALUE", with: value)
    try write(
      """
      {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web", "namespace": "shop"},
       "spec": {"containers": [{"name": "a", "image": "a:1", "args": ["\(argument)"]}]}}
      """, "dump/pods.json")
    let report = try run("audit", "dump", "-o", "json").out
    #expect(report.contains("\"message\": \"has a plain-text") != isPlaceholder)
  }
}
