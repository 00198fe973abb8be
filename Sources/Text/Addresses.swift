extension String {
  /// Of a URL, what may be printed: not its user and its parameters, which can hold a token, except
  /// `ref`. The scheme may be missing, as in a remote base. Other texts stay as they are.
  public var withoutCredentials: String {
    guard holds("@") || holds("?") else { return self }
    let scheme = holds("://") ? pieces(around: "://")[0] + "://" : ""
    var rest = dropFirst(scheme.count).prefix { $0 != "?" }
    let authority = rest.prefix { $0 != "/" }
    // The API server calls a user of OpenID Connect `https://issuer.example#ann@example.com`.
    let issuer = authority.prefix { $0 != "#" }
    if scheme == "https://", !holds("?"), issuer.count < authority.count,
      authority.count == rest.count, issuer.holds("."),
      !issuer.holds(":"), !issuer.holds("@")
    {
      return self
    }
    // People do not encode the slashes in a password.
    let afterColon = authority.prefix { $0 != "@" }.drop { $0 != ":" }.dropFirst()
    let hasPassword = !afterColon.allSatisfy(\.isNumber)
    if hasPassword || !scheme.isEmpty, let at = (hasPassword ? rest : authority).lastIndex(of: "@")
    {
      rest = rest[at...].dropFirst()
    }
    let revision = pieces(atAnyOf: "?&").first { $0.hasPrefix("ref=") }
    return "\(scheme)\(rest)" + (revision.map { "?\($0)" } ?? "")
  }

  /// A sentence with each URL in it `withoutCredentials`.
  public var withoutCredentialsInURLs: String {
    guard holds("://") else { return self }
    return pieces(" ", keepingEmpty: true).map { word in
      word.holds("://") && (word.holds("@") || word.holds("="))
        ? String(word).withoutCredentials : String(word)
    }.joined(separator: " ")
  }
}

extension String {
  /// `***` for a name or key with characters of passwords and Base64: people write the value there.
  public var unlessSecret: String {
    utf8.contains(where: { "=+!@#%^&*:".utf8.contains($0) }) ? "***" : self
  }
}
