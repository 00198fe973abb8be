import Foundation
import Testing

extension ScriptTests {
  @Test(arguments: [
    #""DB_PASSWORD_PROD": "a\"canary""#, #""a": "b=c\nexport API_TOKEN_2=\"canary12\"\n""#,
    "\"passwords\": [\n  \"canary==\",\n  12,\n  \"canary\"\n]", #""apiKey": "canary""#,
    "\"password\": {\n  \"value\": \"canary\"\n}", #""a": "passwords:\n- canary\n""#,
    #""a": "passwords: [\"canary\", canary]\ntoken: {value: canary}""#,
    #""a": "glrt-canarycanarycanarycanary""#, #""secret": "canarycanarycanarycanary""#,
    #""Authorization": "Bearer canary""#, #""a": "JWT_SECRET=canary\n""#,
    #""a": "data:\n  b: canary\nkind: Secret\n""#, "\"a\": [\n\"--password-2=canary\"\n]",
  ]) func aValueWhoseNameHintsAtASecretIsRemoved(_ members: String) throws {
    let text = try copied("{\n\(members)\n}")
    #expect(!text.contains("canary"))
    _ = try JSONSerialization.jsonObject(with: Data(text.utf8))
  }

  @Test(arguments: [
    "passwordKey: admin", "password_encryption: md5", "imagePullSecrets:\n- registry",
    "password:\n  name: db\n  key: admin", "passwords:\nhosts:\n- db", "- --token-auth-file=a.csv",
    "- --service-account-max-token-expiration=24h", "DB_PASSWORD_PROD=${A}",
  ]) func whatTellsAboutASecretStays(_ file: String) throws {
    #expect(try copied(file) == file + "\n")
  }

  @Test func whatFollowsATokenInASecretIsRemoved() throws {
    #expect(try !copied("TOKEN=glrt-canarycanarycanarycanary,canary").contains("canary"))
  }

  @Test(arguments: ["passwords: # a\n  - ", "apiKey: | # a\n  ", "password: |2\n  "])
  func aSecretBelowACommentOrAHeaderIsRemoved(_ start: String) throws {
    let text = try copied(start + "canary")
    #expect(text.hasPrefix(start) && !text.contains("canary"))
  }

  @Test(arguments: ["task-proj-a ", " ", "b, "])
  func aSecretAtTheEndOfALongLineIsRemoved(_ piece: String) throws {
    let start: String = "key: a " + String(repeating: piece, count: 3000)
    #expect(try copied(start + "glrt-canarycanarycanarycanary") == start + "REMOVED_BY_KREADY\n")
  }

  @Test(arguments: [
    ("passwordAuth: !!map\n  a: b", "passwordAuth: !!map\n  a: b"),
    ("passwordAuth: #canary\n  a: b", "passwordAuth: # <removed>\n  a: b"),
    ("passwords: !!seq\n- canary", "passwords: !!seq\n- <removed>"),
    ("passwords: #a\n- canary", "passwords: # <removed>\n- <removed>"),
    ("passwords:\n  token: #a\n  b: c", "passwords:\n  token: # <removed>\n  b: <removed>"),
    ("password: #canary\n  a: b", "password: # <removed>\n  a: b"),
    ("- name: A_PASSWORD\n  value: #canary", "- name: A_PASSWORD\n  value: # <removed>"),
    ("DB_PASSWORD_2=#canary", "DB_PASSWORD_2=<removed>"),
  ]) func aTagOrACommentDoesNotBecomeAValue(_ file: String, _ stored: String) throws {
    #expect(try copied(file) == stored + "\n")
  }
}
