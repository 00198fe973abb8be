import Flags
import Kubernetes
public import Text
import YAML

/// The authorizers of an API server, in order.
public enum Authorizers: Sendable {
  /// The types, such as `RBAC`, and where they are listed.
  case listed([String], Location)
  /// Neither the flag nor the file is set, so the API server uses AlwaysAllow.
  case none
  case unknown(missing: Input)

  /// The input that shows them.
  public enum Input: Sendable { case flags, configurationFile }

  public init(of server: Component, in cluster: Cluster) {
    let file = server["authorization-config"]
    if server.has("authorization-config") {
      let document = cluster.configuration(
        ["AuthorizationConfiguration"], at: file.value, of: server)
      guard let document else {
        self = .unknown(missing: .configurationFile)
        return
      }
      let authorizers = document.node["authorizers"]
      self = .listed(
        authorizers.items.compactMap { $0["type"]?.text },
        authorizers?.location ?? document.location)
      return
    }
    let modes = server["authorization-mode"]
    if modes.isSet {
      self = modes.isUnknown ? .unknown(missing: .flags) : .listed(modes.list, modes.location)
    } else if server.showsCommandLine {
      self = .none
    } else {
      self = .unknown(missing: .flags)
    }
  }
}
