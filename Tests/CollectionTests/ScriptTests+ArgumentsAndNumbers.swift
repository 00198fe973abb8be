import Testing

extension ScriptTests {
  @Test(arguments: [
    "a --password-2 canary --b", "a --db-password-old 'canary'; b", "a --pass-2 \\\n  canary",
    "- --password-2\n- canary", "[\n  \"--password-2\",\n  \"canary\"\n]",
    "{\"a\":[\"--password2\",\"canary\"]}",
  ]) func theWordAfterASuffixedOptionIsRemoved(_ text: String) throws {
    #expect(try copied(text) == text.replacing("canary", with: "<removed>") + "\n")
  }

  @Test(arguments: [
    "{\"password_2\":4711,\"port\":5432}", "{\"passwords\":[4711, 4711]}", "{\"pwd\":4711}",
    "{\n  \"name\": \"PASSWORD\",\n  \"value\": 4711\n}", "{\"password\":{\"value\":4711}}",
  ]) func aPasswordMayBeANumber(_ text: String) throws {
    #expect(try copied(text) == text.replacing("4711", with: "\"<removed>\"") + "\n")
  }

  @Test(arguments: [
    "docker login --password-stdin registry.example", "a --password-file b --password-2 --c",
    "{\"a\":\"--password-2\",\"b\":1}", "args:\n- --password-2\nimage: a",
    "{\"passwordIterations\":27500,\"MAX_TOKENS\":12345678}",
  ]) func otherArgumentsAndNumbersStay(_ text: String) throws {
    #expect(try copied(text) == text + "\n")
  }
}
