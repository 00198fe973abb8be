import Testing

@testable import Inventory

extension ScriptTests {
  @Test func everyTokenThatTheAuditKnowsIsRemoved() throws {
    let lines: [String] = IssuedToken.prefixes.map {
      "a: " + $0.prefix.description + "canary7Qx2Lm9Zr4Tb8Wk3Vd"
    }
    let stored = try copied(lines.joined(separator: "\n"))
    #expect(stored == String(repeating: "a: REMOVED_BY_KREADY\n", count: lines.count))
  }

  @Test(arguments: ["DB_PASSWORD", "API_TOKEN"])
  func noPlaceholderOfTheAuditBecomesASecret(_ name: String) throws {
    var starts: [String] = SecretReference.beginnings.map { $0.description }
    starts += LiteralCredential.startsOfGaps + LiteralCredential.startsOfHashes
    starts += LiteralCredential.marksOfReferences
    var values: [String] = starts.map { $0 + "Canary7Qx2Lm9Zr4Tb8Wk3Vd5Hn6Js" }
    values += LiteralCredential.switches + LiteralCredential.requestsToFill
    values += ["toBeReplaced", "xxSECRETxx", "smtp-password", "SECRET_db_login", "12h", "XXXX"]
    let lines: [String] = values.map { "\(name)=\($0)" }
    let stored = try copied(lines.joined(separator: "\n")).split(separator: "\n")
    #expect(stored.count == values.count)
    for (value, line) in zip(values, stored) {
      let left = String(line.dropFirst(name.count + 1))
      #expect(!LiteralCredential.isOne(name: name, value: left), "\(value)")
    }
  }
}
