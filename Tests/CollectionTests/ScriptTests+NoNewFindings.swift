import Testing

extension ScriptTests {
  @Test(arguments: ["env('A')", "@DB_PASSWORD@", "__PASSWORD__", "$argon2id$v=19$a", "$__env{A}"])
  func codeAndGapsDoNotBecomePasswords(_ value: String) throws {
    #expect(try copied("password: \(value)").hasPrefix("password: <removed>"))
  }

  @Test func theKeyOfAnExternalSecretStays() throws {
    let file = "{\n  \"remoteRef\": {\n    \"key\": \"a\"\n  },\n  \"secretKey\": \"rootUser\"\n}"
    #expect(try copied(file) == file + "\n")
  }
}
