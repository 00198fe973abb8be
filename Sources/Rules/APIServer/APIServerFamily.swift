import Flags
import Inventory
import Kubernetes
import Text

extension Component {
  /// The flag that enables admission plugins. The old one cannot be combined with the new one.
  var enabledPlugins: Option {
    self[self["admission-control"].isSet ? "admission-control" : "enable-admission-plugins"]
  }

  /// How to enable an admission plugin if the API server would not start with it in
  /// --enable-admission-plugins; nil otherwise.
  func fix(adding plugin: String) -> Fix? {
    if self["admission-control"].isSet {
      return Fix("Add \(plugin) to --admission-control.", .set("admission-control"))
    }
    guard self["disable-admission-plugins"].list.contains(plugin) else { return nil }
    return Fix(
      "Find out why \(plugin) is in --disable-admission-plugins. Then move it to --enable-admission-plugins: the API server does not start with it in both.",
      .set("enable-admission-plugins"), .set("disable-admission-plugins"))
  }
}

extension APIServer {
  /// A rule on one flag of every API server.
  ///
  /// `verdict` is called only if the flag is set or known to be absent.
  static func flag(
    _ name: String, _ id: String, title: String, problem: String, severity: Severity, why: String,
    fix: Fix, aliases: [String] = [], examples: StaticString,
    _ verdict: @escaping @Sendable (Option, Component) -> Verdict
  ) -> Rule {
    Rule(
      id, title: title, problem: problem, severity: severity, why: why, fix: fix,
      aliases: aliases, needs: [.apiServer], examples: examples, judging: \.apiServers
    ) { server, _ in
      let option = server[name]
      return option.isSet
        ? verdict(option, server) : server.verdictOnAbsence(verdict(option, server))
    }
  }
}
