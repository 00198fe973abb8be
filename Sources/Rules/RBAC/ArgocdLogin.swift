import Inventory
import Kubernetes
import Text
import YAML

extension RBAC {
  static let argocdLogin = Rule(
    "rbac/argocd-login",
    title: "Argo CD grants no administrator access to strangers",
    problem: "Everyone is an Argo CD administrator",
    severity: .high, urgency: .unguarded,
    why: """
      Anyone who can reach argocd-server, including other pods, can deploy anything with Argo CD's \
      permissions, which are cluster-admin by default.
      """,
    fix: """
      First check that you can log in as an administrator, because the default policy also applies \
      to users who log in. Then disable anonymous access. If anyone may read all \
      applications, you can set policy.default to role:readonly instead.
      """,
    examples: """
      -- ConfigMap argocd-rbac-cm --
      data: {policy.default: "role:admin"}
      # passes: the role is only for users who log in
      -- ConfigMap argocd-cm --
      data: {users.anonymous.enabled: "false"}
      # fails
      -- ConfigMap argocd-cm --
      data: {users.anonymous.enabled: ↓"true"}
      """,
    further: """
      # passes: anonymous users can only read
      -- ConfigMap argocd-cm --
      data: {users.anonymous.enabled: "true"}
      -- ConfigMap argocd-rbac-cm --
      data: {policy.default: "role:readonly"}
      # not assessed: the default policy is not in the input
      -- no ConfigMap argocd-rbac-cm --
      -- ConfigMap argocd-cm --
      data: {users.anonymous.enabled: "true"}
      # fails: the chart writes both ConfigMaps from these values
      -- release.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: argocd}
      spec:
        chart: {spec: {chart: argo-cd}}
        values:
          configs:
            cm: {users.anonymous.enabled: ↓true}
            rbac: {policy.default: "role:admin"}
      # not applicable: the default is a login
      -- ConfigMap argocd-cm --
      data: {url: "https://argocd.example.com"}
      # fails: a role of another name may do the same
      -- ConfigMap argocd-cm --
      data: {users.anonymous.enabled: ↓"true"}
      -- ConfigMap argocd-rbac-cm --
      data: {policy.default: "role:staff", policy.csv: "p, role:staff, applications, *, */*, allow"}
      # passes
      -- ConfigMap argocd-cm --
      data: {users.anonymous.enabled: "true"}
      -- ConfigMap argocd-rbac-cm --
      data: {policy.default: "role:guest", policy.csv: "p, role:guest, applications, get, */*, allow"}
      # fails: a patch for the manifests of the project
      -- kustomization.yaml --
      resources: [https://github.com/argoproj/argo-cd/manifests/cluster-install?ref=v3.2.0]
      patches: [{path: settings.yaml}, {path: policy.yaml}]
      -- no ConfigMap argocd-rbac-cm --
      -- settings.yaml --
      {apiVersion: v1, kind: ConfigMap, metadata: {name: argocd-cm}, data: {users.anonymous.enabled: ↓"true"}}
      -- policy.yaml --
      {apiVersion: v1, kind: ConfigMap, metadata: {name: argocd-rbac-cm}, data: {policy.default: "role:admin"}}
      # fails: everybody can get an account
      -- ConfigMap argocd-cm --
      data: {url: "https://argo.example", dex.config: ↓"connectors: [{type: github, config: {clientID: a}}]"}
      # fails, mitigated
      -- ConfigMap argocd-cm --
      data: {dex.config: ↓"connectors: [{type: github, config: {clientID: a}}]"}
      # not applicable: only the members of an organization can log in
      -- ConfigMap argocd-cm --
      data: {dex.config: "connectors: [{type: github, config: {orgs: [{name: shop}]}}]"}
      # not applicable: GitHub Enterprise has its own accounts
      -- ConfigMap argocd-cm --
      data: {dex.config: "connectors: [{type: github, config: {hostName: git.example.com}}]"}
      # not applicable: the chart installs no Dex
      -- release.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: argocd}
      spec:
        chart: {spec: {chart: argo-cd}}
        values:
          dex: {enabled: false}
          configs:
            cm: {dex.config: "connectors: [{type: github, config: {clientID: a}}]"}
            rbac: {policy.default: "role:admin"}
      # passes: strangers who log in get no role
      -- ConfigMap argocd-cm --
      data: {dex.config: "connectors: [{type: github, config: {clientID: a}}]"}
      -- ConfigMap argocd-rbac-cm --
      data: {policy.default: ""}
      # fails: no policy applies
      -- ConfigMap argocd-cmd-params-cm --
      data: {server.disable.auth: ↓"true"}
      """,
    judging: \.argoCDSettings, where: mayAdmitStrangers
  ) { argo, _ in
    // argo-cd `server/server.go`: this also turns off the policy.
    if let open = argo.disabledLogin {
      return .fails(
        "requires no login, so every pod and user that can reach it has full access",
        at: open.location,
        fix:
          "Check that you have the admin password, or single sign-on. Then remove server.disable.auth, and restart argocd-server."
      )
    }
    guard let setting = argo.anonymousUsers, setting.text == "true" else {
      return argo.openConnector.map { judge(openConnector: $0, of: argo) } ?? .passes
    }
    return argo.judgeDefaultRole { role in
      .fails(
        "requires no login, so every pod and user that can reach it has \(role.text ?? "")",
        at: setting.location,
        related: [Related("the default policy", at: role.location)])
    }
  }

  private static func judge(openConnector: Node, of argo: ArgoCDSettings) -> Verdict {
    argo.judgeDefaultRole { role in
      .fails(
        "grants \(role.text ?? "") to anyone with a GitHub account, because its connector lists no orgs",
        at: openConnector.location,
        related: [Related("the default policy", at: role.location)],
        fix: """
          First grant your administrators their role in policy.csv, and check that you have the admin \
          password. Then set policy.default to "". Also list your organization under orgs in the \
          connector, and approve the OAuth app for it.
          """, leading: ["rbac/argocd-default-role"]
      )
      // argo-cd `util/settings/settings.go`, `IsDexConfigured`. The chart sets it by itself.
      .mitigated(
        by: argo.object.kind == "ConfigMap" && argo.settings["url"].node == nil
          ? "single sign-on is off until argocd-cm has a url" : nil)
    }
  }

  private static func mayAdmitStrangers(_ argo: ArgoCDSettings, in _: Cluster) -> Bool {
    argo.anonymousUsers != nil || argo.disabledLogin != nil || argo.openConnector != nil
  }
}
