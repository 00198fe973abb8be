import Collection
import Foundation
import Testing

@testable import Inventory

extension ScriptTests {
  @Test func theScriptsListTheDefaultsOfTheAudit() throws {
    let script = try #require(Script.all.first)
    let lists: [[String]] = [
      LiteralCredential.defaultPasswords, LiteralCredential.requestsForChange,
      LiteralCredential.requestsForProduction,
    ]
    for list in lists {
      let pattern: String = "(" + list.joined(separator: "|") + ")"
      #expect(script.text.contains(pattern))
    }
  }

  @Test(
    arguments: ["DB_PASSWORD", "JWT_SECRET", "COOKIE_SECRET", "SECRET_KEY", "API_TOKEN"],
    [
      "prom-operator", "password", "secret", "Ple4seCh4ngeMe!", "a-change-in-production",
      "SW2YcwTIb9zpOOhoPsMm", "admin7Canary", "mysupersecretkey",
    ])
  func aRemovedDefaultIsStillOne(_ name: String, _ value: String) throws {
    let left = try String(copied("\(name)=\(value)").dropFirst(name.count + 1).dropLast())
    let wasDefault: Bool = LiteralCredential.isKnownDefault(name: name, value: value)
    #expect(left != value)
    #expect(LiteralCredential.isKnownDefault(name: name, value: left) == wasDefault)
    #expect(!LiteralCredential.isOne(name: name, value: "REMOVED_DEFAULT"))
  }

  @Test func aTranslationDoesNotBecomeADefault() throws {
    #expect(try copied("a password=Password") == "a password=<removed>\n")
    #expect(try copied("a --password=Password") == "a --password=REMOVED_DEFAULT\n")
  }
}
