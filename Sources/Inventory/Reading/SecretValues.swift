import Kubernetes
import Text
import YAML

// The values of Secrets: which are taken out as secrets, and which say nothing to anybody.
extension Redaction {
  /// Every value of a Secret but certificates, which are public and worth judging.
  static func secret(
    _ node: Node, _ ranges: inout [Range<Int>], _ harmless: inout [Range<Int>]
  ) {
    for field in ["data", "stringData"] {
      for entry in node[field].entries where !isCertificate(entry.value, field: field) {
        // `kready collect` leaves this in place of each value.
        if entry.value.text == "REMOVED+" || isReference(entry.value, field: field)
          || (namesPlace(entry.key)
            || entry.key == "address" && entry.value.text?.holds(".svc") == true)
            && isPlainAddress(entry.value, field: field)
        {
          add(entry.value, &harmless)
        } else {
          add(entry.value, &ranges)
        }
      }
    }
    for entry in node["metadata"]["annotations"].entries
    where entry.key == "kubectl.kubernetes.io/last-applied-configuration" {
      add(entry.value, &ranges)
    }
  }

  static func numbersOfSecrets(_ objects: [ListedObject]) -> [Range<Int>] {
    objects.filter { $0.kind == "Secret" }.flatMap { object in
      (object.node["data"].entries + object.node["stringData"].entries).filter {
        $0.value.kind == .integer || $0.value.kind == .float
      }.map { content(of: $0.value.location) }
    }
  }

  /// The passwords that everybody knows. In a Secret, `changeme` and `PASSWORD` are gaps to fill.
  static func defaultsInSecrets(_ objects: [ListedObject]) -> [Range<Int>] {
    objects.filter { $0.kind == "Secret" }.flatMap { object in
      ["data", "stringData"].flatMap { field in
        object.node[field].entries.filter { entry in
          guard let text = entry.value.string, text.utf8.count <= 80,
            let bytes = field == "data" ? Base64.decode(text.utf8) : Array(text.utf8)
          else { return false }
          let value = String(decoding: bytes, as: UTF8.self)
          if LiteralCredential.publishedHashes.contains(value) { return true }
          if LiteralCredential.defaultsOfCharts.contains(value) {
            return LiteralCredential.isKnownDefault(name: entry.key, value: value)
          }
          guard text.utf8.count <= 20 else { return false }
          if LiteralCredential.isGuessable(name: entry.key, value: value)
            || repeatsUser(entry, value, in: object.node[field])
          {
            return true
          }
          guard text.utf8.count <= 12 else { return false }
          return !value.hasPrefix("ch") && value == value.lowercased() && !value.holds("_")
            && LiteralCredential.isKnownDefault(name: entry.key, value: value)
        }.map { content(of: $0.value.location) }
      }
    }
  }

  /// Whether a password is the same as the user name that belongs to it.
  private static func repeatsUser(_ entry: Node.Entry, _ value: String, in values: Node?) -> Bool {
    guard let ending = ["password", "_pass"].first(where: entry.key.lowercased().hasSuffix),
      !value.isEmpty,
      value.allSatisfy(\.isLowercase), LiteralCredential.isOne(name: entry.key, value: value)
    else { return false }
    let start = String(entry.key.dropLast(ending.count(where: \.isLetter)))
    return ["user", "username", "USER", "USERNAME"].contains {
      values[start + $0]?.text == entry.value.text
    }
  }

  /// The values under `data` of Secrets that are not encoded: those that look like placeholders, or
  /// the others.
  static func plainTextsInData(_ objects: [ListedObject], placeholders: Bool) -> [Range<Int>] {
    objects.filter { $0.kind == "Secret" }.flatMap { object in
      object.node["data"].entries.map(\.value).filter { value in
        guard let text = value.string, !value.isUnknown, !isLabel(text) else { return false }
        let isGap = value.looksLikePlaceholder || SecretReference.namesStore(text)
        return !Base64.isPadded(text.utf8) && isGap == placeholders
      }.map { content(of: $0.location) }
    }
  }

  private static func isReference(_ value: Node, field: String) -> Bool {
    guard let text = value.text else { return false }
    if LiteralCredential.isReference(text) || isVariable(text) || isLabel(text) || isGap(text) {
      return true
    }
    // envsubst also takes names in small letters, and `$` is no Base64.
    if field == "data", text.hasPrefix("$"), text.holds("_"),
      text.dropFirst().allSatisfy({ $0.isLowercase || $0.isNumber || $0 == "_" })
    {
      return true
    }
    // They happen to be valid Base64.
    if text == "REDACTED" || text == "REPLACED" { return true }
    // kustomize fills in its variables.
    if text.hasPrefix("$(") || text.hasPrefix("$base64("), text.hasSuffix(")"),
      text.drop(while: { $0 != "(" }).dropFirst().dropLast().allSatisfy({ $0.isLetter || $0 == "_" }
      )
    {
      return true
    }
    // Helm fills in the parts that are secret.
    if text.holds("{{ .Values."), !text.holds("\n") { return true }
    let bytes = field == "data" ? Base64.decode(text.utf8) : Array(text.utf8)
    guard let bytes else { return false }
    let decoded = String(decoding: bytes, as: UTF8.self)
    return LiteralCredential.isReference(decoded) || isGap(decoded) || isInstruction(bytes)
      || isConfigurationWithoutSecrets(bytes) || isOwnClusterOfArgo(bytes) || opensNothing(bytes)
      || isPublicKey(decoded)
  }

  /// Whether each line is a public key of SSH.
  private static func isPublicKey(_ text: String) -> Bool {
    let starts = ["ssh-ed25519 AAAA", "ssh-rsa AAAA", "ecdsa-sha2-nistp256 AAAA"]
    let lines = text.pieces("\n")
    return !lines.isEmpty && lines.allSatisfy { starts.contains(where: $0.hasPrefix) }
  }

  /// A switch, or a configuration of Docker without any login.
  private static func opensNothing(_ bytes: [UInt8]) -> Bool {
    guard bytes.count < 100 else { return false }
    let text = String(decoding: bytes.filter { $0 > 0x20 }, as: UTF8.self)
    return ["true", "false", "unused", "{}", #"{"auths":{}}"#].contains(text)
  }

  /// `XXXX` and `insert-your-token-here`, which people replace in their own copy.
  private static func isGap(_ text: String) -> Bool {
    guard (4..<80).contains(text.utf8.count) else { return false }
    let lower = text.lowercased()
    if lower.allSatisfy({ $0 == "x" }) || lower.allSatisfy({ $0 == "*" }) { return true }
    let words = lower.pieces(atAnyOf: "-_ ")
    // `your-secret-key` from a tutorial works as it is, and is often deployed.
    return words.count > 1 && (["insert", "replace"].contains(words[0]) || words.last == "here")
      && words.allSatisfy { $0.count < 12 && $0.allSatisfy(\.isLetter) || $0 == "base64" }
  }

  /// Whether the text says what belongs in its place, and has no key in it.
  private static func isInstruction(_ bytes: [UInt8]) -> Bool {
    let starts = ["This file should contain ", "This file must contain "]
    return starts.contains { bytes.starts(with: $0.utf8) } && !bytes.contains(UInt8(ascii: "="))
      && textualSecrets(bytes).isEmpty
  }

  /// `TOKEN (BASE64)` and `YOUR_PASSWORD` say in capitals what belongs there.
  private static func isLabel(_ text: String) -> Bool {
    guard text.utf8.count < 50 else { return false }
    let words = text.pieces(atAnyOf: "-_ ()")
    return !words.isEmpty && words.allSatisfy(labels.contains)
  }

  private static let labels: Set<Substring> = [
    "PASSWORD", "TOKEN", "SECRET", "KEY", "API", "ACCESS", "USER", "USERNAME", "VALUE", "BASE64",
    "ENCODED", "IN", "YOUR", "ID", "TLS", "CRT", "CERT", "CA", "BUNDLE",
  ]

  /// `$HMAC_TOKEN`, which envsubst replaces.
  private static func isVariable(_ text: String) -> Bool {
    text.hasPrefix("$") && text.holds("_")
      && text.utf8.dropFirst().allSatisfy {
        $0 == 0x5F || (65...90).contains($0) || (48...57).contains($0)
      }
  }

  /// The `config` of the cluster in which Argo CD runs, for which it needs no credentials.
  private static func isOwnClusterOfArgo(_ bytes: [UInt8]) -> Bool {
    bytes.count < 100
      && bytes.filter { $0 > 0x20 }.elementsEqual(#"{"tlsClientConfig":{"insecure":false}}"#.utf8)
  }

  /// The address of a webhook or of a topic is a credential, whatever it looks like.
  private static func namesPlace(_ key: String) -> Bool {
    let words = LiteralCredential.words(of: key)
    return !words.contains("webhook")
      && (key == "url"
        || words.contains { ["repository", "repo", "endpoint", "issuer"].contains($0) })
  }

  /// Whether it is a URL of words only: without a login, a query or the random part of a webhook.
  private static func isPlainAddress(_ value: Node, field: String) -> Bool {
    let written = value.text ?? ""
    let text =
      field == "data" ? String(decoding: Base64.decode(written.utf8) ?? [], as: UTF8.self) : written
    guard
      ["https://", "http://", "s3:", "oci://", "git@", "ssh://git@"].contains(where: text.hasPrefix)
    else { return false }
    let rest = text.pieces(around: "git@").last ?? ""
    return rest.pieces(atAnyOf: ":/.-_").allSatisfy { word in
      let digits = word.utf8.count { (48...57).contains($0) }
      return word.utf8.count < 20 && (digits < 3 || digits == word.utf8.count && digits < 6)
        && word.utf8.dropFirst().allSatisfy { (48...57).contains($0) || (97...122).contains($0) }
        && word.first.map { $0.isLetter || $0.isNumber } == true
    }
  }

  /// Whether the value is a whole configuration file, and no line of it sets a credential.
  private static func isConfigurationWithoutSecrets(_ bytes: [UInt8]) -> Bool {
    let lines = bytes.split(separator: UInt8(ascii: "\n"))
    guard lines.count > 1, textualSecrets(bytes).isEmpty, !bytes.contains(0) else { return false }
    var (list, isInCertificate) = ("", false)
    return lines.allSatisfy { line in
      let text = String(decoding: line, as: UTF8.self)
      let plain = text.drop { $0 == " " || $0 == "\t" || $0 == "-" }
      isInCertificate =
        plain == "BEGIN CERTIFICATE-----"
        || isInCertificate && plain.utf8.allSatisfy(Redaction.isBase64)
      if isInCertificate || plain == "END CERTIFICATE-----" { return true }
      if plain.isEmpty || "#;[]{}".contains(plain.first ?? "#") { return true }
      if plain.hasSuffix(":") {
        list = plain.lowercased()
        return true
      }
      // `user:password` has no blank after the colon, and is no setting.
      let mark = plain.firstRange(of: ": ") ?? plain.firstRange(of: "=")
      guard let mark else {
        // `- "namespace"` in a list of labels.
        let isItem =
          text.drop { $0 == " " }.hasPrefix("- ")
          && (plain.utf8.count < 20 || plain.hasPrefix("!Condition ")
            || isName(plain.filter { !"\"'".contains($0) }))
        return isItem
          && !["pass", "secret", "token", "key", "cred", "auth", "hook", "notif"].contains(
            where: list.holds)
      }
      let name = plain[..<mark.lowerBound].filter { !" \"'".contains($0) }
      let value = plain[mark.upperBound...].filter { !" \"',".contains($0) }
      // The name of such a key is on an earlier line, or follows from the format, as in a JWK.
      if ["value", "data", "d", "k"].contains(name), LiteralCredential.looksGenerated(value) {
        return false
      }
      // The logins of Docker and npm, and the keys of rclone and Ceph.
      let names = plain[mark].first == "=" ? ["_auth", "pass", "key"] : ["auth"]
      let isWord = value.utf8.count < 20 && value.allSatisfy { $0.isLetter || "-_".contains($0) }
      if names.contains(name), value.utf8.count >= 12, !isWord, !value.holds("."),
        !value.hasPrefix("$"), !value.hasPrefix("/")
      {
        return false
      }
      // `${NAME:=value}` has a value of its own.
      let isFilledIn =
        value.hasPrefix("${") && value.hasSuffix("}")
        && value.dropFirst(2).dropLast().allSatisfy { $0.isLetter || $0.isNumber || $0 == "_" }
      // Dex reads the variable that `secretEnv` names.
      if isVariable(name.hasSuffix("Env") ? "$" + value : String(value)) { return true }
      let isOfHelm =
        value.hasPrefix("{{.Values.") && value.hasSuffix("}}") && !value.holds("default")
      return value.isEmpty || isFilledIn || isOfHelm
        || ["placeholder", "unused", "{}", "[]", "~", "null"].contains(value.lowercased())
        || !LiteralCredential.speaks(name)
    }
  }

  /// Whether an item of a list is a variable, an address, or words in small letters.
  private static func isName(_ item: String) -> Bool {
    let isVariable = item.hasPrefix("${") && item.firstIndex(of: "}") == item.indices.last
    if isVariable || IPAddress(item) != nil { return true }
    // The last part of a path may be a topic, which nobody else knows.
    if item.hasPrefix("http"), item.lastPiece("/").utf8.count > 12 { return false }
    var rest = item.hasPrefix("http") ? item.pieces(around: "://").last ?? "" : item[...]
    let port = rest.lastPiece(":")
    if rest.holds(".svc"), UInt16(port) != nil { rest = rest.dropLast(port.count + 1) }
    return rest.pieces(atAnyOf: "_./-").allSatisfy { word in
      word.utf8.count < 20 && word.utf8.allSatisfy { (97...122).contains($0) } || word.count < 4
    }
  }

  private static func isCertificate(_ value: Node, field: String) -> Bool {
    guard let text = value.string else { return false }
    let bytes = field == "data" ? Base64.decode(text.utf8) ?? [] : Array(text.utf8)
    let content = String(decoding: bytes, as: UTF8.self)
    return content.utf8.starts(with: "-----BEGIN CERTIFICATE-----".utf8)
      && !content.contains("PRIVATE KEY")
  }
}
