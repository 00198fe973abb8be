public import Text

/// Decides by its name and value whether a variable contains a password or key.
public enum LiteralCredential {
  /// What stands for each byte of a credential once it has been taken out of the input.
  static let filler = UInt8(ascii: "x")
  /// The same for an unquoted number, which must stay one: the API server rejects it.
  static let numberFiller = UInt8(ascii: "7")
  /// What stands for each byte of a value that was taken out to be safe and is likely none.
  static let harmlessFiller = UInt8(ascii: "o")

  /// Whether the variable held a credential, which the reader took out.
  public static func wasTaken(fromName name: String, value: String) -> Bool {
    speaks(name) && isFilled(value)
  }

  /// Whether nothing but a filler is left of a value.
  static func isFilled(_ value: String) -> Bool {
    value.utf8.contains(filler) && value.utf8.allSatisfy { $0 == filler || $0 <= 0x20 }
      || value.utf8.count > 3 && value.utf8.allSatisfy { $0 == numberFiller }
  }

  /// Whether the reader took a credential out of the value at a place.
  public static func wasTaken(at place: Location) -> Bool {
    let range = place.offset..<place.offset + max(0, place.length)
    let fillings: [StaticString] = ["xxx", "7777"]
    return fillings.contains { place.file.bytes.firstPlace(of: $0, in: range) != nil }
  }

  /// Whether the whole text was a credential, which the reader took out.
  static func wasTaken(_ value: String) -> Bool {
    value.utf8.count >= 8 && value.utf8.allSatisfy { $0 == filler || $0 == UInt8(ascii: "=") }
  }

  /// Whether the value of a Secret only named one elsewhere, or left a gap; the reader took it out.
  public static func wasReference(_ value: String) -> Bool {
    value.utf8.contains(harmlessFiller)
      && value.utf8.allSatisfy { $0 == harmlessFiller || $0 <= 0x20 }
  }

  /// Whether the name promises a credential.
  public static func speaks(_ name: String) -> Bool {
    // Most names can be told by their last two letters.
    var name = withoutQualifier(name)
    let ending: UInt16 = name.withUTF8 { bytes in
      var end = bytes.count - 1
      while end > 0, !isNameByte(bytes[end]) || bytes[end] == UInt8(ascii: "_") { end -= 1 }
      return end > 0 ? UInt16(bytes[end - 1] | 0x20) << 8 | UInt16(bytes[end] | 0x20) : 0
    }
    return endings.contains(ending) && kind(of: words(of: name)) != nil
  }

  /// How the words end that `kind(of:)` looks for.
  private static let endings: [UInt16] = ["rd", "wd", "se", "ss", "th", "en", "et", "ey", "pw"].map
  {
    $0.utf8.reduce(0) { $0 << 8 | UInt16($1) }
  }

  /// `DB_PASSWORD` of `DB_PASSWORD_PROD` and of `DB_PASSWORD_2`.
  static func withoutQualifier(_ name: String) -> String {
    guard let last = name.utf8.last, last <= UInt8(ascii: "Z"),
      let sign = name.utf8.lastIndex(of: UInt8(ascii: "_"))
    else { return name }
    let word = name[sign...].dropFirst()
    let isQualifier =
      word.utf8.count == 1 && last >= UInt8(ascii: "0") && last <= UInt8(ascii: "9")
      || ["PROD", "PRODUCTION", "PRD", "STAGING", "DEV"].contains(word)
    return isQualifier ? String(name[..<sign]) : name
  }

  /// Whether the untouched value under this name is a credential.
  static func isOne(name: String, value: String) -> Bool {
    // `HF_TOKEN: "HF_TOKEN"` waits for somebody to fill it in.
    let words = words(of: withoutQualifier(name))
    guard let kind = kind(of: words), !isPlainlyNone(value), value != name,
      !isKnownDefault(name: name, value: value)
    else { return false }
    // `passwordSecretKey: KAFKA_PASSWORD` names a key of a Secret.
    if words.count == 3, words.suffix(2) == ["secret", "key"], let first = words.first,
      ["password", "username"].contains(first), value.lowercased().hasSuffix(first),
      value.allSatisfy({ $0.isLetter || $0 == "_" || $0 == "-" })
    {
      return false
    }
    switch kind {
    // Everybody may log in to a demonstration.
    // The same goes for a box of Vagrant (developer.hashicorp.com/vagrant/docs/boxes/base).
    case .password:
      // `secretKeyPassword: secret-key-password` names a key of a Secret.
      if words.starts(with: ["secret", "key"]), words == Self.words(of: value) { return false }
      // The `proxy_pass` of nginx has an address.
      if words == ["proxy", "pass"], Int(value.lastPiece(":")) != nil, value.holds(":") {
        return false
      }
      return words.first != "demo" && !(words.first == "ansible" && value == "vagrant")
    case .key:
      // Mapbox and Stripe issue these for browsers.
      if ["pk.eyJ", "pk_live_", "pk_test_", "phc_"].contains(where: value.hasPrefix) {
        return false
      }
      // `PROPERTY_SECRET=REAPER_ENCRYPTION_KEY` names the variable that has it.
      if words.dropLast().last == "property", value.holds("_"),
        value.allSatisfy({ $0.isUppercase || $0 == "_" })
      {
        return false
      }
      if isPublicToken(value) || isDescription(value, of: words) { return false }
      // The `--auth-token` of etcd has options.
      if isPublic(value) || value.hasPrefix("jwt,") { return false }
      // That of Laravel encrypts; others only name an application.
      if words == ["app", "key"] { return value.hasPrefix("base64:") && value.utf8.count > 40 }
      // Somebody has cut off the rest.
      if value.hasSuffix("...") { return false }
      // A token comes from another party, so this is a gap to fill.
      if value.lowercased().replacing("_", with: "-") == "change-me" { return false }
      // Those of PagerDuty; the `routing_key` of RabbitMQ is no secret.
      if ["service", "routing"].contains(words.dropLast().last), words.last == "key" {
        return value.utf8.count == 32 && value.utf8.allSatisfy { isNameByte($0) }
      }
      // `default-tls-secret: shop/certificate` names a Secret.
      if words.last == "secret", (2...4).contains(value.pieces("/").count),
        isName(value.replacing("/", with: "-"))
      {
        return false
      }
      // `externalSecretKey: shop/prod` is a path in a secret store.
      if words.suffix(2) == ["secret", "key"], (2...4).contains(value.pieces("/").count),
        value.pieces(atAnyOf: "/-_").allSatisfy({
          $0.count < 16 && !$0.contains(where: \.isUppercase)
        }),
        isName(value.replacing("/", with: "-"))
      {
        return false
      }
      // `tlsSecret: shopTlsSecret` and `AVP_SECRET=argocd:vault` of Argo CD's plugin for Vault name Secrets.
      if name == "AVP_SECRET" || words.suffix(2) == ["tls", "secret"] && value.hasSuffix("Secret") {
        return false
      }
      // `tlsSecret: wild2024` is too short for a certificate or a Docker configuration.
      if words.last == "secret", ["tls", "pull"].contains(words.dropLast().last),
        value.utf8.count < 32,
        value.allSatisfy({ $0.isLowercase || $0.isNumber || "-.".contains($0) })
      {
        return false
      }
      // `--token=TOKEN` waits for somebody, too.
      return value.utf8.count >= 8 && !isName(value)
        && words.joined() != Self.words(of: value).joined()
    }
  }

  /// Whether it only speaks of a key: the name of a header, what a scope for tokens allows, a key of
  /// a Secret or a path that repeats its name, or the fingerprint of an OpenPGP key.
  private static func isDescription(_ value: String, of name: [String]) -> Bool {
    let own = words(of: String(value.lastPiece("/")))
    if value.holds("/") && own == name || own.count > 1 && own + ["key"] == name { return true }
    if name == ["signing", "key"], value.utf8.count == 40,
      value.allSatisfy("0123456789ABCDEF".contains)
    {
      return true
    }
    guard value.allSatisfy({ $0.isLetter || " -.,".contains($0) }) else { return false }
    return value.lowercased().hasPrefix("x-") && name.contains("header")
      || name.last == "token" && own.count > 4 && value.holds(" tokens")
  }

  /// Whether it is a public key, a certificate, or the address of a contract on Ethereum.
  private static func isPublic(_ value: String) -> Bool {
    value.hasPrefix("-----BEGIN PUBLIC")
      || value.hasPrefix("-----BEGIN CERTIFICATE") && !value.holds("PRIVATE")
      || value.hasPrefix("0x") && value.utf8.count == 42
  }

  enum Kind { case password, key }

  /// `requirepass` and `masterauth` are those of Redis.
  private static let passwords: Set<String> = [
    "passwd", "dbpass", "passphrase", "pwd", "requirepass", "masterauth",
  ]

  /// What the last words of the name say; `PASSWORD_FILE` and `TOKEN_TTL` say something else.
  static func kind(of words: [String]) -> Kind? {
    // `existingSecretAdminPassword` names a Secret.
    guard let last = words.last, words.first != "existing" else { return nil }
    // A truststore has only public certificates.
    if words.dropLast().joined().hasSuffix("truststore")
      || words.suffix(5).starts(with: ["trust", "certificate", "key", "store"])
    {
      return nil
    }
    // `ENDPOINT_FORGOT_PASSWORD` is the address of a page.
    if words.suffix(2).joined().hasSuffix("forgotpassword") { return nil }
    if last.hasSuffix("password") || passwords.contains(last) {
      return words.count == 1 && last == "pwd" ? nil : .password
    }
    // `Status.PASS` is the opposite of `Status.FAIL`.
    if last == "pass", ["status", "result"].contains(words.dropLast().last) { return nil }
    if last == "pass" || last == "pw", words.count > 1 { return .password }
    // `neo4j/PASSWORD`
    if words == ["neo4j", "auth"] || words == ["redis", "auth"] { return .password }
    // `STRIPE_PUBLIC_API_KEY` is sent to browsers.
    if last == "key",
      words.contains("public") || words.contains("publishable")
        || words.suffix(3) == ["firebase", "api", "key"],
      !words.contains("secret"), !words.contains("private")
    {
      return nil
    }
    // So is this one (amplitude.com/docs/apis/keys-and-tokens).
    if words.contains("amplitude"), words.joined().hasSuffix("amplitudeapikey") { return nil }
    // Rails derives all its keys from it.
    if words.suffix(3) == ["secret", "key", "base"] { return .key }
    // The name of a .NET assembly has a hash of its public key.
    if words == ["public", "key", "token"] { return nil }
    // `input_cost_per_token` and `PROTOCOL_VERSION_TOKEN`
    if words.dropLast().last == "per" || words.suffix(2) == ["version", "token"] { return nil }
    if ["token", "secret", "apikey", "secretkey", "clientsecret", "accesskey"].contains(last) {
      return .key
    }
    guard last == "key", words.count > 1 else { return nil }
    let before = words[words.count - 2]
    let kinds = [
      "api", "secret", "access", "private", "encryption", "signing", "master", "auth", "service",
      "routing", "fernet", "preshared", "jwt", "mailgun", "sendgrid", "openai",
    ]
    return kinds.contains(before) || words == ["app", "key"] ? .key : nil
  }

  /// `dbPassword` and `DB_PASSWORD` are both `db`, `password`.
  static func words(of name: String) -> [String] {
    var words: [String] = []
    var word: [UInt8] = []
    var previousIsLower = false
    for byte in name.utf8 {
      let isUpper = byte >= 65 && byte <= 90
      let isLetter = isUpper || (byte >= 97 && byte <= 122) || (byte >= 48 && byte <= 57)
      if !isLetter || (isUpper && previousIsLower) {
        if !word.isEmpty { words.append(String(decoding: word, as: UTF8.self)) }
        word = []
      }
      if isLetter { word.append(isUpper ? byte + 32 : byte) }
      previousIsLower = byte >= 97 && byte <= 122
    }
    if !word.isEmpty { words.append(String(decoding: word, as: UTF8.self)) }
    return words
  }

  /// Whether it names a variable or, as in Argo CD, a key of a Secret: `$dex.github.clientSecret`,
  /// `$github-secret:dex.github.clientSecret`.
  static func isNameInSecret(_ name: Substring.UTF8View) -> Bool {
    let words = name.split(omittingEmptySubsequences: false) { ".:-".utf8.contains($0) }
    // A word of a password has digits and letters in any order.
    return words.allSatisfy { word in
      guard let first = word.first else { return false }
      return word.allSatisfy(isNameByte) && (words.count == 1 || first < 48 || first > 57)
    }
  }

  /// The name of the option that an argument is, when its value stands in the next one.
  static func option(_ argument: String?) -> String? {
    // `-ppassword` of MySQL has its value already.
    guard let argument, argument.hasPrefix("-"), !argument.hasPrefix("-ppass"),
      argument.utf8.allSatisfy({ isNameByte($0) || $0 == UInt8(ascii: "-") }), speaks(argument)
    else { return nil }
    return argument
  }

  static func isNameByte(_ byte: UInt8) -> Bool {
    byte == 95 || (byte >= 65 && byte <= 90) || (byte >= 97 && byte <= 122)
      || (byte >= 48 && byte <= 57)
  }

  /// Whether the value looks like the name of an object or a number rather than like a key.
  private static func isName(_ value: String) -> Bool {
    let bytes = Array(value.utf8)
    if bytes.allSatisfy({ $0 >= 48 && $0 <= 57 }) { return true }
    // `1.5e-07` is a price. Keys in hexadecimal digits can be read as numbers, too.
    if bytes.count < 16, !value.hasPrefix("0x"), Double(value) != nil { return true }
    // The collection scripts replace a key by as many letters of `REMOVEDBYKREADY`.
    if value.hasPrefix("REMOVEDB") { return false }
    // `CRITICAL` is a word to look for in logs.
    if bytes.count < 16, bytes.allSatisfy({ $0 >= 65 && $0 <= 90 }) { return true }
    if value.pieces("-").map(\.utf8.count) == [8, 4, 4, 4, 12] { return false }
    let isLabel = bytes.allSatisfy {
      ($0 >= 97 && $0 <= 122) || ($0 >= 48 && $0 <= 57) || $0 == 45 || $0 == 46 || $0 == 95
    }
    let digits = bytes.filter { $0 >= 48 && $0 <= 57 }.count
    // Long names have several words.
    let isOneRun = bytes.count >= 24 && digits > 4 && !bytes.contains { [45, 46, 95].contains($0) }
    return isLabel && digits * 4 < bytes.count && !isOneRun
  }
}
