import Flags
import Inventory
import Kubernetes
import Text

extension Etcd {
  /// The verdict on a member whose flags are not among the inputs.
  static let unseen = Verdict.notAssessed(missing: .etcd)

  /// Judges a member by its process; one that is only in the lists of others is not assessed.
  static func judge(_ member: EtcdMember, _ verdict: (Component) -> Verdict) -> Verdict {
    guard let process = member.component, !process.isHiddenByManager else { return unseen }
    // With a configuration file etcd ignores every flag and variable (etcdmain/config.go).
    if process.lacksConfigFile { return unseen }
    return verdict(process)
  }

  /// For a verdict that fails only by a value that is set, which a patch for an installer is enough to show.
  static func judge(valuesOf member: EtcdMember, _ verdict: (Component) -> Verdict) -> Verdict {
    if let process = member.component, process.source == .installer, !process["config-file"].isSet,
      case .fails(let failure) = verdict(process)
    {
      return .fails(failure)
    }
    return judge(member, verdict)
  }

  /// Judges one side of a member's connections.
  static func judge(
    _ member: EtcdMember, _ hop: Connection.Hop, in cluster: Cluster,
    _ verdict: (Connection) -> Verdict
  ) -> Verdict {
    judge(member) { process in
      cluster.trust.connection(hop, of: process).map(verdict) ?? .notApplicable
    }
  }

  /// Judges whether a member sets a dangerous flag.
  static func off(
    _ flag: String, in member: EtcdMember, _ message: String
  ) -> Verdict {
    judge(valuesOf: member) { process in
      let option = process[flag]
      guard option.bool == true else { return .passes }
      return .fails(message, at: option.location)
    }
  }
}

extension Component {
  /// Whether it is the temporary etcd with which bootkube starts a self-hosted cluster.
  var isSeed: Bool { self["name"].value == "boot-etcd" }

  /// The first URL without TLS in an option that is set, with the location of the option.
  func plainURL(_ name: String, besidesLoopback: Bool) -> (text: String, location: Location)? {
    let option = self[name]
    guard option.isSet else { return nil }
    for text in option.list {
      guard let endpoint = Endpoint(text), endpoint.scheme == "http" else { continue }
      if besidesLoopback && endpoint.isLoopback { continue }
      return (text, option.location)
    }
    return nil
  }

  /// The first URL with the scheme on which it listens for peers outside its host.
  func openPeerURL(_ scheme: String) -> (text: String, location: Location)? {
    let option = self["listen-peer-urls"]
    guard option.isSet else { return nil }
    return option.list.first { $0.hasPrefix(scheme + "://") && Endpoint($0)?.isLoopback == false }
      .map { ($0, option.location) }
  }

  /// Whether any listener uses TLS, including those on the loopback address.
  func listensWithTLS(_ name: String) -> Bool {
    self[name].list.contains { Endpoint($0)?.scheme == "https" }
  }

  /// Whether an option names a file.
  func names(_ option: String) -> Bool { !(self[option].value ?? "").isEmpty }
}

extension EtcdCluster {
  /// `etcd`, or `the events etcd` for one that stores only events.
  var role: String { name == "main" ? "etcd" : "the \(name) etcd" }
}
