import Testing
import Text
import YAML

@testable import Inventory

extension ScriptTests {
  @Test(arguments: [
    ("Canary1a9Xb7", true), ("DB_PASSWORD", false), ("unused", false), ("a/${B}", false),
  ])
  func onlyAPasswordIsOneAfterCollection(_ value: String, _ isPassword: Bool) throws {
    let file = try SourceFile(path: "values.yaml", text: copied("password: \(value)"))
    let left: String = Redaction.cleanedValues(file).documents.first?["password"]?.text ?? ""
    #expect(LiteralCredential.wasTaken(fromName: "password", value: left) == isPassword)
  }
}
