import Inventory
import Kubernetes
import Text
import YAML

extension RBAC {
  static let noBroadGroups = Rule(
    "rbac/no-broad-groups",
    title: "Groups of all users or all service accounts have only the default permissions",
    problem: "Permissions for a whole group of users or service accounts",
    severity: .high,
    why: """
      Permissions granted to system:authenticated apply to every user and pod; those granted to \
      system:serviceaccounts apply to every pod. You cannot revoke them for an individual user or \
      pod.
      """,
    fix: """
      Bind the role to the groups or service accounts that need it, then remove the system group \
      from the binding.
      """,
    aliases: ["C-0265", "KSV-01011", "restrict-binding-system-groups"],
    needs: [.roles],
    examples: """
      # fails
      -- ClusterRoleBinding team --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
      subjects:
      - kind: Group
        name: ↓system:authenticated
      # passes
      -- ClusterRoleBinding team --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
      subjects: [{kind: Group, name: developers}]
      # fails, mitigated: one namespace may read nodes
      -- ClusterRole nodes --
      rules: [{apiGroups: [""], resources: [nodes], verbs: [list]}]
      -- ClusterRoleBinding nodes --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: nodes}
      subjects: [{kind: Group, name: ↓"system:serviceaccounts:runners"}]
      # fails, mitigated: all may read one namespace
      -- RoleBinding --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
      subjects: [{kind: Group, name: ↓"system:authenticated"}]
      # fails, mitigated: the names of Crossplane's service accounts change with each version
      -- ClusterRole labels --
      rules: [{apiGroups: [""], resources: [nodes], verbs: [patch]}]
      -- ClusterRoleBinding labels --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: labels}
      subjects: [{kind: Group, name: ↓"system:serviceaccounts:crossplane-system"}]
      # fails, mitigated
      -- RoleBinding shop/pods --
      roleRef: {kind: ClusterRole, name: admin}
      subjects: [{kind: Group, name: ↓"system:serviceaccounts:shop"}]
      """,
    further: """
      # fails
      -- ClusterRoleBinding team --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
      subjects:
      - kind: Group
        name: ↓system:serviceaccounts
      # fails: all users of OpenShift
      -- ClusterRoleBinding team --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
      subjects:
      - kind: Group
        name: ↓system:authenticated:oauth
      # fails: the pods of one namespace can change all namespaces
      -- ClusterRoleBinding team --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
      subjects:
      - kind: Group
        name: ↓system:serviceaccounts:shop
      # passes: Kubernetes creates this binding
      -- ClusterRoleBinding --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: system:basic-user}
      subjects: [{kind: Group, name: system:authenticated}]
      # passes: Kubernetes creates this binding
      -- ClusterRoleBinding --
      roleRef:
        apiGroup: rbac.authorization.k8s.io
        kind: ClusterRole
        name: system:cluster-trust-bundle-discovery
      subjects: [{kind: Group, name: system:serviceaccounts}]
      # not assessed: rbac/no-shared-objects covers a single ConfigMap
      -- Role --
      rules:
      - apiGroups: [""]
        resources: [configmaps]
        resourceNames: [settings]
        verbs: [get, update]
      -- RoleBinding --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: watcher}
      subjects: [{kind: Group, name: system:authenticated}]
      # fails: the ConfigMap of the cluster DNS
      -- Role kube-system/watcher --
      rules:
      - apiGroups: [""]
        resources: [configmaps]
        resourceNames: [coredns]
        verbs: [get, update]
      -- RoleBinding kube-system/watcher --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: watcher}
      subjects:
      - kind: Group
        name: ↓system:authenticated
      # passes: a public key is for everybody
      -- Role shop/keys --
      rules: [{apiGroups: [""], resources: [secrets], resourceNames: [public-key], verbs: [get]}]
      -- RoleBinding shop/keys --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: keys}
      subjects: [{kind: Group, name: system:authenticated}]
      # passes: all may know which namespaces there are
      -- ClusterRole --
      rules: [{apiGroups: [""], resources: [namespaces], verbs: [get, list, watch]}]
      -- ClusterRoleBinding --
      subjects: [{kind: Group, name: system:authenticated}]
      # passes: the role only allows pods to be admitted under a policy
      -- ClusterRole --
      rules:
      - apiGroups: [policy]
        resources: [podsecuritypolicies]
        resourceNames: [restricted]
        verbs: [use]
      -- ClusterRoleBinding --
      subjects: [{kind: Group, name: system:serviceaccounts}]
      # passes: so is the public key of a vendor
      -- Role shop/keys --
      rules: [{apiGroups: [""], resources: [secrets], resourceNames: [a-public-key], verbs: [get]}]
      -- RoleBinding shop/keys --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: keys}
      subjects: [{kind: Group, name: system:authenticated}]
      # fails: the second namespace is not that of a controller
      -- ClusterRole --
      rules: [{apiGroups: [""], resources: [nodes], verbs: [patch]}]
      -- ClusterRoleBinding --
      subjects:
      - {kind: Group, name: ↓"system:serviceaccounts:crossplane-system"}
      - {kind: Group, name: "system:serviceaccounts:shop"}
      # fails: the role gets its rules from another one
      -- ClusterRole --
      aggregationRule.clusterRoleSelectors: [{matchLabels: {everybody: "true"}}]
      rules: []
      -- ClusterRole part --
      metadata.labels: {everybody: "true"}
      rules: [{apiGroups: [""], resources: [secrets], verbs: [get]}]
      -- ClusterRoleBinding --
      subjects: [{kind: Group, name: ↓"system:authenticated"}]
      # fails: get is enough to run commands in a pod
      -- ClusterRole --
      rules: [{apiGroups: [""], resources: [pods, pods/exec], verbs: [get]}]
      -- RoleBinding --
      subjects: [{kind: Group, name: ↓"system:authenticated"}]
      """,
    judging: \.bindings
  ) { binding, cluster in
    guard let broad = broadGroup(of: binding), !isDiscovery(binding, in: cluster) else {
      return .passes
    }
    let role = cluster.access.role(of: binding).flatMap {
      $0.rules.isEmpty && mayLackParts($0, in: cluster) ? nil : $0
    }
    // rbac/no-shared-objects covers single objects.
    if let role,
      role.rules.allSatisfy({ isHarmless($0, within: binding) || isOfOneObject($0, binding) })
    {
      return role.rules.allSatisfy { isHarmless($0, within: binding) }
        ? .passes : .reportedElsewhere
    }
    if role == nil, !Role.isBuiltInName(binding.roleName) {
      return .notAssessed(missing: .roles)
    }
    let namespace = broad.name.dropFirst("system:serviceaccounts:".count)
    let all =
      broad.name == "system:authenticated"
      ? "every user and pod"
      : broad.name == usersOfOpenShift
        ? "every user who logs in" : namespace.isEmpty ? "every pod" : "every pod in \(namespace)"
    let isOfOneNamespace = broad.name.hasPrefix("system:serviceaccounts:")
    let readsNodes =
      role?.rules.allSatisfy {
        $0.resources == ["nodes"] && $0.verbs.allSatisfy(["get", "list", "watch"].contains)
      } ?? false
    let viewsOneNamespace =
      !binding.isClusterWide && binding.roleKind == "ClusterRole" && binding.roleName == "view"
      && role == nil && binding.object.namespace != "kube-system"
    let groups: [Binding.Subject] = broadGroups(of: binding)
    let isOfController =
      groups.allSatisfy { $0.name.hasSuffix("-system") && !$0.name.hasSuffix(":kube-system") }
      && isOfOneNamespace
      && role?.rules.contains { $0.covers("secrets") } == false
    var details: [String] = binding.details(
      ofRules: role?.rules.filter { !isHarmless($0, within: binding) })
    if !isOfOneNamespace { details.append("system:serviceaccounts:*") }
    for subject in binding.subjects
    where subject.name == "system:authenticated" || subject.name == usersOfOpenShift {
      details.append("every user")
    }
    for subject in binding.subjects where subject.name.hasPrefix("system:serviceaccounts:") {
      details.append(subject.name)
    }
    let scope = binding.isClusterWide ? " in all namespaces" : " in its namespace"
    return .fails("grants \(binding.roleName)\(scope) to \(all)", at: broad.location)
      .covering(places: groups.map { $0.location }).listing(details)
      .mitigated(by: isOfOneNamespace && readsNodes ? "it only lets one namespace read nodes" : nil)
      .mitigated(
        by: isOfOneNamespace && !binding.isClusterWide && binding.object.namespace != "kube-system"
          ? "it applies to only one namespace" : nil
      )
      .mitigated(
        by: binding.roleName == "system:auth-delegator"
          && groups.allSatisfy { $0.name.hasPrefix("system:serviceaccounts") }
          ? "it only allows checking tokens and permissions" : nil
      )
      .mitigated(
        by: publishesImages(binding) ? "it only allows pulling the images of one namespace" : nil
      )
      .mitigated(by: isOfController ? "that namespace seems to run only one controller" : nil)
      .mitigated(
        by: viewsOneNamespace ? "it only allows reading one namespace, excluding Secrets" : nil)
  }

  /// Whether the role is aggregated from others that may be outside the input.
  static func mayLackParts(_ role: Role, in cluster: Cluster) -> Bool {
    role.object.node["rules"].items.isEmpty && !cluster.isWhole
      && !role.object.node["aggregationRule"]["clusterRoleSelectors"].items.isEmpty
  }

  private static let usersOfOpenShift = "system:authenticated:oauth"

  /// The group of all users or all service accounts to which the role is bound.
  static func broadGroup(of binding: Binding) -> Binding.Subject? { broadGroups(of: binding).first }

  /// All such groups, with those of one namespace last.
  private static func broadGroups(of binding: Binding) -> [Binding.Subject] {
    let global: [Binding.Subject] = binding.subjects.filter {
      $0.group == "system:authenticated" || $0.group == "system:serviceaccounts"
        // OpenShift itself lets them create projects.
        || $0.group == usersOfOpenShift && binding.roleName != "self-provisioner"
    }
    let local: [Binding.Subject] = binding.subjects.filter {
      (binding.isClusterWide || ["cluster-admin", "admin", "edit"].contains(binding.roleName)
        || binding.object.namespace == "kube-system" && !$0.name.hasSuffix(":kube-system")
          && !binding.namesBootstrapRole)
        && $0.group?.hasPrefix("system:serviceaccounts:") == true
    }
    return global + local
  }

  /// Whether it only allows changes of named ConfigMaps or requests to named Services, in one
  /// namespace. The ConfigMaps of kube-system configure the cluster.
  static func isOfOneObject(_ rule: PolicyRule, _ binding: Binding) -> Bool {
    guard rule.isNarrowed, !binding.isClusterWide, !rule.resources.isEmpty else { return false }
    return rule.resources.allSatisfy {
      $0 == "services/proxy" || $0 == "configmaps" && binding.object.namespace != "kube-system"
    }
  }

  /// Whether all users may have it: to use a policy, to review their own access, or to read named
  /// objects or custom resources.
  static func isHarmless(_ rule: PolicyRule, within binding: Binding) -> Bool {
    if rule.verbs.allSatisfy({ $0 == "use" }) {
      // These constraints of OpenShift give pods access to their node. Agents get them for their namespace.
      return !rule.resources.contains("securitycontextconstraints")
        || broadGroup(of: binding)?.name.hasPrefix("system:serviceaccounts:") == true
        || rule.isNarrowed
          && !rule.resourceNames.contains { $0 == "privileged" || $0.hasPrefix("host") }
    }
    if rule.verbs == ["create"] {
      return rule.resources.allSatisfy { $0.hasPrefix("self") && $0.hasSuffix("reviews") }
    }
    // People write `describe`, which no request has for its verb.
    guard rule.verbs.allSatisfy(["get", "list", "watch", "describe", "read"].contains) else {
      return false
    }
    if rule.covers("secrets") {
      // Operators publish the public key of signatures in a Secret of its own.
      return rule.isNarrowed
        && rule.resourceNames.allSatisfy { $0.hasPrefix("public-") || $0.holds("-public-key") }
    }
    if rule.grant(of: .exec) != nil { return false }
    if rule.isNarrowed || !binding.isClusterWide { return true }
    // The names of namespaces are no secret.
    if rule.apiGroups == [""], rule.resources == ["namespaces"] { return true }
    return !rule.apiGroups.contains("") && !rule.apiGroups.contains("*")
  }
}
