import Text

extension LiteralCredential {
  static let switches: [String] = [
    "", "true", "false", "yes", "no", "on", "off", "none", "null", "nil", "0", "1", "enabled",
    "disabled", "foo", "bar", "foobar", "barfoo", "redacted", "[redacted]", "optional",
    "required", "todo", "fixme", "unused", "not-used", "not_used", "notused", "ignored", "n/a",
    "noauth", "no-auth", "nopassword", "no-password", "unset",
    // The choices of Ansible's `update_password`.
    "always", "on_create",
    // The example of snmp_exporter's generator, which its output keeps where nothing uses it.
    "otherpass",
    // The attribute of LDAP that FreeRADIUS names in its module ldap.
    "radiusclientsecret",
    // An env file of kustomize keeps the quotes of an empty value.
    "\"\"", "''",
    // Roundcube fills in the password of the user.
    "%p",
  ]
  static let marksOfReferences: [String] = [
    "$(", "${", "$__", "{env:", "{file:", "{{", "<", "\\u003c", "%(", "%env(", "[%key:",
  ]
  static let startsOfHashes: [String] = [
    "$2a$", "$2b$", "$2y$", "$argon2", "$5$", "$6$", "$pbkdf2", "$scrypt$", "{SSHA",
  ]
  static let startsOfGaps: [String] = [
    "replace", "placeholder", "your-", "your_", "insert", "dummy", "bogus", "change_me_",
    "unused-", "unused_", "example_", "removed_default", "thisisnotareal", "notareal", "not-a-real",
  ]
  static let requestsToFill: [String] = ["toreplace", "tobereplaced", "tobefilled", "tobeadded"]

  /// Whether the value is a switch, a reference, a path, an address or a gap left to fill.
  static func isPlainlyNone(_ value: String) -> Bool {
    let lower = value.lowercased()
    if switches.contains(lower) || lower.hasPrefix("xxxxxxxx-xxxx-") { return true }
    if isLifetime(lower) { return true }
    // `SVC_ONEPASSWORD: 10.0.0.5` says where a server is.
    if value.holds("."), IPAddress(value) != nil { return true }
    // A regular expression, as in `sed 's/"password":"\([^"]*\)"/\1/'`.
    if ["\\([^", "\\(.*", "([^", "(.*)", "(.*?)"].contains(where: value.hasPrefix) { return true }
    if value.hasPrefix("\\"), value.drop(while: { $0 == "\\" }).first == "b",
      value.contains(where: "-[|".contains)
    {
      return true
    }
    // In `'?key='+process.env.KEY`, the quote ends a string.
    if value.hasPrefix("+process.env.") || value.hasPrefix("+os.environ") { return true }
    // `(.password // "")` is an expression of jq.
    if value.hasPrefix("(."), value.dropFirst(2).allSatisfy(\.isLetter) { return true }
    if value.hasPrefix("/") || value.hasPrefix("./") || value.contains("://") { return true }
    let address = value.pieces(around: ".svc.cluster.local:")
    if address.count == 2, Int(address[1]) != nil,
      address[0].allSatisfy({ $0.isLetter || $0.isNumber || $0 == "." || $0 == "-" })
    {
      return true
    }
    if value.holds("/"),
      [".pem", ".key", ".json", ".p12", ".jks", ".txt"].contains(where: value.hasSuffix)
    {
      return true
    }
    for mark in marksOfReferences where value.contains(mark) {
      return true
    }
    // VictoriaMetrics fills in `%{DB_PASSWORD}`. In a list, the value may end before the brace.
    if value.hasPrefix("%{"), value.hasSuffix("}") || value == value.uppercased(),
      value.utf8.dropFirst(2).allSatisfy({ isNameByte($0) || ".}".utf8.contains($0) })
    {
      return true
    }
    // Hashes of bcrypt, Argon2, crypt(3) and LDAP are no plain text.
    if value.utf8.count > 30,
      startsOfHashes.contains(where: value.replacing("$$", with: "$").hasPrefix)
    {
      return true
    }
    if value.hasPrefix("__") && value.hasSuffix("__") { return true }
    if value.hasPrefix("xx"), value.hasSuffix("xx"),
      value.dropFirst(2).dropLast(2).allSatisfy(\.isUppercase)
    {
      return true
    }
    // Falco prints the field `%ka.target.name`.
    if ["%ka.", "%proc.", "%evt.", "%fd.", "%k8s.", "%user."].contains(where: value.hasPrefix),
      value.dropFirst().allSatisfy({ $0.isLowercase || "._)".contains($0) })
    {
      return true
    }
    // PHP reads `$_ENV['NAME']`.
    if value.hasPrefix("$_ENV[") || value.hasPrefix("$_SERVER[") { return true }
    // The name of Django's cookie.
    if lower.hasSuffix("csrftoken") { return true }
    if value.hasPrefix("@") || value.hasPrefix("#"), value.first == value.last,
      hasCapitalPlaceholder(value)
    {
      return true
    }
    // `{DB_PASSWORD}` is filled in by the program.
    if value.hasPrefix("{") && value.hasSuffix("}")
      && value.utf8.dropFirst().dropLast().allSatisfy(isNameByte)
    {
      return true
    }
    if value.hasPrefix("$"), isNameInSecret(value.utf8.dropFirst()) { return true }
    // Kubernetes and Flux turn `$$NAME` into `$NAME`.
    if value.hasPrefix("$$"), isNameInSecret(value.utf8.dropFirst(2)),
      value == value.uppercased() || speaks(value)
    {
      return true
    }
    if SecretReference.begins(Array(value.utf8)[...]) || value.hasSuffix("@azurekeyvault") {
      return true
    }
    // A note in place of the value.
    if lower.holds("secret"), ["set via ", "set from ", "set by "].contains(where: lower.holds) {
      return true
    }
    for gap in startsOfGaps where lower.hasPrefix(gap) { return true }
    if lower.hasPrefix("to"), requestsToFill.contains(words(of: value).joined()) { return true }
    // An init container of Bitnami's chart for Kafka replaces `controller-password-placeholder`.
    let parts = lower.pieces(atAnyOf: "-_")
    if lower.holds("password-placeholder") || value.hasSuffix("_PLACEHOLDER") { return true }
    // `ci-dummy`; a passphrase has more words, and a generated password has digits.
    if parts.count <= 4, !value.contains(where: \.isNumber),
      parts.contains(where: { $0 == "placeholder" || $0 == "dummy" })
        || ["wrong-password", "wrong_password", "existing-secret", "from-secret"].contains(
          where: lower.hasSuffix)
    {
      return true
    }
    // A mail provider issues the password. `db_password` may be the real one of a database.
    if parts.count == 2, ["smtp", "mail", "email", "gmail"].contains(parts[0]),
      parts[1] == "pass" || parts[1] == "password"
    {
      return true
    }
    // `VAULT_REPLACE_PASSWORD` and `SECRET_database_password` are patterns for sed.
    if value.holds("_REPLACE_"), value == value.uppercased() { return true }
    if value.hasPrefix("SECRET_"), value.dropFirst(7).allSatisfy({ $0.isLowercase || $0 == "_" }) {
      return true
    }
    let isMasked = Set(value.utf8).count == 1 && "*xX".contains(value.first ?? "-")
    // Clients of OpenAI's API ask for a key even where the server needs none.
    if value.hasPrefix("sk-"), Set(value.utf8.dropFirst(3)).count == 1 { return true }
    return isMasked || value.hasSuffix("********")
  }

  /// `login_password: 12h` and `refresh_token: 1 hour and 30 minutes` say how long something is kept.
  private static func isLifetime(_ value: String) -> Bool {
    if value.utf8.count <= 4 {
      return Int(value.dropLast()) != nil && "smhd".contains(value.last ?? " ")
    }
    let units = ["second", "minute", "hour", "day", "week", "month", "year"]
    let words = value.pieces(" ").filter { $0 != "and" }
    return words.count > 1 && Int(words[0]) != nil
      && words.allSatisfy { word in
        Int(word) != nil || units.contains { word == $0 || word == $0 + "s" }
      }
      && words.contains { Int($0) == nil }
  }
}
