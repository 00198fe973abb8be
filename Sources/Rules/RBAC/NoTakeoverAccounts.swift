import Flags
import Inventory
import Kubernetes
import YAML

extension RBAC {
  static let noTakeoverAccounts = Rule(
    "rbac/no-takeover-accounts",
    title: "Pod service accounts cannot take over the cluster",
    problem: "Pod can take over the cluster",
    severity: .medium,
    why: """
      An attacker who compromises one container can use the pod's service account token to control \
      the whole cluster. Together, the account's role bindings allow it to act as any user or to \
      run commands in any pod.
      """,
    fix: """
      If the pod does not use the Kubernetes API, set automountServiceAccountToken: false. If it \
      is an operator that serves all namespaces, keep the permission, let only administrators \
      create pods in its namespace, and waive the finding. Otherwise, remove the permission from \
      the role, and grant it with a Role and a RoleBinding in each namespace that needs it. Do not \
      put these objects in a kustomization that sets the namespace field, because it would overwrite their \
      namespaces.
      """,
    aliases: ["C-0267", "C-0272", "RBAC010"],
    needs: [.manifests, .roles],
    traits: [.design],
    examples: """
      -- ServiceAccount watcher --
      -- ClusterRole --
      rules:
      - apiGroups: [""]
        resources: [pods/exec]
        verbs: [create]
      -- ClusterRoleBinding --
      # fails
      -- Deployment ↓web --
      spec.template.spec.serviceAccountName: watcher
      # passes
      -- Deployment web --
      spec.template.spec:
        serviceAccountName: watcher
        automountServiceAccountToken: false
      """,
    further: """
      # passes
      -- no ClusterRoleBinding --
      -- Deployment web --
      spec.template.spec.serviceAccountName: watcher
      -- RoleBinding --
      # fails: the group contains all service accounts of the namespace
      -- no ClusterRole --
      -- Deployment ↓web --
      spec.template.spec.serviceAccountName: watcher
      -- ClusterRoleBinding team --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
      subjects: [{kind: Group, name: system:serviceaccounts:shop}]
      # passes
      -- ServiceAccount watcher --
      automountServiceAccountToken: false
      -- Deployment web --
      spec.template.spec.serviceAccountName: watcher
      # fails: the setting of the pod overrides that of its service account
      -- ServiceAccount watcher --
      automountServiceAccountToken: false
      -- Deployment ↓web --
      spec.template.spec:
        serviceAccountName: watcher
        automountServiceAccountToken: true
      # not assessed
      -- no ServiceAccount watcher --
      -- Deployment web --
      spec.template.spec.serviceAccountName: watcher
      # passes
      -- no ClusterRole --
      -- Deployment web --
      spec.template.spec.serviceAccountName: watcher
      -- ClusterRoleBinding team --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
      subjects: [{kind: Group, name: developers}]
      # not applicable: the cloud controller manager is part of the control plane
      -- Deployment web --
      spec.template.spec:
        serviceAccountName: watcher
        containers:
        - name: manager
          image: registry.k8s.io/cloud-provider-gcp/cloud-controller-manager:v35.0.0
      # passes: wide.yaml is another way to install the same program
      -- no ClusterRoleBinding --
      -- Deployment web --
      spec.template.spec.serviceAccountName: watcher
      -- RoleBinding --
      -- wide.yaml --
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: watcher}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: watcher}
      subjects: [{kind: ServiceAccount, name: watcher, namespace: shop}]
      # fails: only the name of the role is that of a default role
      -- Deployment ↓web --
      spec.template.spec.serviceAccountName: watcher
      -- ClusterRole system:node-proxier --
      rules:
      - apiGroups: [""]
        resources: [pods/exec]
        verbs: [create]
      -- ClusterRoleBinding --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: system:node-proxier}
      # fails: it can get a token of an account that has cluster-admin
      -- Deployment ↓web --
      spec.template.spec.serviceAccountName: watcher
      -- ClusterRole --
      rules: [{apiGroups: [""], resources: [serviceaccounts/token], resourceNames: [deployer], verbs: [create]}]
      -- ClusterRoleBinding deployer --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
      subjects: [{kind: ServiceAccount, name: deployer, namespace: ci}]
      # not applicable: rbac/no-token-requests reports the role, once for all controllers of Flux
      -- no ClusterRole --
      -- ClusterRole crd-controller --
      rules: [{apiGroups: [""], resources: [serviceaccounts/token], verbs: [create]}]
      -- ClusterRoleBinding --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: crd-controller}
      subjects: [{kind: ServiceAccount, name: source-controller, namespace: shop}]
      -- ServiceAccount source-controller --
      -- Deployment web --
      spec.template.spec.serviceAccountName: source-controller
      # not assessed: rbac/no-node-proxy reports the role
      -- ClusterRole --
      rules: [{apiGroups: [""], resources: [nodes/proxy], verbs: [get]}]
      -- Deployment web --
      spec.template.spec.serviceAccountName: watcher
      # fails: it has another power too
      -- ClusterRole --
      rules: [{apiGroups: [""], resources: [nodes/proxy], verbs: [get]}]
      -- ClusterRole z --
      rules: [{apiGroups: [""], resources: [serviceaccounts], verbs: [impersonate]}]
      -- ClusterRoleBinding z --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: z}
      -- Deployment ↓web --
      spec.template.spec.serviceAccountName: watcher
      """,
    judging: \.workloads
  ) { workload, cluster in
    // Components of the control plane need these permissions.
    if workload.runs(controlPlane) { return .notApplicable }
    guard let held = cluster.access.takeover(by: workload) else {
      return .passes
    }
    switch cluster.access.mountsToken(workload) {
    case .some(true): break
    case .some(false): return .passes
    case nil: return .notAssessed(missing: .objects("ServiceAccount"))
    }
    let words = held.grant?.words ?? held.power.words
    var related = [Related("the binding", at: held.binding.object.location)]
    if let grant = held.grant {
      related.append(Related("the rule of the role", at: grant.rule.location))
    }
    let account = workload.template.serviceAccountName
    // rbac/limited-deployers says how to limit them without stopping deployments.
    if isDeployer(workload.name), isDeployer(account),
      held.binding.roleName == "cluster-admin" || isDeployer(held.binding.roleName)
    {
      return .notApplicable
    }
    // rbac/no-token-requests reports their role.
    if held.binding.isOfFluxControllers { return .notApplicable }
    let role = held.binding.roleName
    let isBuiltIn =
      role == "cluster-admin"
      || role.hasPrefix("system:") && cluster.objects("ClusterRole", named: role).isEmpty
    let borrowed = cluster.fixOfBorrowedAccount(workload)
    // rbac/no-node-proxy reports the role, with the same fix.
    if !isBuiltIn, borrowed == nil, held.power == .nodeProxy,
      held.grant?.rule.resources.contains("nodes/proxy") == true
    {
      return .reportedElsewhere
    }
    return .fails(
      "is granted \(Power.reaching(words)) through service account \(account) and ClusterRole "
        + held.binding.roleName, related: related,
      fix: isBuiltIn
        ? fixOfBuiltInRole
        : borrowed
          ?? (held.power == .nodeProxy ? fixOfNodeProxy(minor: cluster.version?.minor) : nil))
  }

  /// The API server restores its own roles, and a RoleBinding would stop what watches all namespaces.
  private static let fixOfBuiltInRole: Fix = """
    If the pod does not use the Kubernetes API, set automountServiceAccountToken: false. Otherwise, \
    give it its own service account and a ClusterRole with only the permissions it uses. Remove \
    the old binding when no other pod needs it. If the application needs every permission, waive \
    the finding.
    """

  /// Prometheus often scrapes `/api/v1/nodes/NAME/proxy/metrics`, which needs the permission.
  static func fixOfNodeProxy(minor: Int?) -> Fix {
    let clause: String = minor == nil ? " (requires Kubernetes 1.33)" : ""
    let step: String =
      (minor ?? 33) < 33
      ? "it needs nodes/proxy until you upgrade to Kubernetes 1.33. Otherwise,"
      : "add nodes/pods\(clause). Then"
    return """
      Scrape any metrics directly from the kubelets (port 10250), with the nodes/metrics or \
      nodes/stats permission. Test this, because kubelet certificates are self-signed by default. If \
      the application also lists a kubelet's pods, \(step) remove nodes/proxy from the role. \
      Without it, requests to /api/v1/nodes/NAME/proxy (for example, for node logs) fail.
      """
  }

  private static let controlPlane: Set<String> = [
    "kube-apiserver", "kube-controller-manager", "kube-scheduler", "hyperkube",
    "cloud-controller-manager", "aws-cloud-controller-manager", "azure-cloud-controller-manager",
    "openstack-cloud-controller-manager",
  ]
}
