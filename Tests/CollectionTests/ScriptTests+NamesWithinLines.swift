import Testing

extension ScriptTests {
  @Test(arguments: [
    "env A=b DB_PASSWORD_PROD=canary run", "a --password-2='canary' --b", "a API_TOKEN_2=canary; b",
    #"{"a":1,"dbPasswordProd":"canary","b":"c"}"#, #"{"a":"{\"PASSWORD_2\":\"canary\"}"}"#,
    #"[{"name":"DB_PASSWORD_PROD","value":"canary"}]"#, "a: {b: c, password_old: canary, d: e}",
  ]) func aSuffixedNameCountsWithinALine(_ line: String) throws {
    let stored = try copied(line.replacing("canary", with: "canary-key=canary"))
    #expect(stored == line.replacing("canary", with: "<removed>") + "\n")
  }

  @Test(arguments: [
    "a --feature-gates=ServiceAccountTokenJTI=true,RotateKubeletServerCertificate=true",
    #"{"a":"PASSWORD_2=","passwordKey":"admin","password_2":null}"#, "a PASSWORD_2=$(cat b) c",
    "find /backup/mysql -print", "mysql -p shop; mkdir -pv a", "mysql -p${WORD} shop",
  ]) func otherValuesWithinALineStay(_ line: String) throws {
    #expect(try copied(line) == line + "\n")
  }

  @Test(arguments: [
    "a TOKEN_COUNT=$(redis-cli -a canary get b)", "a TOKEN_COUNT=`redis-cli -a canary get b`",
    "a --set=password_2=Bearer canary7Qx2Lm9Zr4", "a PASSWORD_ARG=--password canary",
  ]) func aSuffixedNameDoesNotUncoverTheNextWord(_ line: String) throws {
    #expect(try !copied(line).contains("canary"))
  }

  @Test(arguments: [
    "mysql -uroot -pcanary -P3306", "mysqldump -h db -pcanary -P3306",
    "a; /usr/bin/mariadb-admin -p'canary' -P3306",
    #"{"a":"b\nmysql -u \"$USER\" \\\n  -pcanary -P3306"}"#,
  ]) func thePasswordOfMySQLMayStandAnywhere(_ line: String) throws {
    let stored = try copied(line)
    #expect(!stored.contains("canary") && stored.contains(" -P3306"))
  }
}
