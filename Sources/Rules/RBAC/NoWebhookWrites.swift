import Inventory
import Kubernetes

extension RBAC {
  static let noWebhookWrites = clusterWideGrant(
    "rbac/no-webhook-writes", of: .webhooks,
    title: "No role changes arbitrary admission webhooks or policies",
    problem: "Role changes admission webhooks or policies",
    severity: .high,
    why: """
      Anyone who can change a mutating webhook can read and modify every object that is stored, \
      including Secrets and pods, and so controls the cluster. Anyone who can delete a validating \
      webhook can turn off its checks.
      """,
    fix: """
      Move update, patch and delete to a separate rule with the resourceNames of the \
      configurations that the program manages. If it creates them itself, as Kyverno does, it \
      needs the permission: waive the finding (kready explain rbac/no-webhook-writes shows how). \
      Otherwise, create them when you install it.
      """,
    aliases: [
      "CIS 5.1.12", "C-0281", "KSV-0114", "CKV_K8S_155", "control_webhooks",
      "restrict-clusterrole-mutating-validating-admission-webhooks",
    ],
    examples: """
      -- ClusterRole --
      rules:
      - ↓apiGroups: [admissionregistration.k8s.io]
        resources: [mutatingwebhookconfigurations]
        verbs: [get, list, watch, patch]
      # passes
      -- ClusterRole --
      rules:
      - apiGroups: [admissionregistration.k8s.io]
        resources: [validatingwebhookconfigurations]
        resourceNames: [cert-manager-webhook]
        verbs: [update, patch]
      -- ClusterRoleBinding --
      # passes: it writes the CA into every webhook that asks for it
      -- ClusterRole cert-manager-cainjector --
      rules:
      - apiGroups: [admissionregistration.k8s.io]
        resources: [mutatingwebhookconfigurations]
        verbs: [get, list, watch, patch]
      -- ClusterRoleBinding cainjector --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: \
      cert-manager-cainjector}
      subjects: [{kind: ServiceAccount, name: cert-manager-cainjector, namespace: cert-manager}]
      # passes: at each start it deletes its webhook and creates it again
      -- ClusterRole system:vpa-admission-controller --
      rules:
      - apiGroups: [admissionregistration.k8s.io]
        resources: [mutatingwebhookconfigurations]
        verbs: [create, delete, get, list]
      -- ClusterRoleBinding vpa --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: \
      "system:vpa-admission-controller"}
      subjects: [{kind: ServiceAccount, name: vpa-admission-controller, namespace: kube-system}]
      # passes
      -- RoleBinding --
      # fails
      -- ClusterRoleBinding --
      """, exempting: isOfAutoscaler,
    exemptingRoles: { $0.object.name.hasSuffix("cert-manager-cainjector") || isOfInstaller($0) })

  /// Whether the role is to install other programs, whose webhooks have any name: it makes their roles
  /// too, which other rules report.
  private static func isOfInstaller(_ role: Role) -> Bool {
    role.rules.contains { rule in
      rule.resourceNames.isEmpty && (rule.allows("bind") || rule.allows("escalate"))
        && rule.covers("clusterroles", in: "rbac.authorization.k8s.io")
    }
  }

  /// Whether only the admission controller of the Vertical Pod Autoscaler gets the role. It registers its
  /// webhook itself (`--register-webhook`, `selfRegistration` in its `config.go`), and no resourceNames
  /// can limit create.
  private static func isOfAutoscaler(_ binding: Binding) -> Bool {
    !binding.subjects.isEmpty
      && binding.subjects.allSatisfy {
        $0.isServiceAccount && $0.name.hasSuffix("vpa-admission-controller")
      }
  }
}
