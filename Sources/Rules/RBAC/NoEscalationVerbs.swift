import Inventory
import Kubernetes
import Text

extension RBAC {
  static let noEscalationVerbs = clusterWideGrant(
    "rbac/no-escalation-verbs", of: .escalation, .impersonation,
    title: "No role grants escalate, bind or impersonate",
    problem: "Role allows privilege escalation",
    severity: .high,
    why: """
      Anyone with escalate, bind or impersonate can get full access to the cluster. escalate and \
      bind allow users to grant more permissions than they have, and impersonate allows them to \
      act as any other user.
      """,
    fix: """
      If the role is for administrators, an authenticating proxy, or an operator or pipeline that \
      creates roles, make sure that no one else is bound to it or can create pods in the namespace of its service \
      account, and waive the finding. Otherwise, remove escalate, bind and impersonate, or restrict \
      them with resourceNames. If they come from "*", list the verbs that are used.
      """,
    aliases: [
      "CIS 5.1.8", "C-0065", "C-0191", "KSV-0043", "KSV-0050", "CKV_K8S_157", "CKV_K8S_158",
      "CKV2_K8S_3", "restrict-escalation-verbs-roles",
      "risky-impersonate-privileged-groups", "impersonate", "escalate_roles", "bind_roles",
      "RBAC006",
    ],
    traits: [.design],
    examples: """
      # fails
      -- ClusterRole --
      rules:
      - ↓apiGroups: [rbac.authorization.k8s.io]
        resources: [clusterroles, roles]
        verbs: [create, update, escalate, bind]
      -- ClusterRoleBinding --
      # passes
      -- ClusterRole --
      rules:
      - apiGroups: [rbac.authorization.k8s.io]
        resources: [clusterroles]
        verbs: [bind]
        resourceNames: [view]
      -- ClusterRoleBinding --
      # passes: without bind and escalate, users can grant only the permissions that they have
      -- ClusterRole --
      rules:
      - apiGroups: [rbac.authorization.k8s.io]
        resources: [roles, rolebindings]
        verbs: [get, list, watch, create, update, patch]
      -- ClusterRoleBinding --
      # fails
      -- ClusterRole --
      rules:
      - ↓apiGroups: [""]
        resources: [users, groups]
        verbs: [impersonate]
      -- ClusterRoleBinding --
      # not assessed: a binding may exist outside the inputs
      -- ClusterRole --
      rules:
      - apiGroups: [""]
        resources: [groups]
        verbs: [impersonate]
      # fails, mitigated: the account is that of a storage driver
      -- ClusterRole longhorn --
      rules: [↓{apiGroups: [rbac.authorization.k8s.io], resources: [clusterroles], verbs: [escalate]}]
      -- ClusterRoleBinding longhorn --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: longhorn}
      subjects: [{kind: ServiceAccount, name: longhorn, namespace: shop}]
      -- DaemonSet --
      spec.template.spec:
        serviceAccountName: longhorn
        containers: [{name: a, image: "longhornio/longhorn-manager:v1.10.0"}]
      # fails: this user is the administrator of OpenShift
      -- ClusterRole --
      rules:
      - ↓apiGroups: [""]
        resources: [users]
        verbs: [impersonate]
        resourceNames: ["system:admin"]
      -- ClusterRoleBinding --
      # fails: the group is bound to cluster-admin
      -- ClusterRole --
      rules: [↓{apiGroups: [""], resources: [users, groups], verbs: [impersonate], resourceNames: [root, sre]}]
      -- ClusterRoleBinding --
      -- ClusterRoleBinding sre --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
      subjects: [{kind: Group, name: sre}]
      # fails: the one role that it may bind allows everything
      -- ClusterRole --
      rules:
      - ↓apiGroups: [rbac.authorization.k8s.io]
        resources: [clusterroles]
        verbs: [bind]
        resourceNames: [cluster-admin]
      -- ClusterRoleBinding --
      # fails, mitigated: it is the RBAC manager of Crossplane
      -- ClusterRole --
      rules: [↓{apiGroups: [rbac.authorization.k8s.io], resources: [clusterroles], verbs: [update, escalate]}]
      -- ClusterRoleBinding --
      subjects: [{kind: ServiceAccount, name: rbac-manager, namespace: crossplane-system}]
      # fails, mitigated: an operator creates the roles of the components that it installs
      -- ClusterRole --
      rules:
      - ↓{apiGroups: [rbac.authorization.k8s.io], resources: [clusterroles], verbs: [create, escalate]}
      - {apiGroups: [apps], resources: [deployments], verbs: [create]}
      - {apiGroups: [operator.tekton.dev], resources: ["*"], verbs: [update]}
      -- ClusterRoleBinding --
      subjects: [{kind: ServiceAccount, name: tekton-operator, namespace: shop}]
      -- Deployment tekton-operator --
      spec.template.spec.serviceAccountName: tekton-operator
      # fails: no operator runs with the account, so a pipeline may have its token
      -- ClusterRole --
      rules:
      - ↓{apiGroups: [rbac.authorization.k8s.io], resources: [clusterroles], verbs: [create, escalate]}
      - {apiGroups: [apps], resources: [deployments], verbs: [create]}
      - {apiGroups: [operator.tekton.dev], resources: ["*"], verbs: [update]}
      -- ClusterRoleBinding --
      subjects: [{kind: ServiceAccount, name: tekton-operator, namespace: shop}]
      # fails, mitigated: the role is only for impersonation, and only a proxy has it
      -- ClusterRole --
      rules: [↓{apiGroups: [""], resources: [users, groups], verbs: [impersonate]}]
      -- ClusterRoleBinding --
      subjects: [{kind: ServiceAccount, name: netbird-clusterproxy, namespace: netbird}]
      # fails, mitigated: it is the API server proxy of Tailscale
      -- ClusterRole --
      rules: [↓{apiGroups: [""], resources: [users, groups], verbs: [impersonate]}]
      -- ClusterRoleBinding --
      subjects: [{kind: ServiceAccount, name: operator, namespace: shop}]
      -- Deployment --
      spec.template.spec:
        serviceAccountName: operator
        containers: [{name: a, image: "tailscale/k8s-operator:v1.90.6"}]
      # fails, mitigated: operators become administrators with --as
      -- ClusterRole --
      rules: [↓{apiGroups: [""], resources: [users], verbs: [impersonate], resourceNames: ["system:admin"]}]
      -- ClusterRoleBinding --
      subjects: [{kind: Group, name: platform-ops}]
      """,
    mending: { _, rule, _ in rule.resourceNames.isEmpty ? nil : fixForNamedRights },
    mitigating: {
      needOfPrivilegedAddOn($0, $1, $2) ?? needOfInstallingOperator($0, $1, $2)
        ?? needOfProxy($0, $1, $2) ?? needOfSudo($0, $1)
    })

  /// OpenShift's role sudoer lets operators work without cluster-admin until they ask for it with --as.
  private static func needOfSudo(_ role: Role, _ bindings: [Binding]) -> String? {
    let groups = Set(bindings.flatMap(\.subjects).map(\.group))
    guard groups.count == 1, let binding = bindings.first, let group = groups.first ?? nil,
      isOfOperators(group, in: binding) || namesAdministrators(group),
      role.rules.allSatisfy({ $0.verbs == ["impersonate"] && !$0.resourceNames.isEmpty })
    else { return nil }
    return "only one group has it, apparently the one that runs the cluster"
  }

  private static let fixForNamedRights: Fix = """
    Remove the verb, or the resourceNames entries that grant extra permissions. If the role is \
    meant for administrators, bind it only to them, and waive the finding.
    """

  private static func needOfProxy(_ role: Role, _ bindings: [Binding], _ cluster: Cluster)
    -> String?
  {
    if role.rules.contains(where: { $0.grant(of: .escalation) != nil }) { return nil }
    // Its pods may come from a chart or an operator.
    let subjects = bindings.flatMap(\.subjects)
    let proxies = ["clusterproxy", "auth-proxy", "oidc-proxy", "capsule-proxy"]
    let isCalledProxy =
      (1...2).contains(subjects.count) && role.rules.allSatisfy { $0.verbs == ["impersonate"] }
      && subjects.allSatisfy { account in
        // Tailscale's operator has such a proxy built in.
        account.isServiceAccount
          && (proxies.contains(where: account.name.hasSuffix)
            || account.name.hasPrefix("clusterproxy-")
            || account.name == "operator" && role.object.name == "tailscale-auth-proxy")
      }
    return isCalledProxy || areOnlyUsed(bindings, in: cluster, by: \.isAuthenticatingProxy)
      ? "an authenticating proxy needs it to act for its users" : nil
  }

  /// Network and storage add-ons need these verbs, and their agents control the nodes already.
  @Sendable private static func needOfPrivilegedAddOn(
    _: Role, _ bindings: [Binding], _ cluster: Cluster
  ) -> String? {
    let subjects = bindings.flatMap(\.subjects)
    guard !subjects.isEmpty, subjects.count < 4, subjects.allSatisfy(\.isServiceAccount) else {
      return nil
    }
    // docs.crossplane.io, "Crossplane Pods".
    if subjects.allSatisfy({
      $0.name == "rbac-manager" && $0.namespace?.holds("crossplane") == true
    }) {
      return "Crossplane needs it to create the roles of its providers"
    }
    if subjects.allSatisfy({ $0.name == "configconnector-operator" }) {
      return "Config Connector needs it to create the roles of its controllers"
    }
    let areOfAgents = subjects.allSatisfy { account in
      let users = cluster.workloads(runningAs: account).prefix(50).filter {
        $0.namespace ?? account.namespace == account.namespace
      }
      let agents = users.map(NodeAgent.of)
      // The controllers of such an add-on share the account of its agents.
      return agents.contains { [.storage, .network, .bootstrap].contains($0) }
        && users.allSatisfy { isUnexposed($0, in: cluster) }
    }
    return areOfAgents ? "it belongs to a network or storage add-on" : nil
  }
}
