import Inventory
import Kubernetes
import Text

extension RBAC {
  static let effectiveRules = Rule(
    "rbac/effective-rules",
    title: "Role rules name resources that exist",
    problem: "Role rule grants nothing",
    severity: .medium, urgency: .other,
    why: """
      The API server does not validate the resource names in a role. A singular name or the wrong \
      API group never matches a request.
      """,
    fix: """
      Use the plural name and the API group that kubectl api-resources shows. If the permission is \
      not needed, remove the resource from the rule, or remove the rule if it lists no other \
      resource.
      """,
    needs: [.roles],
    traits: [.design],
    examples: """
      # passes
      -- Role --
      rules: [{apiGroups: [apps], resources: [deployments], verbs: [get]}]
      # fails
      -- Role --
      rules: [↓{apiGroups: [""], resources: [deployments], verbs: [get]}]
      # fails
      -- Role --
      rules: [↓{apiGroups: [v1], resources: [pods], verbs: [get]}]
      # fails
      -- Role --
      rules: [↓{apiGroups: [""], resources: [secret], verbs: [get]}]
      # fails
      -- Role --
      rules: [↓{apiGroups: [""], resources: [pods, secret], verbs: [get]}]
      # passes: a later rule covers the resource
      -- Role --
      rules:
      - {apiGroups: [""], resources: [jobs], verbs: [get]}
      - {apiGroups: [batch], resources: [jobs], verbs: [get]}
      """,
    judging: \.access.ownRoles
  ) { role, _ in misnamedResource(in: role.rules) ?? .passes }

  /// A failure for the first rule that misnames a built-in resource which no other rule covers.
  static func misnamedResource(in rules: [PolicyRule]) -> Verdict? {
    var covered: [String: Bool] = [:]
    for rule in rules where !rule.apiGroups.isEmpty {
      // Custom resources may have any name, and many roles still list `extensions` for old clusters.
      if rule.apiGroups.contains(where: {
        $0.holds(".") && !$0.holds("/") || $0 == "extensions" || $0 == "*"
      }) {
        continue
      }
      if rule.apiGroups.contains(where: { hasPlaceholder($0) }) { continue }
      let meant = rule.resources.map { written -> (name: String, group: String)? in
        let lower = written.lowercased()
        let (kind, part) = (String(lower.prefix { $0 != "/" }), lower.drop { $0 != "/" })
        let plural = usualGroups[kind] == nil ? kind + (kind.hasSuffix("s") ? "es" : "s") : kind
        guard let group = usualGroups[plural] else { return nil }
        let name = plural + (part == "/logs" ? "/log" : part)
        let isCovered: Bool = covered[name] ?? rules.contains(where: { $0.covers(name, in: group) })
        covered[name] = isCovered
        return isCovered ? nil : (name, group)
      }
      // Many rules list all groups and all resources that they need, and grant only some pairs.
      let isVoid = meant.allSatisfy { $0 != nil }
      guard
        let (written, wanted) = zip(rule.resources, meant).first(where: {
          $1 != nil && (isVoid || $1?.name != $0)
        }),
        let first = wanted
      else { continue }
      return .fails(
        rule.apiGroups[0] == first.group
          ? "has a rule for \(written), but the resource is called \(first.name)"
          : "has a rule for \(written) in API group \"\(rule.apiGroups[0])\", but the resource is \(first.name) in \"\(first.group)\"",
        at: rule.location)
    }
    return nil
  }

  private static let usualGroups = [
    "pods": "", "services": "", "secrets": "", "configmaps": "", "nodes": "", "namespaces": "",
    "persistentvolumeclaims": "",
    "deployments": "apps", "statefulsets": "apps", "daemonsets": "apps", "replicasets": "apps",
    "jobs": "batch", "cronjobs": "batch",
    "ingresses": "networking.k8s.io", "networkpolicies": "networking.k8s.io",
    "leases": "coordination.k8s.io",
    "endpointslices": "discovery.k8s.io", "horizontalpodautoscalers": "autoscaling",
    "poddisruptionbudgets": "policy",
  ]
}
