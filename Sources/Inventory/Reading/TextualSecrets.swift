import Text

/// The ranges of text that are secrets whatever file they stand in: the bodies of PEM private
/// keys, signed tokens, cloud access keys, and the values of flags that carry passwords.
func textualSecrets(_ bytes: [UInt8]) -> [Range<Int>] {
  var ranges: [Range<Int>] = []
  var at = 0
  // The first two bytes of each case.
  while let next = bytes.firstPlace(ofPairs: "--:/eyLSAKxp", from: at) {
    at = next
    switch bytes[at] {
    case UInt8(ascii: "-"):
      if let body = privateKeyBody(bytes, from: at) {
        ranges += withoutCommentSigns(body, in: bytes)
        at = body.upperBound
      } else if let value = secretFlagValue(bytes, from: at) {
        if !setsKnownDefault(bytes[at..<value.lowerBound], to: bytes[value]),
          !isWordForNone(bytes[value])
        {
          ranges.append(value)
        }
        at = value.upperBound
      }
    case UInt8(ascii: ":") where matches(bytes, at, "://"):
      if let user = userInformation(bytes, from: at + 3) { ranges.append(user) }
      if let path = webhookPath(bytes, from: at + 3) { ranges.append(path) }
      at += 2
    case UInt8(ascii: "e") where matches(bytes, at, "eyJ"):
      let end = wordEnd(bytes, from: at)
      // A token has parts. Of other JSON in Base64, that of registries (`{"auths":`) and of Cloudflare's
      // tunnels (`{"a":"`) holds credentials.
      let isSecret =
        bytes[at..<end].contains(UInt8(ascii: ".")) || matches(bytes, at, "eyJhdXRocyI6")
        || matches(bytes, at, "eyJhIjoi")
      // Mapbox issues `pk.eyJ…` for browsers.
      let isPublic =
        at >= 3 && matches(bytes, at - 3, "pk.")
        || LiteralCredential.isPublicToken(String(decoding: bytes[at..<end], as: UTF8.self))
      // `eyJ[\w-]+\.` is a pattern that finds tokens.
      let isPattern = ["eyJ[", "eyJ\\", "eyJ("].contains { matches(bytes, at, $0) }
      if end - at >= 40, isSecret, !isPublic, !isPattern { ranges.append(at..<end) }
      at = max(at, end - 1)
    case UInt8(ascii: "L") where matches(bytes, at, "LS0tLS1CRUdJTi"):
      let end = wordEnd(bytes, from: at)
      if isEncodedPrivateKey(bytes[at..<end]) { ranges.append(at..<end) }
      at = max(at, end - 1)
    case UInt8(ascii: "A") where matches(bytes, at, "AKIA"):
      let end = wordEnd(bytes, from: at)
      if end - at == 20 { ranges.append(at..<end) }
      at = max(at, end - 1)
    case UInt8(ascii: "x") where matches(bytes, at, "xprv"):
      // An extended private key of a wallet has 111 characters (BIP 32).
      let key = bytes[at...].prefix(112).prefix {
        Redaction.isBase64($0) && $0 != UInt8(ascii: "/")
      }
      if key.count == 111, Set(key).count > 20 {
        ranges.append(key.indices)
        at = key.endIndex - 1
      }
    default: break
    }
    at += 1
  }
  return ranges
}

/// Whether it is `user:password`, for a host below example.com (RFC 2606).
private func isLoginOfExample(_ bytes: [UInt8], _ login: Range<Int>) -> Bool {
  guard matches(bytes, login.lowerBound, "user:password@") else { return false }
  let host = bytes[login.upperBound...].prefix(100).prefix {
    $0 > 0x20 && !":/\"'".utf8.contains($0)
  }
  let name = String(decoding: host, as: UTF8.self)
  return name == "@example.com" || name.hasSuffix(".example.com")
}

/// The `user:password` before the `@` of a URL whose authority begins at `start` (RFC 3986,
/// section 3.2); a user alone is no secret.
private func userInformation(_ bytes: [UInt8], from start: Int) -> Range<Int>? {
  var at = start
  var password: Int?
  while at < bytes.count, bytes[at] > 0x20 {
    switch bytes[at] {
    case UInt8(ascii: "@"):
      // `rtsp://user:pass@camera-ip` is an example; `user:password@db` may be in use.
      if ["user:pass", "unused:unused"].contains(where: { bytes[start..<at].elementsEqual($0.utf8) }
      )
        || matches(bytes, start, "username:password@host:port")
        || isLoginOfExample(bytes, start..<at)
        // go2rtc has a region in place of the password.
        || start >= 9 && matches(bytes, start - 9, "xiaomi://") && at - (password ?? start) == 2
      {
        return nil
      }
      // `[^:]+:([^@]+)@` is a regular expression.
      if Array(bytes[start..<at]).holds("[^") { return nil }
      guard let password, password < at, !isReference(bytes[password..<at]),
        !isWordForGap(bytes[password..<at])
      else { return nil }
      return start..<at
    // The colon in `${env:USER}` does not end the user.
    case UInt8(ascii: ":") where password == nil:
      let brace = bytes[start..<at].suffix(64).last(where: "{}".utf8.contains)
      if brace != UInt8(ascii: "{") { password = at + 1 }
    // People do not encode generated passwords. After a port or a variable, the path begins.
    case UInt8(ascii: "/"), UInt8(ascii: ","):
      guard let password, at - password < 64, isOfDatabase(before: start, in: bytes),
        !"$<%".utf8.contains(bytes[password]),
        !bytes[start..<at].contains(where: "[{".utf8.contains),
        bytes[password..<at].contains(where: { $0 < 48 || $0 > 57 })
      else { return nil }
    case UInt8(ascii: "?"), UInt8(ascii: "#"), UInt8(ascii: "\""), UInt8(ascii: "'"):
      return nil
    default: break
    }
    at += 1
  }
  return nil
}

/// Whether the scheme before an authority is that of a database or a broker.
private func isOfDatabase(before start: Int, in bytes: [UInt8]) -> Bool {
  let scheme =
    bytes[..<(start - "://".utf8.count)].suffix(24).split { byte in
      byte != UInt8(ascii: "+") && !(UInt8(ascii: "a")...UInt8(ascii: "z")).contains(byte)
    }.last ?? []
  return ["postgres", "mysql", "mongodb", "redis", "amqp"].contains { scheme.starts(with: $0.utf8) }
}

/// What makes the address of a webhook secret: whoever knows it can write to the channel. Examples with
/// `XXXX` in this place do not count.
private func webhookPath(_ bytes: [UInt8], from start: Int) -> Range<Int>? {
  let hosts: [StaticString] = [
    "hooks.slack.com/services/", "discord.com/api/webhooks/", "discordapp.com/api/webhooks/",
  ]
  guard let host = hosts.first(where: { matches(bytes, start, $0) }) else { return nil }
  let path = start + host.utf8CodeUnitCount..<wordEnd(bytes, from: start)
  guard !path.isEmpty, let slash = bytes[path].lastIndex(of: UInt8(ascii: "/")) else { return nil }
  let key = bytes[slash + 1..<path.upperBound]
  let isWritten = key.allSatisfy { byte in
    (byte >= 48 && byte <= 57) || (byte | 0x20 >= 97 && byte | 0x20 <= 122)
      || "-_".utf8.contains(byte)
  }
  return key.count >= 20 && isWritten && Set(key).count > 8 ? path : nil
}

/// Whether it is a flag such as `--password=changeme`, whose value stays so that it can be reported.
private func setsKnownDefault(_ flag: ArraySlice<UInt8>, to value: ArraySlice<UInt8>) -> Bool {
  guard let sign = flag.firstIndex(of: UInt8(ascii: "=")) else { return false }
  return LiteralCredential.isKnownDefault(
    name: String(decoding: flag[..<sign], as: UTF8.self),
    value: String(decoding: value, as: UTF8.self))
}

/// Whether the value is only words such as `unused` or `toBeReplaced`, which are safe to keep.
private func isWordForNone(_ value: ArraySlice<UInt8>) -> Bool {
  let text = String(decoding: value, as: UTF8.self)
  return text.allSatisfy { $0.isLetter || "-_".contains($0) }
    && LiteralCredential.isPlainlyNone(text)
}

/// Whether the value is words in capitals such as `PLACEHOLDER_PASSWORD`.
private func isWordForGap(_ value: ArraySlice<UInt8>) -> Bool {
  value.allSatisfy { $0 < UInt8(ascii: "a") } && isWordForNone(value)
}

/// The value of a flag such as `--token=…`, when one stands at `start`.
private func secretFlagValue(_ bytes: [UInt8], from start: Int) -> Range<Int>? {
  for flag in secretFlags where matches(bytes, start, flag) {
    var at = start + flag.utf8CodeUnitCount
    guard at < bytes.count, bytes[at] == UInt8(ascii: "=") || bytes[at] == UInt8(ascii: " ") else {
      continue
    }
    at += 1
    if let text = quotedText(bytes, from: at) { return isReference(bytes[text]) ? nil : text }
    let end = wordEnd(bytes, from: at)
    return end > at && !isReference(bytes[at..<end]) ? at..<end : nil
  }
  return nil
}

/// Whether the text is a path, or nothing but `$(NAME)`, `${NAME}`, `$NAME`, `{{ … }}`, `{NAME}`,
/// `<name>`, `xxx` or `***`, which stand for a secret and are none.
private func isReference(_ text: ArraySlice<UInt8>) -> Bool {
  guard let first = text.first, let last = text.last else { return true }
  // In JSON, kubectl escapes the brackets of `<name>` (Go, `encoding/json.Marshal`).
  if text.starts(with: "\\u003c".utf8), text.suffix(6).elementsEqual("\\u003e".utf8) { return true }
  // `https://user:token@host` in instructions.
  if SecretReference.isPath(text) || SecretReference.begins(text)
    || text.elementsEqual("token".utf8)
    || text.elementsEqual("TOKEN".utf8) || text.starts(with: "REPLACE_WITH_".utf8)
  {
    return true
  }
  switch first {
  case UInt8(ascii: "*"), UInt8(ascii: "x"): return text.allSatisfy { $0 == first }
  // `%s` in a format.
  case UInt8(ascii: "%"): return text.count == 2
  // An entity of XML, and of programs that copy its form.
  case UInt8(ascii: "&"): return last == UInt8(ascii: ";")
  case UInt8(ascii: "$"):
    // Grafana's `$__env{NAME}`.
    if text.starts(with: "$__".utf8) { return true }
    // Flux writes `$${NAME}` for `${NAME}`.
    let rest = text.drop { $0 == first }
    // The closing bracket may be taken for the end of a list or mapping.
    if let second = rest.first, "({".utf8.contains(second) { return true }
    return rest.allSatisfy { byte in
      byte == UInt8(ascii: "_") || (byte >= 65 && byte <= 90) || (byte >= 48 && byte <= 57)
    }
  case UInt8(ascii: "{"):
    // Python's formats have names in small letters.
    let name = text.dropFirst().dropLast()
    let isName =
      name.allSatisfy {
        $0 == UInt8(ascii: "_") || (65...90).contains($0) || (48...57).contains($0)
      }
      || name.allSatisfy { $0 == UInt8(ascii: "_") || (97...122).contains($0) }
    return text.starts(with: "{{".utf8) || (isName && last == UInt8(ascii: "}"))
  case UInt8(ascii: "<"): return last == UInt8(ascii: ">")
  default: return false
  }
}

/// What stands between quotes that begin at `start`. In a quoted string of YAML or JSON, quotes are
/// written as `\"` or `''`.
private func quotedText(_ bytes: [UInt8], from start: Int) -> Range<Int>? {
  let quotes: [StaticString] = ["\\\"", "''", "\"", "'"]
  guard let quote = quotes.first(where: { matches(bytes, start, $0) }) else { return nil }
  let first = start + quote.utf8CodeUnitCount
  // Where a blank, a comma or a bracket follows, the quote ends a string of the file.
  func endsString(_ index: Int) -> Bool {
    index + 1 >= bytes.count || bytes[index + 1] <= 0x20 || ",]}".utf8.contains(bytes[index + 1])
  }
  guard !endsString(first - 1) else { return nil }
  let line = bytes[first...].prefix { $0 != UInt8(ascii: "\n") }
  let end = line.indices.first { matches(bytes, $0, quote) } ?? line.endIndex
  let isClosed =
    end < line.endIndex
    && !(first..<end).contains { index in
      (bytes[index] == UInt8(ascii: "\"") || bytes[index] == UInt8(ascii: "'")) && endsString(index)
    }
  return first..<(isClosed ? end : wordEnd(bytes, from: first))
}

private let secretFlags: [StaticString] = [
  "--token", "--password", "--api-key", "--kubelet-token", "--etcd-password", "--root-password",
  "--client-secret", "--secret-access-key", "--access-key-id", "--bootstrap-token",
]

/// Where the word ends: before a blank, a quote, an escaped one too, or a comma, and before the
/// brackets of a list or mapping in one line, which have to stay.
private func wordEnd(_ bytes: [UInt8], from start: Int) -> Int {
  var at = start
  while at < bytes.count, bytes[at] > 0x20, bytes[at] != UInt8(ascii: "\""),
    bytes[at] != UInt8(ascii: "'"), bytes[at] != UInt8(ascii: ",")
  {
    if bytes[at] == UInt8(ascii: "\\"), at + 1 < bytes.count, bytes[at + 1] > 0x20 {
      if bytes[at + 1] == UInt8(ascii: "\"") { break }
      at += 1
    }
    at += 1
  }
  at = min(at, bytes.count)
  while at > start, bytes[at - 1] == UInt8(ascii: "}") || bytes[at - 1] == UInt8(ascii: "]") {
    at -= 1
  }
  return at
}

func matches(_ bytes: [UInt8], _ at: Int, _ text: StaticString) -> Bool {
  let count = text.utf8CodeUnitCount
  guard at + count <= bytes.count else { return false }
  return text.withUTF8Buffer { text in
    for index in 0..<count where bytes[at + index] != text[index] { return false }
    return true
  }
}
