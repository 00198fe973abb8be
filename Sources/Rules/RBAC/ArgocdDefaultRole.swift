import Inventory
import Kubernetes
import Text
import YAML

extension RBAC {
  static let argocdDefaultRole = Rule(
    "rbac/argocd-default-role",
    title: "Logging in to Argo CD does not by itself allow deployments",
    problem: "Every Argo CD user can deploy anything",
    severity: .medium,
    why: """
      All users and accounts are granted the role in policy.default, and per-user rules cannot \
      revoke it. Anyone who can log in through the identity provider or holds a pipeline token can \
      therefore deploy with Argo CD's permissions.
      """,
    fix: """
      First grant each group and account its role in policy.csv, such as "g, platform-team, role:admin", \
      and check that Argo CD shows your groups under User Info. Then set policy.default to role:readonly.
      """,
    examples: """
      -- ConfigMap argocd-cm --
      data: {oidc.config: "name: sso"}
      # fails
      -- ConfigMap argocd-rbac-cm --
      data: {policy.default: ↓"role:admin"}
      # passes
      -- ConfigMap argocd-rbac-cm --
      data: {policy.default: "role:readonly"}
      """,
    further: """
      # fails: it inherits from role:admin
      -- ConfigMap argocd-rbac-cm --
      data:
        policy.default: ↓role:staff
        policy.csv: g, role:staff, role:admin
      # not assessed: the default policy is not in the input
      -- ConfigMap argocd-cm --
      data: {accounts.pipeline: apiKey}
      # not applicable: the only user is the administrator
      -- ConfigMap argocd-cm --
      data: {url: "https://argocd.example.com"}
      -- ConfigMap argocd-rbac-cm --
      data: {policy.default: "role:admin"}
      # fails: kustomize renders the chart
      -- no ConfigMap argocd-cm --
      -- kustomization.yaml --
      helmCharts:
      - name: argo-cd
        valuesInline: {configs: {cm: {oidc.config: "name: sso"}, rbac: {policy.default: ↓"role:admin"}}}
      """,
    judging: \.argoCDSettings, where: hasUsers
  ) { argo, _ in
    argo.judgeDefaultRole { role in
      .fails(
        "grants \(role.text ?? "") to all users and accounts (policy.default)", at: role.location
      )
    }
  }

  /// With anonymous users, rbac/argocd-login judges the role.
  private static func hasUsers(_ argo: ArgoCDSettings, in _: Cluster) -> Bool {
    let keys = argo.settings.entries.filter { $0.value.text?.isEmpty == false }.map(\.key)
    let hasAccount = keys.contains {
      $0.hasPrefix("accounts.") && $0 != "accounts.admin" && !$0.hasSuffix(".enabled")
        && argo.settings[$0 + ".enabled"].text != "false"
    }
    return argo.anonymousUsers?.text != "true"
      && (hasAccount || keys.contains("dex.config") || keys.contains("oidc.config"))
  }
}
