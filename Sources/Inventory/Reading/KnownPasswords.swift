import Text
public import YAML

extension LiteralCredential {
  /// What stands for each byte of such a password in a Secret, whose values are never kept.
  static let knownFiller = UInt8(ascii: "w")

  /// As the charts kube-prometheus-stack and harbor write them.
  static let defaultsOfCharts = ["prom-operator", "Harbor12345", "harbor_registry_password"]

  /// The hashes of `password` in the example configuration of Dex, and of `12341234` in the manifests of
  /// Kubeflow.
  static let publishedHashes: [String] = [
    "$2a$10$2b2cU8CPhOTaGrs1HRQuAueS7JTT5ZHsHSzYiFPm1leZck7Mc8T4W",
    "$2y$12$4K/VkmDd1q1Orb3xAt82zu8gk7Ad6ReFR4LCP9UeYE90NLiN9Df72",
  ]

  /// The SHA-256 of `password`, `admin` and `default`: ClickHouse takes passwords in this form.
  private static let digestsOfDefaults: [String] = [
    "5e884898da28047151d0e56f8dc6292773603d0d6aabbdd62a11ef721d1542d8",
    "8c6976e5b5410415bde908bd4dee15dfb167a9c873fc4bb8a81f6f2ab448a918",
    "37a8eec1ce19687d132fe29051dca629d164e2c4958ba141d5f4133a33f0688f",
  ]

  // The collection scripts have these three lists too.
  static let defaultPasswords: [String] =
    ["default", "password", "admin", "postgres", "root", "guest"] + defaultsOfCharts.map(plainForm)
  static let requestsForChange: [String] = [
    "changeme", "changeit", "changethis", "pleasechangeme", "pleasechangethis", "somesecretkey",
    "thismustbechanged", "notasecurekey",
  ]
  static let requestsForProduction: [String] = ["change", "changeme", "changethis", "changeit"]

  /// Whether the value of a Secret was a password that everybody knows, which the reader took out.
  public static func wasKnownDefault(_ value: String) -> Bool {
    !value.isEmpty && value.utf8.allSatisfy { $0 == knownFiller }
  }

  /// Whether the untouched password is one that programs and examples come with. Nobody can leak it,
  /// because everybody knows it.
  static func isKnownDefault(name: String, value: String) -> Bool {
    if value.hasPrefix("$2"), publishedHashes.contains(value) { return true }
    if name.hasSuffix("password_sha256_hex") {
      return digestsOfDefaults.contains(value.lowercased())
    }
    let words = words(of: withoutQualifier(name))
    // Most tokens come from another party, so there `changeme` is a gap to fill.
    guard let kind = kind(of: words),
      kind == .password
        || ["signing", "master", "encryption"].contains(where: words.contains)
        || [["admin", "token"], ["jwt", "key"], ["session", "key"]].contains(Array(words.suffix(2)))
        || words.contains("secret") && !words.contains("client")
    else { return false }
    // None of them is longer.
    guard value.utf8.count <= 64 else { return false }
    // The collection scripts leave `REMOVED_DEFAULT` of each.
    if value.hasPrefix("REMOVED_DEFAULT") || asksForChange(value) { return true }
    // grafana/grafana, `conf/defaults.ini`: `secret_key`.
    if value == "SW2YcwTIb9zpOOhoPsMm" { return true }
    let plain = plainForm(of: value)
    // openshift/oauth-proxy, `contrib/sidecar.yaml`: it signs the sessions.
    if plain == "secret", words.suffix(2) == ["cookie", "secret"] { return true }
    // The examples of Grafana's operator.
    if value == "secret", words == ["admin", "password"] { return true }
    guard kind == .password else { return isKeyOfTutorials(value, named: name, words) }
    return defaultPasswords.contains(plain) || plain == words.last
  }

  /// Whether a variable has a key that the application signs or encrypts with, and its value is one that
  /// tutorials use. In the values of a chart, or with hyphens, the same words name a Secret.
  private static func isKeyOfTutorials(_ value: String, named name: String, _ words: [String])
    -> Bool
  {
    let purposes = ["jwt", "session", "cookie", "signing", "encryption", "nextauth", "django"]
    guard name.utf8.allSatisfy({ $0 <= UInt8(ascii: "Z") || $0 == UInt8(ascii: "_") }),
      words == ["secret", "key"] || purposes.contains(words.dropLast().last ?? "")
        || words.suffix(2) == ["secret", "key"] && purposes.contains(words.dropLast(2).last ?? "")
    else { return false }
    // `SECRET` in capitals is a gap for a script to fill.
    var rest = value[...]
    for start in ["my", "super", "top", "very"] where rest.hasPrefix(start) {
      rest = rest.dropFirst(start.count)
    }
    // The README of expressjs/session has the last one.
    return ["secret", "secretkey", "secret123", "jwtsecret", "jwtsecretkey", "keyboard cat"]
      .contains(rest)
  }

  private static func plainForm(of password: String) -> String {
    password.lowercased().filter { $0 != "-" && $0 != "_" }
  }

  /// `changeme`, `CHANGE_ME` and `Ple4seCh4ngeMe!`.
  static func asksForChange(_ value: String) -> Bool {
    let lower = value.lowercased()
    let letters: [Character: Character] = ["4": "a", "3": "e", "0": "o", "1": "i"]
    let read = lower.map { letters[$0] ?? $0 }
    // `your-secret-key-change-in-production`
    let ends = requestsForProduction.map { $0 + "inproduction" }
    if ends.contains(where: lower.filter(\.isLetter).hasSuffix) { return true }
    return [lower.filter(\.isLetter), String(read.filter(\.isLetter))].contains(
      where: { (text: String) in requestsForChange.contains(text) })
  }

  /// Whether the untouched password is a usual login with `123` after it. Unlike `changeme`, it does not
  /// ask to be replaced.
  static func isGuessable(name: String, value: String) -> Bool {
    guard kind(of: words(of: name)) == .password else { return false }
    let stem = value.prefix { $0.isLetter }
    let stems: Set<String> = ["admin", "password", "root", "postgres", "qwerty"]
    let endings: Set<String> = ["1", "123", "1234", "123!", "@123"]
    return stems.contains(stem.lowercased())
      && endings.contains(String(value.dropFirst(stem.count)))
  }

  /// The places where the value under a name is a password that everybody knows, such as `changeme`, or
  /// where a line of it sets one.
  public static func knownPasswords(in value: Node, named name: String) -> [TakenCredential] {
    guard let text = value.text else { return [] }
    if isKnownDefault(name: name, value: text) {
      return [TakenCredential(name: name, location: value.location)]
    }
    // Without a login, Kiali has no sessions to sign (kiali/kiali, `ValidateSigningKey`).
    let signsNothing = text.holds("login_token") && Kiali.isAnonymous(text)
    let bytes = value.location.file.bytes
    return publishedHashes(in: value)
      + NamedValues.found(in: bytes, Redaction.content(of: value.location)).filter { found in
        if signsNothing, found.name == "signing_key" { return false }
        let written = String(decoding: bytes[found.value], as: UTF8.self)
        // `"password": "Password"` is a translation.
        return isKnownDefault(name: found.name, value: written)
          && (found.name.hasPrefix("-") || found.name == ClientPassword.mysql.nameOfPassword
            || !found.name.lowercased().hasSuffix(written.lowercased()))
      }.map {
        TakenCredential(
          name: $0.name, location: value.location.file.location(at: $0.value.lowerBound))
      }
  }

  /// Those in the lines of a configuration of Dex that has its password database enabled.
  private static func publishedHashes(in value: Node) -> [TakenCredential] {
    guard let text = value.text, text.holds("staticPasswords") else { return [] }
    let lines = text.pieces("\n").map { $0.prefix { $0 != "#" } }
    if lines.contains(where: { $0.holds("enablePasswordDB: false") }) { return [] }
    let file = value.location.file
    return publishedHashes.filter { hash in lines.contains { $0.contains(hash) } }.compactMap {
      file.bytes[Redaction.content(of: value.location)].firstRange(of: Array($0.utf8))
    }.map { TakenCredential(name: "staticPasswords", location: file.location(at: $0.lowerBound)) }
  }

  /// The same for long options in scripts, and for mysql and redis-cli, whose options do not say that they
  /// take a password. Not for curl, with which scripts replace the initial password of a server.
  public static func knownPasswords(inArguments arguments: [Node]) -> [TakenCredential] {
    let inList = ClientPassword.found(in: arguments).compactMap { argument, password in
      let text = String(decoding: argument.location.file.bytes[password.value], as: UTF8.self)
      return isKnownDefault(name: password.name, value: text)
        ? TakenCredential(name: password.name, location: argument.location) : nil
    }
    let scripts = arguments.filter { $0.text?.holds(" -") == true }
    let names =
      [ClientPassword.mysql, .redis].map(\.nameOfPassword) + ["requirepass", "masterauth"]
    var found: [TakenCredential] = inList.filter { names.contains($0.name ?? "") }
    for script in scripts {
      let isCommand: Bool = script.text?.hasPrefix("-") == false
      for password in knownPasswords(in: script, named: "") {
        let name: String = password.name ?? ""
        let isOption: Bool = isCommand && name.hasPrefix("--") && !name.hasPrefix("--old")
        if isOption || names.contains(name) { found.append(password) }
      }
    }
    return found
  }
}
