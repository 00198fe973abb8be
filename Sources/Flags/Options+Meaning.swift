import Text

extension Options {
  /// The value of an option as a text that is the same for spellings with the same effect.
  public func meaning(of name: String) -> String {
    let option = self[name]
    let text = option.value ?? ""
    switch kind(of: name) {
    case .bool: return option.bool?.description ?? text
    case .int, .size: return option.int?.description ?? text
    case .float: return Double(text)?.description ?? text
    case .duration: return option.seconds.map { $0.description + "s" } ?? text
    case .map: return option.map.map { "\($0.key)=\($0.value)" }.sorted().joined(separator: ",")
    case .list:
      let items = option.list
      // The first issuer is that of new tokens, and the first name server is asked first. Of the
      // authorizers, only a webhook can deny what a later one allows.
      let isOrdered =
        ["service-account-issuer", "cluster-dns"].contains(option.name) || items.contains("Webhook")
      return (isOrdered ? items : items.sorted()).joined(separator: ",")
    case .string:
      // `DefaultTLSVersion` in component-base/cli/flag.
      if option.name == "tls-min-version", text.isEmpty, program != .etcd { return "VersionTLS12" }
      return text.hasPrefix("/") ? text.plainPath : text
    case nil: return text
    }
  }
}
