import Flags
import Inventory

extension APIServer {
  static let noAlwaysAdmit = Rule(
    "apiserver/no-always-admit",
    title: "The AlwaysAdmit admission plugin is not enabled",
    problem: "AlwaysAdmit is enabled",
    severity: .high,
    why: """
      AlwaysAdmit is deprecated and checks nothing. It usually means that the API server was set \
      up without admission control.
      """,
    fix: Fix(
      "Remove AlwaysAdmit from --enable-admission-plugins.",
      .set("enable-admission-plugins")),
    aliases: ["CIS 1.2.10", "C-0122", "KCV-0011", "CKV_K8S_79"],
    needs: [.apiServer],
    traits: [.reads(["admission-control"])],
    examples: """
      # passes
      cp-1$ kube-apiserver --enable-admission-plugins=NodeRestriction
      # fails
      cp-1$ kube-apiserver ↓--admission-control=AlwaysAdmit
      # fails, mitigated: the default plugins still run
      cp-1$ kube-apiserver ↓--enable-admission-plugins=NodeRestriction,AlwaysAdmit
      """,
    judging: \.apiServers
  ) { server, _ in
    for flag in ["enable-admission-plugins", "admission-control"] {
      let plugins = server[flag]
      if plugins.isSet, plugins.list.contains("AlwaysAdmit") {
        return .fails(
          "enables AlwaysAdmit", at: plugins.location,
          fix: Fix("Remove AlwaysAdmit from --\(flag).", .set(flag))
        )
        .mitigated(by: flag == "admission-control" ? nil : "it does not turn off the other plugins")
      }
    }
    return .passes
  }
}
