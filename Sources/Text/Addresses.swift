import Text

extension String {
  /// Of a URL, what may be printed: not its user and its parameters, which can hold a token, except
  /// `ref`. Other texts stay as they are.
  public var withoutCredentials: String {
    guard holds("://") else { return self }
    var parts = prefix { $0 != "?" }.pieces("/", keepingEmpty: true)
    if parts.count > 2 { parts[2] = parts[2].lastPiece("@") }
    let revision = pieces(atAnyOf: "?&").first { $0.hasPrefix("ref=") }
    return parts.joined(separator: "/") + (revision.map { "?\($0)" } ?? "")
  }
}
