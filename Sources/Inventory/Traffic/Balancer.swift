public import Text

/// The backends of one address in the configuration of HAProxy or nginx.
public struct Balancer: Sendable {
  /// One server that receives connections.
  public struct Backend: Sendable {
    /// An address or a name, in lower case.
    public let host: String
    public let port: String?
    public let location: Location
    /// HAProxy's keywords for it, those of `default-server` first.
    public var options: [Substring] = []
  }

  /// A line of HAProxy's configuration.
  public struct Directive: Sendable {
    public let words: [Substring]
    public let location: Location
  }

  public let host: String?
  /// `backend apiservers of haproxy.cfg`, `upstream kube_api of nginx.conf`.
  public let title: String
  public let backends: [Backend]
  public let location: Location
  /// The lines of HAProxy's section, after those that it inherits from `defaults`; none for nginx.
  public var directives: [Directive] = []

  /// The `bind` lines of all sections of HAProxy's file, each with at least an address.
  public var binds: [Directive] = []

  /// The line `mode http` of a frontend that has this section as its `default_backend`.
  public var httpFrontend: Location?

  /// A `default_backend` line that names no section, in a file in which no line leads to this one.
  public var lostDefault: Directive?

  /// The last line that begins with the words, unless `no` takes it back.
  public func directive(_ words: Substring...) -> Directive? {
    let last = directives.last { $0.words.drop { $0 == "no" }.starts(with: words) }
    return last?.words.first == "no" ? nil : last
  }
}
