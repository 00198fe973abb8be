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

  @Test(arguments: ["CRITICAL", "1234567890123456789", "1.25e-07"])
  func wordsAndNumbersDoNotBecomeKeys(_ value: String) throws {
    #expect(try copied("TOKEN=\(value)") == "TOKEN=<removed>\n")
    #expect(try copied("Set `TOKEN=\(value)`.") == "Set `TOKEN=<removed>`.\n")
  }

  @Test func aBacktickMayBeAPartOfAPassword() throws {
    #expect(try copied("a --password=b`c`") == "a --password=REMOVED_BY_KREADY\n")
  }

  @Test(arguments: ["replace-default-auth", "process.env.S3_LOGIN", "vault:kv/data/db#Login1"])
  func whatStandsForASecretDoesNotBecomeOne(_ value: String) throws {
    for start in ["requirepass ", "password: ", "token: ", "redis-cli -a "] {
      #expect(try copied(start + value) == start + "<removed>\n")
    }
  }

  @Test func aNameOrAnExampleDoesNotBecomeASecret() throws {
    #expect(try copied("secret: dummy-tls") == "secret: dummy-tls\n")
    #expect(try copied("a: b://user:pass@c") == "a: b://user:<removed>@c\n")
  }
}
