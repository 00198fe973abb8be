import Text

/// The parts of a URL such as `https://10.0.1.11:2379` or of a bare `host:port`.
public struct Endpoint: Sendable, Hashable {
  /// In lower case; nil when the text has none.
  public let scheme: String?
  /// In lower case. An IPv6 address is in its short form, without brackets.
  public let host: String
  public let port: String?

  public init?(_ text: String) {
    var rest = Substring(text)
    if let mark = rest.utf8.firstIndex(of: UInt8(ascii: ":")), rest[mark...].hasPrefix("://") {
      scheme = rest[..<mark].lowercased()
      rest = rest[mark...].dropFirst(3)
    } else {
      scheme = nil
    }
    let end = rest.utf8.firstIndex { byte in
      byte == UInt8(ascii: "/") || byte == UInt8(ascii: "?") || byte == UInt8(ascii: "#")
    }
    rest = rest[..<(end ?? rest.endIndex)]
    if let at = rest.utf8.lastIndex(of: UInt8(ascii: "@")) { rest = rest[at...].dropFirst() }
    if rest.hasPrefix("[") {
      let inside = rest.dropFirst().prefix { $0 != "]" }
      host = IPAddress.shortened(inside.lowercased())
      let behind = rest.dropFirst(inside.count + 1).drop { $0 == "]" }
      port = behind.hasPrefix(":") ? String(behind.dropFirst()) : nil
    } else if let colon = rest.utf8.lastIndex(of: UInt8(ascii: ":")),
      rest.utf8.firstIndex(of: UInt8(ascii: ":")) == colon
    {
      host = rest[..<colon].lowercased()
      port = String(rest[colon...].dropFirst())
    } else {
      host = IPAddress.shortened(rest.lowercased())
      port = nil
    }
    if host.isEmpty { return nil }
  }

  /// Whether only the machine itself can reach it.
  public var isLoopback: Bool {
    URLHost.isLoopback(host) || scheme == "unix" || scheme == "unixs"
  }

  /// Whether it means every address of the machine.
  public var isWildcard: Bool { URLHost.isWildcard(host) }
}
