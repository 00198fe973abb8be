import Collection
import Foundation
import Testing

extension ScriptTests {
  @Test func secretsInOtherObjectsAreRemoved() throws {
    let sandbox = try Sandbox()
    let tail = String(repeating: "A1", count: 12)
    try sandbox.write("objects\n", "answers/api-resources---verbs=list")
    try sandbox.write(
      """
      [
        {
          "data": {
            "a": "canary",
            "kind": "canary"
          },
          "immutable": true,
          "kind": "Secret",
          "stringData": {
            "b": "canary"
          }
        },
        {
          "data": {
            "a": "hvs.canary\(tail)",
            "b": "db.pass=canary",
            "c": "task-proj-\(tail)",
            "FERNET_KEY": "canary\(tail)"
          },
          "kind": "ConfigMap"
        }
      ]
      """, "answers/get-objects")
    _ = try sandbox.run(try #require(Script.all.first), "out")
    let text = try sandbox.files(in: "out/objects")["objects.json"] ?? ""
    #expect(!text.contains("canary"))
    #expect(text.contains("task-proj-" + tail))
    _ = try JSONSerialization.jsonObject(with: Data(text.utf8))
  }
}
