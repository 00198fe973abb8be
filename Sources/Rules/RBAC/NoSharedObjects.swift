import Inventory
import Kubernetes
import Text

extension RBAC {
  static let noSharedObjects = Rule(
    "rbac/no-shared-objects",
    title: "No role lets all users or all service accounts change a specific object",
    problem: "All users or service accounts can change an object",
    severity: .low,
    why: """
      Every user and every pod can change the ConfigMap, or send requests to the Service \
      regardless of NetworkPolicies. One compromised pod is enough to mislead every other client \
      of that object.
      """,
    fix: """
      Bind the role to the groups or service accounts that need it. If the software needs the binding \
      as it is, keep it, and check who can read or change the object.
      """,
    needs: [.roles],
    examples: """
      -- RoleBinding --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: watcher}
      subjects:
      - kind: Group
        name: ↓system:authenticated
      # fails
      -- Role --
      rules:
      - apiGroups: [""]
        resources: [configmaps]
        resourceNames: [settings]
        verbs: [get, update]
      # passes
      -- Role --
      rules:
      - apiGroups: [""]
        resources: [configmaps]
        resourceNames: [settings]
        verbs: [get]
      """,
    further: """
      # fails
      -- Role --
      rules:
      - apiGroups: [""]
        resources: [services/proxy]
        resourceNames: [sealed-secrets-controller]
        verbs: [create, get]
      # not assessed: rbac/no-broad-groups covers it
      -- Role --
      rules:
      - apiGroups: [""]
        resources: [configmaps]
        verbs: [get, update]
      """,
    judging: \.bindings
  ) { binding, cluster in
    guard let broad = broadGroup(of: binding) else { return .passes }
    guard let role = cluster.access.role(of: binding) else {
      if isDiscovery(binding, in: cluster) { return .passes }
      if ["cluster-admin", "admin", "edit"].contains(binding.roleName) {
        return .reportedElsewhere
      }
      return Role.isBuiltInName(binding.roleName) ? .passes : .notAssessed(missing: .roles)
    }
    let harmful = role.rules.filter { !isHarmless($0, within: binding) }
    guard let rule = harmful.first(where: { isOfOneObject($0, binding) }) else {
      return isDiscovery(binding, in: cluster)
        || harmful.allSatisfy { $0.granted(["update", "patch", "delete"]).isEmpty }
        ? .passes : .reportedElsewhere
    }
    let words = rule.resources.first == "configmaps" ? "change" : "send requests to"
    let group = broad.name == "system:authenticated" ? "every user and pod" : "every pod"
    // A proxy takes names such as `http:web:80`.
    let parts = (rule.resourceNames.first ?? "").pieces(":", keepingEmpty: true)
    return .fails(
      "lets \(group) \(words) \((parts.count == 3 ? parts[1] : parts.first) ?? "")",
      at: broad.location)
  }
}
