import Inventory
import Kubernetes
import Text
import YAML

extension RBAC {
  static let noWildcardRoles = Rule(
    "rbac/no-wildcard-roles",
    title: "No role grants all verbs on all resources",
    problem: "Role grants everything",
    severity: .high,
    why: """
      A role with all verbs on all resources gives full control, including over resource types \
      that are installed later. Anyone with this role can read Secrets, run commands in pods and \
      create new roles.
      """,
    fix: """
      If this is your administrators' role, keep it and waive the finding. Otherwise, replace the \
      wildcards with the API groups, resources and verbs that are actually used, with one rule per \
      API group. Look them up in the application's documentation or the audit log, because \
      anything you leave out will be denied.
      """,
    aliases: [
      "CIS 5.1.3", "wildcard-in-rules", "C-0187", "KSV-0044", "KSV-0045", "KSV-0046",
      "KSV-0112", "CKV_K8S_49", "restrict-wildcard-verbs", "restrict-wildcard-resources",
      "restrict_wildcard_for_cluster_roles", "restrict_wildcard_for_roles",
      "risky-any-verb-clusterrole", "risky-any-verb-role", "RBAC002", "restrict_wildcard_*",
      "risky-any-verb-*",
    ],
    needs: [.roles],
    traits: [.design],
    examples: """
      # fails
      -- ClusterRole --
      rules:
      - ↓apiGroups: ["*"]
        resources: ["*"]
        verbs: ["*"]
      # passes: rbac/no-cluster-wide-secrets covers what it can read
      -- ClusterRole --
      rules:
      - apiGroups: ["*"]
        resources: ["*"]
        verbs: [get, list, watch]
      # fails, mitigated: only Argo CD, Flux, Velero or the Operator Lifecycle Manager has the role
      -- ClusterRole all --
      rules: [↓{apiGroups: ["*"], resources: ["*"], verbs: ["*"]}]
      -- ClusterRoleBinding all --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: all}
      subjects: [{kind: ServiceAccount, name: argocd-application-controller, namespace: argocd}]
      # fails, mitigated: a team manages its own namespace
      -- Role team --
      rules:
      - ↓apiGroups: ["*"]
        resources: ["*"]
        verbs: ["*"]
      -- RoleBinding team --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: team}
      subjects: [{kind: Group, name: shop-admins}]
      # fails, mitigated: a pipeline has the role in only one namespace
      -- Role all --
      rules: [↓{apiGroups: ["*"], resources: ["*"], verbs: ["*"]}]
      -- RoleBinding all --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: all}
      subjects: [{kind: ServiceAccount, name: deployer, namespace: shop}]
      # fails, mitigated: it is bound only in one namespace
      -- ClusterRole --
      rules:
      - ↓{apiGroups: ["*"], resources: ["*"], verbs: ["*"]}
      -- RoleBinding --
      subjects: [{kind: Group, name: shop-team}]
      # fails, mitigated
      -- ClusterRole shop-admins --
      rules:
      - ↓{apiGroups: ["*"], resources: ["*"], verbs: ["*"]}
      # fails, mitigated: the bindings of its file are for other roles
      -- chart.yaml --
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: {name: spare}
      rules: [↓{apiGroups: ["*"], resources: ["*"], verbs: ["*"]}]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: tool}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
      """,
    further: """
      # fails: whoever changes any workload can run programs as any account
      -- ClusterRole --
      rules:
      - ↓apiGroups: ["*"]
        resources: ["*"]
        verbs: [get, patch, delete]
      # fails: with the group of roles, it can make itself cluster-admin
      -- ClusterRole --
      rules:
      - ↓apiGroups: ["", apps, rbac.authorization.k8s.io]
        resources: ["*"]
        verbs: ["*"]
      # passes
      -- ClusterRole --
      rules:
      - apiGroups: [apps]
        resources: [deployments]
        verbs: [get, list, watch]
      # passes
      -- ClusterRole --
      rules:
      - apiGroups: [databases.example.org]
        resources: ["*"]
        verbs: ["*"]
      # not applicable: Kubernetes creates this role
      -- ClusterRole cluster-admin --
      metadata.labels: {kubernetes.io/bootstrapping: rbac-defaults}
      rules:
      - apiGroups: ["*"]
        resources: ["*"]
        verbs: ["*"]
      # fails: only the name is that of a default role
      -- ClusterRole system:controller:ttl-controller --
      rules:
      - ↓apiGroups: ["*"]
        resources: ["*"]
        verbs: ["*"]
      # not applicable: rbac/limited-deployers covers GitOps controllers
      -- ClusterRole argocd-application-controller --
      rules:
      - apiGroups: ["*"]
        resources: ["*"]
        verbs: ["*"]
      # not applicable: a copy of a default role
      -- ClusterRole cluster-admin --
      rules: [{apiGroups: ["*"], resources: ["*"], verbs: ["*"]}]
      """,
    judging: \.access.ownRoles
  ) { role, cluster in
    if isDeployer(role.object.name) { return .notApplicable }
    // What can only write in one namespace is as much as the default role edit has.
    let found: [PolicyRule] = role.rules.filter { rule in
      rule.grantsEverything && (role.isClusterRole || rule.verbs.contains("*"))
    }
    guard let rule = found.first else { return .passes }
    let groups = groups(of: role, with: rule.verbs)
    let bindings = cluster.access.bindings(of: role)
    let holders = bindings.flatMap(\.subjects)
    let installs =
      !holders.isEmpty
      && holders.allSatisfy {
        $0.isServiceAccount && (isDeployer($0.name) || $0.name == "olm-operator-serviceaccount")
          || isUsedByController($0, cluster)
      }
    // They can use every account of the namespace, and those in kube-system lead to the whole cluster.
    // A RoleBinding limits a ClusterRole to its own namespace.
    let namespaces = bindings.map { $0.isClusterWide ? nil : $0.object.namespace }
    let isOfTeam =
      !namespaces.contains("kube-system") && !namespaces.contains(nil)
      && !holders.isEmpty
      && holders.allSatisfy {
        $0.isServiceAccount
          ? isOfPipeline($0, cluster)
          : !$0.name.hasPrefix("system:")
      }
      && !cluster.bindings.contains { binding in
        binding.isClusterWide
          && binding.subjects.contains {
            $0.isServiceAccount && namespaces.contains($0.namespace)
          }
          && cluster.access.powers(of: binding).keys.contains(where: \.takesOver)
      }
    let rights: [String] = PolicyRule.details(of: role.rules.filter { $0.grantsEverything })
    let scope = role.isClusterRole ? "" : " in its namespace"
    return .fails(
      "grants \(rule.verbsInWords) on every resource of \(groups)\(scope)", at: rule.location,
      fix: installs
        ? fixForInstallers
        : !holders.isEmpty && holders.allSatisfy(\.isServiceAccount) ? fixForAccounts : nil
    ).covering(places: found.map { $0.location }).listing(
      rights + role.details(ofHolders: bindings)
    ).mitigated(
      by: installs ? "a controller that installs any kind of object needs it" : nil
    )
    .mitigated(
      by: bindings.isEmpty && role.object.name.hasSuffix("-admins")
        ? "its name suggests an admin role, and nothing in the input is bound to it" : nil
    )
    .mitigated(by: bindings.isEmpty && isSpare(role, cluster) ? "nothing is bound to it" : nil)
    .mitigated(
      by: isOfTeam
        ? "it is bound only to people and pipelines, in \(role.isClusterRole ? "individual namespaces" : "this namespace")"
        : nil)
  }

  /// Whether its file binds other roles, as a rendered chart does, and no label can aggregate it.
  private static func isSpare(_ role: Role, _ cluster: Cluster) -> Bool {
    let path = role.object.location.path
    let aggregates = cluster.objects("ClusterRole").contains {
      $0.node["aggregationRule"].given != nil
    }
    return !role.object.isFromCluster
      && !role.object.labels.pairs.contains { aggregates || $0.key.holds("aggregate") }
      && cluster.objects("RBACDefinition").isEmpty
      && cluster.bindings.contains { $0.object.location.path == path }
  }

  /// Whether the name of an account says that it deploys, and no pod runs with it.
  private static func isOfPipeline(_ account: Binding.Subject, _ cluster: Cluster) -> Bool {
    account.name.pieces("-").contains {
      ["deployer", "deploy", "reconciler", "ci", "cd"].contains($0)
    }
      && cluster.workloads(runningAs: account).isEmpty
  }

  private static let fixForAccounts: Fix = """
    Replace the wildcards with the API groups, resources and verbs that the service account uses, \
    with one rule per API group. Look them up in the application's documentation or the audit log, \
    because anything you leave out will be denied.
    """

  private static let fixForInstallers: Fix =
    "The controller needs this role. Keep it, and restrict who can decide what the controller installs."

  /// The API groups of which the role grants the verbs on everything, those first that lead to more
  /// permissions.
  private static func groups(of role: Role, with verbs: [String]) -> String {
    let all = role.rules.filter { $0.verbs == verbs && $0.resources.contains("*") }
      .flatMap(\.apiGroups)
    if all.contains("*") { return "every API group" }
    var seen: Set<String> = []
    let groups = all.filter { seen.insert($0).inserted }
    let first = dangerous.filter(seen.contains)
    let names = (first + groups.filter { !dangerous.contains($0) }).map {
      $0.isEmpty ? "the core API group" : $0
    }
    return names.list("and")
  }

  private static let dangerous = [
    "rbac.authorization.k8s.io", "admissionregistration.k8s.io", "certificates.k8s.io", "",
  ]
}
