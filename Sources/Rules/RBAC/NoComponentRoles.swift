import Inventory
import Kubernetes
import Text

extension RBAC {
  static let noComponentRoles = Rule(
    "rbac/no-component-roles",
    title: "People do not have the roles of Kubernetes components",
    problem: "People have the role of a Kubernetes component",
    severity: .high,
    why: """
      The default roles whose names begin with system: are made for components. Some of them can \
      read every Secret, create a token for any service account, or run commands in any pod.
      """,
    fix: """
      If this is the identity of a component, waive the finding. Otherwise, bind a role with only \
      the permissions that these users need, and then remove them from this binding.
      """,
    needs: [.roles],
    examples: """
      # fails
      -- ClusterRoleBinding --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:kubelet-api-admin"}
      subjects: [{kind: Group, name: ↓"oidc:developers"}]
      # passes: the API server needs it
      -- ClusterRoleBinding --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:kubelet-api-admin"}
      subjects: [{kind: User, name: kube-apiserver}]
      """,
    further: """
      # passes: the role is harmless
      -- ClusterRoleBinding --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:discovery"}
      subjects: [{kind: Group, name: "oidc:developers"}]
      # fails
      -- ClusterRoleBinding --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:kube-controller-manager"}
      subjects: [{kind: User, name: ↓ann@kubeshop.example}]
      # passes
      -- ClusterRoleBinding --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:node"}
      subjects: [{kind: Group, name: "system:nodes"}, {kind: Group, name: kubelets}]
      # not applicable
      -- ClusterRoleBinding --
      """,
    judging: \.access.ownBindings
  ) { binding, cluster in
    guard binding.isClusterWide, binding.roleName.hasPrefix("system:"), binding.namesBootstrapRole
    else { return .notApplicable }
    let people = binding.subjects.filter { isOfPeople($0) && !cluster.access.isAdministrator($0) }
    guard let first = people.first else { return .passes }
    let powers = cluster.access.powers(of: binding)
    guard
      let power = Power.allCases.first(where: {
        powers[$0] != nil && ($0.takesOver || $0 == .secrets)
      })
    else { return .passes }
    let words: String = powers[power]??.words ?? power.words
    return .fails(
      "grants \(binding.roleName) to \(first.described), which allows \(Power.reaching(words))",
      at: first.location
    ).covering(places: people.map { $0.location }).listing(
      binding.details(of: people, for: binding.object))
  }

  /// The certificate of a component can have any name, so only users with a mail address count.
  private static func isOfPeople(_ subject: Binding.Subject) -> Bool {
    let name = subject.name.lowercased()
    let machines: [Substring] = [
      "kubelet", "kubelets", "node", "nodes", "master", "masters", "apiserver", "apiservers",
    ]
    let isMachine =
      ["system:", "kubeadm:", "eks:"].contains(where: name.hasPrefix)
      || name.hasSuffix(".gserviceaccount.com") || name == "kubernetes"
      || machines.contains(name.pieces(atAnyOf: ":-_").last ?? "")
    return (subject.kind == "Group" || subject.kind == "User" && name.holds("@"))
      && !isMachine && !namesAdministrators(name)
  }
}
