import Text
import YAML

/// Tells by its prefix which service has issued a token.
enum IssuedToken {
  /// The name of the service, if the bytes hold one of its tokens, also as the login of a registry.
  static func issuer(of bytes: [UInt8]) -> String? {
    if let issuer = issuer(in: bytes) { return issuer }
    if isOfTunnel(bytes) { return "Cloudflare Tunnel" }
    if isOfAzureStorage(bytes) { return "Azure Storage" }
    guard bytes.holds("\"auths\"") else { return nil }
    return bytes.split(separator: UInt8(ascii: "\"")).lazy.compactMap { Base64.decode($0) }
      .compactMap(issuer(in:)).first
  }

  /// The value of a Secret that has no prefix, but whose name or neighbour tells who has issued it.
  static func unmarked(in secret: Node) -> (value: Node, issuer: String)? {
    if let value = secretOfAWS(in: secret) { return (value, "AWS") }
    guard secret["metadata"]["name"]?.text?.holds("cloudflare") == true else { return nil }
    let entries = ["data", "stringData"].flatMap { secret[$0].entries }
    let tokens = Set(entries.filter { $0.key.lowercased().holds("token") }.map(\.value.location))
    return SecretKeys.values(of: secret).first { node, bytes in
      let text = bytes.filter { $0 > 0x20 }
      return tokens.contains(node.location) && text.count == 40 && isRandom(text[...])
        && text.contains { (65...90).contains($0) } && text.contains { (97...122).contains($0) }
        && text.allSatisfy { LiteralCredential.isNameByte($0) || $0 == UInt8(ascii: "-") }
        && !LiteralCredential.isPlainlyNone(String(decoding: text, as: UTF8.self))
    }.map { ($0.0, "Cloudflare") }
  }

  /// The value that is the secret of an AWS access key, if another one is its ID.
  private static func secretOfAWS(in secret: Node) -> Node? {
    let entries = ["data", "stringData"].flatMap { secret[$0].entries }
    let keys = Set(entries.filter { $0.key.lowercased().holds("secret") }.map(\.value.location))
    if keys.isEmpty { return nil }
    let values = SecretKeys.values(of: secret).map { ($0, $1.filter { $0 > 0x20 }) }
    let hasID = values.contains { _, text in
      text.count == 20 && text.starts(with: "AKIA".utf8) && !text.holds("EXAMPLE")
        && Set(text).count > 8
    }
    return values.first { node, text in
      hasID && keys.contains(node.location) && text.count == 40
        && text.allSatisfy(Redaction.isBase64) && isRandom(text[...])
        && text.contains { (65...90).contains($0) }
    }?.0
  }

  /// `vault operator init` prints 33 bytes for each share, or 32 for the only one, in Base64 or in hex.
  static func isUnsealKey(_ bytes: [UInt8]) -> Bool {
    let text = bytes.filter { $0 > 0x20 }
    return [44, 64, 66].contains(text.count) && text.allSatisfy(Redaction.isBase64)
      && isRandom(text[...])
  }

  /// Whether it is the `credentials.json` that `cloudflared tunnel create` writes.
  private static func isOfTunnel(_ bytes: [UInt8]) -> Bool {
    guard let key = bytes.firstPlace(of: "\"TunnelSecret\"", in: bytes.indices) else {
      return false
    }
    let words = bytes[key...].split(separator: UInt8(ascii: "\""), maxSplits: 3)
    return words.count > 2 && isRandom(words[2]) && Base64.decode(words[2]) != nil
  }

  /// Whether it is a connection string with a key of 64 bytes, other than the published one of the emulator.
  private static func isOfAzureStorage(_ bytes: [UInt8]) -> Bool {
    guard let start = bytes.firstPlace(of: "AccountKey=", in: bytes.indices) else { return false }
    let key = bytes[start...].dropFirst("AccountKey=".count).prefix(while: Redaction.isBase64)
    return key.count == 88 && isRandom(key) && !key.starts(with: "Eby8vdM02xNO".utf8)
  }

  private static func issuer(in bytes: [UInt8]) -> String? {
    prefixes.first { prefix, _ in
      var rest = bytes.indices
      while let start = bytes.firstPlace(of: prefix, in: rest) {
        let token = bytes[(start + prefix.utf8CodeUnitCount)...].prefix(while: isOfToken)
        if start == 0 || !isOfToken(bytes[start - 1]), isRandom(token) { return true }
        rest = token.endIndex..<bytes.count
      }
      return false
    }?.issuer
  }

  /// `xxxxxxxx`, `YOUR_TOKEN_GOES_HERE` and `0123456789abcdefghij` wait to be replaced, and
  /// `order-events-consumer-v2` is a name.
  private static func isRandom(_ token: ArraySlice<UInt8>) -> Bool {
    let steps = zip(token, token.dropFirst()).count { $0 == $1 || $0 &+ 1 == $1 }
    let text = String(decoding: token, as: UTF8.self).lowercased()
    let isMixed =
      token.contains { (65...90).contains($0) } && token.contains { (97...122).contains($0) }
    return token.count >= 20 && steps * 3 < token.count && text.contains(where: \.isNumber)
      && (isMixed || text.pieces(atAnyOf: "-_").contains { $0.count >= 12 })
      && !["your", "example", "replace", "change", "dummy", "fake", "placeholder"].contains(
        where: text.holds)
  }

  private static func isOfToken(_ byte: UInt8) -> Bool {
    (48...57).contains(byte) || (97...122).contains(byte | 0x20) || byte == UInt8(ascii: "-")
      || byte == UInt8(ascii: "_")
  }

  /// The formats are those of gitleaks, `config/gitleaks.toml`, and of the services' documentation.
  static let prefixes: [(prefix: StaticString, issuer: String)] = [
    ("ghp_", "GitHub"), ("gho_", "GitHub"), ("github_pat_", "GitHub"), ("glpat-", "GitLab"),
    ("gldt-", "GitLab"), ("glrt-", "GitLab"), ("dckr_pat_", "Docker Hub"), ("xoxb-", "Slack"),
    ("xoxp-", "Slack"), ("sk_live_", "Stripe"), ("rk_live_", "Stripe"), ("sk-ant-", "Anthropic"),
    ("sk-proj-", "OpenAI"), ("SG.", "SendGrid"), ("dop_v1_", "DigitalOcean"), ("hvs.", "Vault"),
    ("tskey-", "Tailscale"), ("GOCSPX-", "Google"), ("glc_", "Grafana Cloud"), ("px-dep-", "Pixie"),
    ("eyJhIjoi", "Cloudflare Tunnel"), ("ops_eyJ", "1Password"), ("sk-or-v1-", "OpenRouter"),
  ]
}
