import Text

// Credentials in scripts, programs and configuration files.
extension LiteralCredential {
  /// What stands behind the names of fields and parameters in programs.
  private static let types: Set<String> = [
    "string", "text", "secret", "str", "bytes", "int", "bool", "any", "object", "char", "varchar",
    "buffer", "none", "undefined",
  ]

  /// Whether the untouched value of an assignment in a text is a credential. Program code, tables of
  /// fields and translations have such names too, so more has to be excluded.
  static func isWritten(name: String, value: String) -> Bool {
    // `(secret: shop-login)` names a Secret.
    let bare = value.hasSuffix(")") && !value.holds("(") ? String(value.dropLast()) : value
    guard isOne(name: name, value: bare), value.utf8.count > 2, !value.utf8.contains(0x20) else {
      return false
    }
    let lower = value.lowercased()
    // `password: str,` declares a parameter.
    let type = lower.prefix { $0.isLetter }
    let isType =
      types.contains(String(type)) && lower.dropFirst(type.count).allSatisfy(",);=?|".contains)
    // `doForgotPassword=Forgot Password?` is a translation.
    let isOfName = value.first?.isUppercase == true && words(of: name).contains(lower)
    if name.lowercased().hasSuffix(lower) || isOfName || isType { return false }
    // `password: password_hash` names a column.
    if lower == "password_hash" || lower == "password_digest" { return false }
    if isExpansion(value) || isPatternOrRemark(value) { return false }
    // The output of a command.
    if value.hasPrefix("`"), value.dropFirst().allSatisfy({ $0.isLowercase }) { return false }
    // A tag of YAML, and where nsswitch.conf looks for users.
    if value.hasPrefix("!") || name == "passwd" && ["files", "compat", "db", "sss"].contains(lower)
    {
      return false
    }
    // Ruby's `@user.reset_token`, and the end of `login(token: session_token)`.
    if value.hasPrefix("@") && value.holds(".") || value.hasSuffix(")"), value.holds("_"),
      value.allSatisfy({ $0.isLowercase || "@._:()".contains($0) }), speaks(value)
    {
      return false
    }
    // `getenv("A")`, `settings.password`, `a[0]`
    let word = value.utf8.prefix { isNameByte($0) || $0 == UInt8(ascii: ".") }
    let next = value.utf8.dropFirst(word.count).first
    if let next, "([".utf8.contains(next), !word.isEmpty { return false }
    // Vector's language.
    if ["string!(", "to_string!(", "get_env_var!(", "get!("].contains(where: value.hasPrefix) {
      return false
    }
    if next == nil || next == UInt8(ascii: ")"), let text = String(word), text.contains(".") {
      // Terraform: `random_password.db.result`, `var.db`.
      let steps = text.pieces(".")
      if steps.count > 2, steps[0].holds("_"), steps[0] == steps[0].lowercased() { return false }
      return !speaks(text)
        && !["var.", "local.", "data.", "module."].contains(where: text.hasPrefix)
    }
    // `DB_PASSWORD` names a variable that a program sets in.
    if value.utf8.allSatisfy({ $0 == UInt8(ascii: "_") || ($0 >= 65 && $0 <= 90) }) {
      // The `secretKey` of an ExternalSecret names one, too.
      return !speaks(value) && !value.hasSuffix("_KEY")
        && !(["secretKey", "secret"].contains(name) && value.holds("_"))
    }
    return true
  }

  /// Whether a format string or a shell fills it in: `{error.code}`, `{type(error)}`, `#{token}`,
  /// `$HOME/token`, `\$TOKEN`, `[Environment]::GetEnvironmentVariable(…)`.
  private static func isExpansion(_ value: String) -> Bool {
    let text = value.utf8.dropFirst(value.hasPrefix("#{") || value.hasPrefix("\\$") ? 1 : 0)
    let name = text.dropFirst().prefix { isNameByte($0) || $0 == UInt8(ascii: ".") }
    let rest = text.dropFirst(name.count + 1)
    switch text.first {
    case UInt8(ascii: "{"):
      return rest.allSatisfy("}\")".utf8.contains)
        || name.count > 2 && !name.contains { $0 < 0x41 && $0 != UInt8(ascii: ".") }
          && "([!".utf8.contains(rest.first ?? 0)
    case UInt8(ascii: "$"):
      return name.first ?? 0 >= 0x41
        && (rest.allSatisfy { $0 == UInt8(ascii: ")") }
          || rest.first == UInt8(ascii: "/") && !rest.contains { $0 >= 0x30 && $0 <= 0x39 })
    case UInt8(ascii: "["): return rest.starts(with: "]::".utf8)
    default: return false
    }
  }

  /// `password=|token=` and `TOKEN=.*` are patterns to search for, and `(encrypted)` is for people.
  private static func isPatternOrRemark(_ value: String) -> Bool {
    value.hasPrefix(".*") || value.hasPrefix("[^") || value.hasPrefix("|") && value.holds("=")
      || value.hasPrefix("(") && value.dropFirst().allSatisfy { $0.isLowercase || $0 == ")" }
  }
}
