import Inventory
import Kubernetes

extension RBAC {
  static let bindingsWithinNamespace = Rule(
    "rbac/bindings-within-namespace",
    title: "Service accounts have no sensitive permissions in other namespaces",
    problem: "Service account has permissions in another namespace",
    severity: .low,
    why: """
      Anyone who can create pods in the service account's namespace can access Secrets and pods in \
      the other namespace. This is easy to miss, because the binding is not in the account's \
      namespace.
      """,
    fix: """
      If the account belongs to a controller that is meant to work in this namespace, keep the \
      binding and waive the finding. \
      Otherwise, use a service account in the same namespace, or limit the role to reading the \
      resources that the account needs.
      """,
    aliases: ["RBAC008", "pod-role-bindings"],
    needs: [.roles],
    examples: """
      # fails
      -- RoleBinding shop/robot --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
      subjects:
      - kind: ServiceAccount
        name: ↓robot
        namespace: bank
      # passes
      -- RoleBinding shop/robot --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
      subjects: [{kind: ServiceAccount, name: robot, namespace: shop}]
      """,
    further: """
      # passes
      -- RoleBinding shop/robot --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
      subjects: [{kind: ServiceAccount, name: robot, namespace: bank}]
      # passes: controllers in kube-system serve all namespaces
      -- RoleBinding shop/robot --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
      subjects: [{kind: ServiceAccount, name: robot, namespace: kube-system}]
      # not assessed
      -- RoleBinding shop/robot --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: deployers}
      subjects: [{kind: ServiceAccount, name: robot, namespace: bank}]
      """,
    judging: \.accountBindings
  ) { binding, cluster in
    guard !binding.isClusterWide, let own = binding.object.namespace else {
      return .notApplicable
    }
    let foreign = binding.subjects.first { subject in
      guard subject.isServiceAccount, let other = subject.namespace else { return false }
      return other != own && other != "kube-system"
    }
    guard let foreign else { return .passes }
    if cluster.access.role(of: binding) == nil, !Role.isBuiltInName(binding.roleName) {
      return .notAssessed(missing: .roles)
    }
    let risky: [Power] = [.everything, .escalation, .tokens, .exec, .podCreation, .secrets]
    let powers = cluster.access.powers(of: binding)
    guard let power = risky.first(where: { powers[$0] != nil }) else { return .passes }
    let words = powers[power]??.words ?? power.words
    return .fails(
      "grants \(words) in \(own) to \(foreign.described)", at: foreign.location)
  }
}
