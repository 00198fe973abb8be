import Inventory
import Kubernetes
import Text
import YAML

extension RBAC {
  static let noClusterAdminBindings = Rule(
    "rbac/no-cluster-admin-bindings",
    title: "Only one group of administrators has cluster-admin",
    problem: "cluster-admin is bound too widely",
    severity: .high,
    why: """
      cluster-admin can read every Secret and run any program on every node. The stolen laptop or \
      token of one user with this role, or one compromised pod that has it, is enough to take over \
      the whole cluster. A binding's roleRef is immutable, so changing the role requires a new \
      binding.
      """,
    fix: """
      Keep cluster-admin for one small group of administrators, or a tool that deploys the whole \
      cluster, and waive the finding. Give \
      other service accounts only the permissions they use, and bind other users to the edit or \
      admin role in their namespaces. Test the new binding before you delete the old one.
      """,
    aliases: [
      "CIS 5.1.1", "cluster-admin-role-binding", "clusterrolebindingClusterAdmin", "C-0035",
      "C-0185", "KSV-0111", "rolebindingClusterAdminClusterRole",
      "rolebindingClusterAdminRole", "cluster_admin", "restrict-binding-clusteradmin",
      "block-cluster-admin-from-ns", "RBAC002", "rbac_limit_cluster_admin",
    ],
    needs: [.roles],
    traits: [.design],
    examples: """
      # fails
      -- ClusterRoleBinding team --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
      subjects:
      - kind: ServiceAccount
        name: ↓robot
        namespace: ops
      # passes: the only group, and one of administrators
      -- ClusterRoleBinding team --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
      subjects: [{kind: Group, name: "okta:common/administrator"}]
      # fails, mitigated: several groups have it, whose names end in cluster-admins
      -- ClusterRoleBinding --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
      subjects: [{kind: Group, name: ↓cluster-admins}, {kind: Group, name: local-cluster-admins}]
      # fails, mitigated: a list of users takes the place of the group
      -- ClusterRoleBinding cluster-admins --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
      subjects:
      - kind: User
        name: ↓alice
      # fails, mitigated: Flux deploys with the account
      -- ClusterRoleBinding platform --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
      subjects: [{kind: ServiceAccount, name: ↓platform, namespace: shop}]
      -- release.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: platform, namespace: shop}
      spec: {serviceAccountName: platform}
      # fails, mitigated: the only group is named for operations
      -- ClusterRoleBinding team --
      roleRef: {kind: ClusterRole, name: cluster-admin}
      subjects: [{kind: Group, name: ↓shop-sre}]
      # fails, mitigated: the only group has just an id, and the binding is named for administrators
      -- ClusterRoleBinding kube-admins --
      roleRef: {kind: ClusterRole, name: cluster-admin}
      subjects: [{kind: Group, name: ↓"aad:0e9f8c1a-1111-4222-8333-944455556666"}]
      # fails, mitigated: the account upgrades the nodes
      -- ClusterRoleBinding --
      roleRef: {kind: ClusterRole, name: cluster-admin}
      subjects: [{kind: ServiceAccount, name: ↓system-upgrade, namespace: system-upgrade}]
      -- plan.yaml --
      {apiVersion: upgrade.cattle.io/v1, kind: Plan, metadata: {name: k3s}}
      # fails, mitigated: a Plan names the account
      -- ClusterRoleBinding --
      roleRef: {kind: ClusterRole, name: cluster-admin}
      subjects: [{kind: ServiceAccount, name: ↓upgrades, namespace: nodes}]
      -- plan.yaml --
      {apiVersion: upgrade.cattle.io/v1, kind: Plan, metadata: {name: k3s, namespace: nodes}, spec: {serviceAccountName: upgrades}}
      """,
    further: """
      # fails: every member has it all the time
      -- ClusterRoleBinding team --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
      subjects: [{kind: Group, name: ↓developers}]
      # passes: kubeadm creates it for the kubeconfig of the administrator
      -- ClusterRoleBinding kubeadm:cluster-admins --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
      subjects: [{kind: Group, name: "kubeadm:cluster-admins"}]
      # fails: only the name is that of a default binding
      -- ClusterRoleBinding system:node-proxier --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
      subjects:
      - kind: User
        name: ↓mallory
      # passes
      -- ClusterRoleBinding team --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
      subjects: [{kind: ServiceAccount, name: robot, namespace: ops}]
      # fails: a token to join a node would control the cluster
      -- join.yaml --
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: join}
      roleRef: {kind: ClusterRole, name: cluster-admin}
      subjects: [{kind: Group, name: ↓"system:bootstrappers"}]
      # not applicable: EKS installs its add-ons with it
      -- ClusterRoleBinding eks:addon-cluster-admin --
      roleRef: {kind: ClusterRole, name: cluster-admin}
      subjects: [{kind: User, name: "eks:addon-manager"}]
      # not applicable: it is part of a release of OpenShift
      -- ClusterRoleBinding --
      metadata.annotations: {include.release.openshift.io/self-managed-high-availability: "true"}
      roleRef: {kind: ClusterRole, name: cluster-admin}
      subjects: [{kind: ServiceAccount, name: etcd-operator, namespace: openshift-etcd-operator}]
      # fails: a second group has it
      -- ClusterRoleBinding team --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
      subjects: [{kind: Group, name: ↓shop-admins}, {kind: Group, name: cluster-admins}]
      # fails
      -- ClusterRoleBinding team --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
      subjects:
      - kind: User
        name: ↓alice
      # fails: Kubernetes defines no such group
      -- ClusterRoleBinding team --
      roleRef: {kind: ClusterRole, name: cluster-admin}
      subjects: [{kind: Group, name: ↓"system:developers"}]
      """,
    judging: \.adminGrants
  ) { grant, cluster in
    let binding = grant.binding
    guard binding.roleKind == "ClusterRole", binding.roleName == "cluster-admin" else {
      return .passes
    }
    // A RoleBinding grants it in one namespace only, but kube-system gives access to everything.
    guard binding.isClusterWide || binding.object.namespace == "kube-system" else {
      return .passes
    }
    if isOfProvider(binding) { return .notApplicable }
    // rbac/limited-deployers covers GitOps controllers.
    let subjects = binding.subjects.filter {
      !isOfKubernetes($0) && !($0.isServiceAccount && isDeployer($0.name))
        && !($0.group != nil && $0.group == grant.administrators)
    }
    guard let subject = subjects.first(where: \.isServiceAccount) ?? subjects.first else {
      return .passes
    }
    let others = subjects.count - 1
    let rest = others > 0 ? " and \(counted(others, "other subject"))" : ""
    return .fails(
      "grants cluster-admin to \(subject.described)\(rest)", at: subject.location,
      fix: fixForAdministrators(subjects)
    ).covering(places: subjects.map { $0.location }).listing(
      binding.details(of: subjects, for: binding.object)
    ).mitigated(
      by: subjects.allSatisfy(isGroupOfAdministrators)
        ? "only groups of cluster administrators have it" : nil
    )
    .mitigated(
      by: subjects.count == 1 && subject.group != nil && subject.group == grant.onlyGroup
        && isOfOperators(subject.name, in: binding)
        ? "only one group has it, apparently the one that runs the cluster" : nil
    )
    .mitigated(
      by: subjects.allSatisfy { upgradesNodes($0, in: cluster) }
        ? "the upgrade Plans run as root on the nodes anyway" : nil
    )
    .mitigated(
      by: grant.administrators == nil
        && (binding.object.name.hasSuffix("admins")
          || binding.object.name.hasSuffix("cluster-admin") && grant.users <= 3
            && subjects.allSatisfy { $0.name.holds("@") })
        && subjects.count <= 5
        && subjects.allSatisfy { isPerson($0) }
        ? "it lists only a few administrators" : nil
    )
    .mitigated(
      by: subjects.count == 1 && isPerson(subject)
        ? cluster.inputs.signOfHomeLab.map { "it lists one person, and \($0)" } : nil
    )
    .mitigated(
      by: subjects.allSatisfy { isUsedByController($0, cluster) }
        ? "a GitOps controller deploys with this account" : nil
    )
    .mitigated(
      by: subjects.map(\.name) == ["longhorn-support-bundle"]
        && cluster.workloads(runningAs: subject).isEmpty
        ? "Longhorn uses it only to collect a support bundle" : nil
    )
  }

  /// Whether a group is named for operations. Entra ID gives only numbers, so there the binding tells.
  static func isOfOperators(_ group: String, in binding: Binding) -> Bool {
    let name = group.lowercased().lastPiece(":")
    let own = binding.object.name.lowercased()
    let words = name.prefix { $0 != "@" }.pieces("-").filter { $0 != "team" }
    return ["sre", "devops", "oncall", "ops"].contains(words.last ?? "") || words == ["platform"]
      || name.pieces("-").map(\.count) == [8, 4, 4, 4, 12]
        && ["admin", "kubeadmin", "kube-admin", "cluster-admins", "aks-admin"].contains(
          where: own.hasPrefix)
  }

  /// Whether EKS, AKS, OpenShift or the Helm controller of k3s made the binding as it is, and needs or restores it.
  private static func isOfProvider(_ binding: Binding) -> Bool {
    let (object, names) = (binding.object, binding.subjects.map(\.name))
    return object.name == "eks:addon-cluster-admin" && names == ["eks:addon-manager"]
      || object.name == "aks-cluster-admin-binding" && names == ["clusterAdmin", "clusterUser"]
      || binding.subjects.allSatisfy { $0.namespace?.hasPrefix("openshift-") == true }
        && object.annotations.pairs.contains { $0.key.hasPrefix("include.release.openshift.io/") }
      || binding.subjects.allSatisfy { $0.isServiceAccount && $0.name.hasPrefix("helm-") }
        && object.metadata["uid"] != nil
        && object.annotations["objectset.rio.cattle.io/owner-gvk"]?.hasSuffix("=HelmChart") == true
  }

  /// Whether the controllers of Flux or Carvel deploy with the account, and no pod runs with it.
  static func isUsedByController(_ subject: Binding.Subject, _ cluster: Cluster) -> Bool {
    let deployers = ["Kustomization", "HelmRelease", "PackageInstall"].flatMap {
      cluster.objects($0)
    }
    return subject.isServiceAccount
      // The extension of AKS creates flux-applier.
      && (subject.name == "flux-applier"
        || deployers.contains {
          $0.spec["serviceAccountName"]?.text == subject.name
            && $0.namespace ?? subject.namespace == subject.namespace
        })
      && cluster.workloads(runningAs: subject).isEmpty
  }

  private static func isPerson(_ subject: Binding.Subject) -> Bool {
    subject.kind == "User" && !namesMachine(subject)
  }

  private static func isGroupOfAdministrators(_ subject: Binding.Subject) -> Bool {
    let name = subject.group?.lowercased() ?? ""
    return name.hasSuffix("cluster-admins")
      || name.hasSuffix("cluster-admin") && !namesMachine(subject)
  }

  private static func namesMachine(_ subject: Binding.Subject) -> Bool {
    let machines: Set<Substring> = [
      "system", "kubelet", "gserviceaccount", "ci", "bot", "deploy", "deployer", "prow",
    ]
    return !machines.isDisjoint(with: subject.name.pieces(atAnyOf: ":-_@."))
  }

  /// Groups that Kubernetes, kubeadm and OpenShift define; other rules report those that have too many
  /// members. Anyone can begin the name of a group with `system:`.
  static func isOfKubernetes(_ subject: Binding.Subject) -> Bool {
    // OpenShift's first users have these permissions in any case.
    if subject.kind == "User", ["kube:admin", "system:admin"].contains(subject.name) {
      return true
    }
    guard let group = subject.group else { return false }
    return ["system:masters", "system:cluster-admins", "kubeadm:cluster-admins"].contains(group)
      || ["system:authenticated", "system:unauthenticated", "system:serviceaccounts"].contains(
        where: group.hasPrefix)
  }
}

/// A binding, with the group that may have cluster-admin.
private struct AdminGrant: Subject {
  let binding: Binding
  /// The group that has cluster-admin, if there is exactly one.
  let onlyGroup: String?
  /// How many users have cluster-admin, in all bindings.
  let users: Int

  var administrators: String? { onlyGroup.flatMap { RBAC.namesAdministrators($0) ? $0 : nil } }
  var title: String { binding.object.title }
  var location: Location { binding.object.location }
  var apiObject: Object? { binding.object }
}

extension Cluster {
  fileprivate var adminGrants: [AdminGrant] {
    let bindings = access.ownBindings
    let subjects = bindings.filter { $0.isClusterWide && $0.roleName == "cluster-admin" }
      .flatMap(\.subjects).filter { !RBAC.isOfKubernetes($0) }
    let groups = Set(subjects.compactMap(\.group).filter { !$0.hasPrefix("system:") })
    let users = Set(subjects.filter { $0.kind == "User" }.map(\.name)).count
    let only = groups.count == 1 ? groups.first : nil
    return bindings.map { AdminGrant(binding: $0, onlyGroup: only, users: users) }
  }
}

extension Binding.Subject {
  /// `service account ops/robot`, `user alice`, `group devs`.
  var described: String {
    switch kind {
    case "ServiceAccount": "service account \(namespace.map { $0 + "/" } ?? "")\(name)"
    case "Group": "group \(name)"
    case "User": "user \(name)"
    default: name
    }
  }
}

/// Whether it is the account of the system-upgrade-controller, or of the jobs of one of its Plans.
private func upgradesNodes(_ subject: Binding.Subject, in cluster: Cluster) -> Bool {
  guard subject.isServiceAccount, subject.name != "default" else { return false }
  return cluster.objects("Plan", group: "upgrade.cattle.io").contains { plan in
    if subject.name == "system-upgrade" { return true }
    return plan.spec["serviceAccountName"]?.text == subject.name
      && plan.namespace == subject.namespace
  }
}
