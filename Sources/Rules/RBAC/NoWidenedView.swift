import Inventory
import Kubernetes
import YAML

extension RBAC {
  static let noWidenedView = Rule(
    "rbac/no-widened-view",
    title: "Roles aggregated into view and edit grant no excessive permissions",
    problem: "Aggregation widens the view or edit role",
    severity: .high,
    why: """
      Everyone with the view or edit role also gets the permissions of ClusterRoles with the label \
      aggregate-to-view or aggregate-to-edit, although no binding shows this. The view role must \
      not read Secrets or change anything, and edit must not grant permissions to others.
      """,
    fix:
      "First bind the role directly to those who need it, then remove the label. Or move only this rule to a separate role.",
    needs: [.roles],
    examples: """
      # fails
      -- ClusterRole databases --
      metadata.labels: {rbac.authorization.k8s.io/aggregate-to-view: "true"}
      rules:
      - ↓apiGroups: [""]
        resources: [secrets]
        verbs: [get, list]
      # passes
      -- ClusterRole databases --
      metadata.labels: {rbac.authorization.k8s.io/aggregate-to-view: "true"}
      rules:
      - apiGroups: [example.org]
        resources: [databases]
        verbs: [get, list, watch]
      """,
    further: """
      # passes
      -- ClusterRole databases --
      metadata.labels: {rbac.authorization.k8s.io/aggregate-to-edit: "true"}
      rules:
      - apiGroups: [example.org]
        resources: [databases]
        verbs: [create, update]
      # fails
      -- ClusterRole databases --
      metadata.labels: {rbac.authorization.k8s.io/aggregate-to-view: "true"}
      rules:
      - ↓apiGroups: [example.org]
        resources: [databases]
        verbs: [create]
      # fails
      -- ClusterRole databases --
      metadata.labels: {rbac.authorization.k8s.io/aggregate-to-edit: "true"}
      rules:
      - ↓apiGroups: [rbac.authorization.k8s.io]
        resources: [rolebindings]
        verbs: [create]
      # fails: get is enough to run commands in a pod
      -- ClusterRole databases --
      metadata.labels: {rbac.authorization.k8s.io/aggregate-to-view: "true"}
      rules:
      - ↓apiGroups: [""]
        resources: [pods/exec]
        verbs: [get]
      # not applicable
      -- ClusterRole --
      rules:
      - apiGroups: [""]
        resources: [secrets]
        verbs: [get]
      # fails: an empty selector matches every ClusterRole
      -- ClusterRole auditors --
      aggregationRule.clusterRoleSelectors: [↓{}]
      rules: []
      # passes
      -- ClusterRole auditors --
      aggregationRule.clusterRoleSelectors: [{matchLabels: {audit: "true"}}]
      rules: []
      """,
    judging: \.aggregatedRoles
  ) { role, _ in
    let selectors = role.object.node["aggregationRule"]["clusterRoleSelectors"].items
    if let every = selectors.first(where: { LabelSelector($0)?.isEmpty == true }) {
      return .fails(
        "includes the rules of every ClusterRole", at: every.location,
        fix: "Set clusterRoleSelectors to labels that only the intended roles have."
      ).listing(["* on * * *", "view"])
    }
    let isViewed = role.aggregates(to: "view")
    let widening: [PolicyRule] = role.rules.filter { excess(of: $0, in: role) != nil }
    guard let first = widening.first, let verdict = excess(of: first, in: role) else {
      return .passes
    }
    return verdict.listing(PolicyRule.details(of: widening) + (isViewed ? ["view"] : []))
      .covering(places: widening.map { $0.location })
  }

  private static func excess(of rule: PolicyRule, in role: Role) -> Verdict? {
    let isViewed = role.aggregates(to: "view")
    if isViewed, rule.covers("secrets"), rule.allows("get") || rule.allows("list") {
      return .fails("adds read access to Secrets to the view role", at: rule.location)
    }
    if isViewed, let execution = rule.grant(of: .exec) ?? rule.grant(of: .nodeProxy) {
      return .fails("adds \(execution) to the view role", at: rule.location)
    }
    if isViewed, let verb = rule.granted(writing).first, !rule.resources.isEmpty {
      // Access reviews and KubeVirt's preview need a verb for writing, but change nothing.
      if rule.resources.allSatisfy({ $0.hasSuffix("reviews") || $0 == "expand-vm-spec" }) {
        return nil
      }
      let resource = rule.resources.first ?? ""
      return .fails("adds \(verb) on \(resource) to the view role", at: rule.location)
    }
    guard isViewed || role.aggregates(to: "edit") else { return nil }
    let bindings = ["rolebindings", "clusterrolebindings", "roles", "clusterroles"].first {
      rule.covers($0, in: "rbac.authorization.k8s.io")
    }
    if let bindings, let verb = rule.granted(writing + ["bind", "escalate"]).first {
      return .fails(
        "adds \(verb) on \(bindings) to the edit role", at: rule.location, fix: fixForEditors)
    }
    return nil
  }

  private static let fixForEditors: Fix = """
    Remove its aggregate-to label, and bind the role only to those who manage access. Until then, everyone with the \
    edit role can grant their own permissions to others.
    """

  private static let writing = ["create", "update", "patch", "delete", "deletecollection"]
}

extension Cluster {
  fileprivate var aggregatedRoles: [Role] {
    ownClusterRoles.filter {
      $0.aggregates(to: "view") || $0.aggregates(to: "edit")
        || $0.object.node["aggregationRule"].given != nil
    }
  }
}
