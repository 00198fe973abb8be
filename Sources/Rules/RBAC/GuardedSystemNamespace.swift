import Inventory
import Kubernetes
import Text

extension RBAC {
  static let guardedSystemNamespace = Rule(
    "rbac/guarded-system-namespace",
    title: "Only administrators can write to kube-system or read its Secrets",
    problem: "Broad access to kube-system",
    severity: .high,
    why: """
      The controllers' service accounts are in kube-system. Anyone who can create pods there or \
      change the DNS and kube-proxy configuration can take over the cluster. Its Secrets include \
      the tokens with which nodes join.
      """,
    fix: """
      Recreate the binding with the view role (roleRef is immutable). Or move the resources that \
      these users manage to a separate namespace.
      """,
    needs: [.roles],
    examples: """
      # passes
      -- RoleBinding kube-system/team --
      roleRef: {kind: ClusterRole, name: view}
      subjects: [{kind: Group, name: developers}]
      # fails
      -- RoleBinding kube-system/team --
      roleRef: {kind: ClusterRole, name: edit}
      subjects: [{kind: Group, name: ↓developers}]
      # fails, mitigated
      -- ClusterRoleBinding team --
      roleRef: {kind: ClusterRole, name: admin}
      subjects: [{kind: Group, name: ↓sre}]
      # fails, mitigated: the account of a pipeline
      -- ClusterRoleBinding team --
      roleRef: {kind: ClusterRole, name: edit}
      subjects: [{kind: ServiceAccount, name: ↓pipeline, namespace: ci}]
      """,
    further: """
      # passes: the containers of a Job cannot be changed
      -- Role kube-system/jobs --
      rules: [{apiGroups: [batch], resources: [jobs], verbs: [patch]}]
      -- RoleBinding kube-system/team --
      roleRef: {kind: Role, name: jobs}
      subjects: [{kind: Group, name: developers}]
      # fails: only one of two roles writes
      -- Role kube-system/reader --
      rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]
      -- Role kube-system/writer --
      rules: [{apiGroups: [""], resources: [pods], verbs: [create]}]
      -- RoleBinding kube-system/support --
      roleRef: {kind: Role, name: reader}
      subjects: [{kind: Group, name: support}]
      -- RoleBinding kube-system/team --
      roleRef: {kind: Role, name: writer}
      subjects: [{kind: Group, name: ↓developers}]
      # fails: a CronJob creates pods
      -- Role kube-system/jobs --
      rules: [{apiGroups: [batch], resources: [cronjobs], verbs: [create]}]
      -- RoleBinding kube-system/team --
      roleRef: {kind: Role, name: jobs}
      subjects: [{kind: Group, name: ↓developers}]
      # fails: the first group has cluster-admin anyway
      -- ClusterRoleBinding all --
      roleRef: {kind: ClusterRole, name: cluster-admin}
      subjects: [{kind: Group, name: sre}]
      -- ClusterRoleBinding team --
      roleRef: {kind: ClusterRole, name: edit}
      subjects: [{kind: Group, name: sre}, {kind: Group, name: ↓developers}]
      # not assessed
      -- RoleBinding kube-system/team --
      roleRef: {kind: ClusterRole, name: developer}
      subjects: [{kind: Group, name: developers}]
      # fails
      -- ClusterRoleBinding team --
      roleRef: {kind: ClusterRole, name: edit}
      subjects: [{kind: Group, name: ↓developers}]
      # fails: the administrator only has the same name
      -- ClusterRoleBinding all --
      roleRef: {kind: ClusterRole, name: cluster-admin}
      subjects: [{kind: ServiceAccount, name: developers, namespace: ci}]
      -- ClusterRoleBinding team --
      roleRef: {kind: ClusterRole, name: edit}
      subjects: [{kind: Group, name: ↓developers}]
      """,
    judging: \.access.ownBindings
  ) { binding, cluster in
    let isBuiltIn =
      binding.roleKind == "ClusterRole" && ["edit", "admin"].contains(binding.roleName)
    guard binding.isClusterWide || binding.object.namespace == "kube-system" else {
      return .notApplicable
    }
    let groups = binding.subjects.filter {
      $0.kind == "Group" && !isOfKubernetes($0) && !namesAdministrators($0.name)
        && !["system:node", "system:bootstrappers", "kubeadm:", "eks:"].contains(
          where: $0.name.hasPrefix)
    }
    // rbac/no-takeover-accounts reports the accounts of pods.
    let singles = binding.subjects.filter {
      isBuiltIn && !binding.object.name.hasPrefix("system:") && !$0.name.hasPrefix("system:")
        && !namesAdministrators($0.name)
        && ($0.kind == "User"
          || $0.isServiceAccount && binding.isClusterWide && !isDeployer($0.name)
            && cluster.workloads(runningAs: $0).isEmpty)
    }
    if groups.isEmpty, singles.isEmpty { return .notApplicable }
    let rights = cluster.access.systemRights(of: binding)
    // Other rules report the other rights in all namespaces, and the groups of all users or accounts.
    if binding.isClusterWide, !isBuiltIn {
      guard rights.writesWorkloads, !rights.grantsEverything,
        groups.contains(where: { !$0.name.hasPrefix("system:") })
      else { return .notApplicable }
    }
    let details: [String] = binding.details(of: groups + singles, for: binding.object)
    let places: [Location] = (groups + singles).filter { !cluster.access.isAdministrator($0) }.map {
      $0.location
    }
    let others = groups.filter { !cluster.access.isAdministrator($0) }
    guard let people = others.first(where: { !isOfStaff($0.name, binding) }) ?? others.first else {
      guard let single = singles.first(where: { !cluster.access.isAdministrator($0) }) else {
        return .passes
      }
      let scope = binding.isClusterWide ? "all namespaces, including kube-system" : "kube-system"
      return .fails(
        "lets \(single.described) write to \(scope)", at: single.location,
        fix: """
          If this account administers the cluster, waive the finding. Otherwise, create a \
          RoleBinding in each namespace that it works in, and then remove the account from this \
          binding.
          """
      ).covering(places: places).listing(details).mitigated(
        by: "it lists individual accounts, which may belong to administrators")
    }
    if binding.isClusterWide {
      return .fails(
        "lets the group \(people.name) write to all namespaces, including kube-system",
        at: people.location,
        fix: """
          If these users administer the cluster, waive the finding. Otherwise, create a \
          RoleBinding in each namespace that they work in, and then remove the group from this \
          binding. Rights on nodes and other cluster-wide resources need a separate ClusterRole \
          and ClusterRoleBinding.
          """
      ).covering(places: places).listing(details).mitigated(
        by: isOfStaff(people.name, binding)
          ? "the name suggests a group of cluster administrators" : nil)
    }
    guard rights.writes || isBuiltIn else {
      if rights.readsSecrets {
        return Verdict.fails(
          "lets the group \(people.name) read all Secrets in kube-system", at: people.location
        ).covering(places: places).listing(details).mitigated(
          by: "the harm depends on which Secrets are there")
      }
      let isKnown =
        cluster.access.role(of: binding) != nil || Role.isBuiltInName(binding.roleName)
        || binding.namesBootstrapRole || cluster.isWhole
      return isKnown ? .passes : .notAssessed(missing: .roles)
    }
    return .fails("lets the group \(people.name) write to kube-system", at: people.location)
      .covering(places: places).listing(details)
  }

  /// `cluster-admins`, but neither `non-admins` nor `sales-administration`.
  static func namesAdministrators(_ name: String) -> Bool {
    let name = name.lowercased()
    return (name.holds("admin") || ["superuser", "superusers"].contains(name.lastPiece(":")))
      && !["non-admin", "nonadmin", "administration", "readonly", "read-only"].contains(
        where: name.holds)
  }

  /// A group of Entra ID has only a number, so the name of its binding has to tell.
  private static func isOfStaff(_ group: String, _ binding: Binding) -> Bool {
    let isNumber = group.allSatisfy { $0.isHexDigit || $0 == "-" }
    let words = (isNumber ? binding.object.name : group).lowercased().pieces { !$0.isLetter }
    let staff: Set<Substring> = [
      "ops", "devops", "sre", "platform", "infra", "operators", "oncall",
    ]
    return !staff.isDisjoint(with: words)
  }
}
