import Text
import YAML

extension ChartValues {
  /// Whether nothing uses the passwords in this part, which stands under `key`. `postgresql.enabled: false`
  /// only leaves out the chart's own server; with a `host` beside it, the login is that of an external one.
  public func isUnused(named key: String) -> Bool {
    // The chart does not create the Secret that would hold them.
    if key == "secret" || key == "secrets", self["create"].node?.bool == false { return true }
    if self["create"].node?.bool == false, self["nameOverride"].text?.isEmpty == false {
      return true
    }
    guard isOff else { return false }
    let servers = ["postgres", "mysql", "mariadb", "mongo", "redis", "valkey", "rabbitmq"]
    return !servers.contains(where: key.lowercased().hasPrefix)
      || !namesExternalHost && !self["external"].namesExternalHost
  }

  /// A name without a dot is usually that of the chart's own server.
  private var namesExternalHost: Bool {
    entries.contains { entry -> Bool in
      let key = entry.key.lowercased()
      guard key.hasSuffix("host") || key == "hostname", let text = entry.value.text,
        let host = URLHost.of(text)
      else { return false }
      return host.holds(".") && !URLHost.isLocal(host) && !host.holds("{{")
    }
  }
}
