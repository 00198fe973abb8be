import Inventory
import Kubernetes
import Text
import YAML

extension RBAC {
  static let noWebhookWrites = clusterWideGrant(
    "rbac/no-webhook-writes", of: .webhooks,
    title: "No role can change arbitrary admission webhooks or policies",
    problem: "Role can change admission webhooks or policies",
    severity: .high,
    why: """
      Anyone who can change a mutating webhook can read and modify every object being stored, \
      including Secrets and pods, and therefore controls the cluster. Anyone who can delete a \
      validating webhook can turn off its checks.
      """,
    fix: """
      If the application creates its webhook configurations at runtime, as Kyverno does, it needs \
      the permission: waive the finding. Otherwise, remove any create verb, and move update, patch \
      and delete to a separate rule with resourceNames. List all configurations that this service \
      account manages, including those of add-ons, by their names in the cluster: kustomize does \
      not add its namePrefix here.
      """,
    aliases: [
      "CIS 5.1.12", "C-0281", "KSV-0114", "CKV_K8S_155", "control_webhooks",
      "restrict-clusterrole-mutating-validating-admission-webhooks",
    ],
    traits: [.design],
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
      # fails, mitigated: the role can change only validating webhooks, and the application has its own
      -- ClusterRole --
      rules:
      - ↓apiGroups: [admissionregistration.k8s.io]
        resources: [validatingwebhookconfigurations]
        verbs: [get, update]
      -- ClusterRoleBinding --
      subjects: [{kind: ServiceAccount, name: guard-admission, namespace: guard}]
      -- ValidatingWebhookConfiguration guard --
      webhooks: [{name: guard.example.com, clientConfig: {service: {name: guard, namespace: guard}}}]
      # fails, mitigated: only Kyverno or KubeVirt has the role
      -- ClusterRoleBinding --
      subjects: [{kind: ServiceAccount, name: kyverno-admission-controller, namespace: kyverno}]
      # fails, mitigated: the role exists only while a Helm hook runs
      -- ClusterRole --
      metadata.annotations: {helm.sh/hook: post-install, helm.sh/hook-delete-policy: hook-succeeded}
      rules:
      - ↓apiGroups: [admissionregistration.k8s.io]
        resources: [mutatingwebhookconfigurations]
        verbs: [get, update]
      -- ClusterRoleBinding --
      # fails, mitigated: an operator creates the webhooks of the components that it installs
      -- ClusterRole --
      rules:
      - ↓{apiGroups: [admissionregistration.k8s.io], resources: ["*"], verbs: [create]}
      - {apiGroups: [rbac.authorization.k8s.io, apps, nmstate.io], resources: ["*"], verbs: [create, update]}
      -- ClusterRoleBinding --
      subjects: [{kind: ServiceAccount, name: nmstate-operator, namespace: shop}]
      -- Deployment nmstate-operator --
      spec.template.spec.serviceAccountName: nmstate-operator
      # not assessed: rbac/no-wildcard-roles reports this role
      -- ClusterRole --
      rules: [{apiGroups: ["*"], resources: ["*"], verbs: ["*"]}]
      -- ClusterRoleBinding --
      # fails
      -- ClusterRole --
      rules: [↓{apiGroups: [admissionregistration.k8s.io], resources: ["*"], verbs: [delete]}]
      -- ClusterRoleBinding --
      """, exempting: isOfAutoscaler,
    exemptingRoles: { $0.object.name.hasSuffix("cert-manager-cainjector") || isOfInstaller($0) },
    mitigating: {
      registersItself($1) ?? updatesItself($0, $1, $2) ?? endsWithHook($0, $2)
        ?? needOfInstallingOperator($0, $1, $2)
    })

  /// Charts give such a role to the Job that writes the CA into their webhooks.
  private static func endsWithHook(_ role: Role, _ cluster: Cluster) -> String? {
    let annotations = role.object.annotations
    // In what kustomize has built, only Argo CD runs hooks (argo-cd.readthedocs.io, "Helm Hooks").
    let isBuilt = role.object.file.origins != nil
    return !role.object.isFromCluster && (!isBuilt || cluster.hasOnlyArgo)
      && annotations["helm.sh/hook"] != nil
      && annotations["helm.sh/hook-delete-policy"]?.holds("hook-succeeded") == true
      ? "\(isBuilt ? "Argo CD" : "Helm") deletes the role after its hook" : nil
  }

  /// These programs create their webhook configurations when they run, or fill in their rules.
  private static func registersItself(_ bindings: [Binding]) -> String? {
    bindings.flatMap(\.subjects).allSatisfy {
      $0.isServiceAccount
        && ([
          "kyverno", "tekton-triggers-", "openebs-", "argo-events-webhook", "vpa-admission-",
          "vertical-pod-autoscaler-admission-",
        ].contains(
          where: $0.name.hasPrefix)
          || ["kubevirt-operator", "cdi-operator", "crossplane"].contains($0.name))
    } ? "the application registers its own webhooks" : nil
  }

  /// Programs write their CA into their own webhook. Validating webhooks can change no object, and a
  /// program with a mutating webhook changes objects in any case.
  private static func updatesItself(_ role: Role, _ bindings: [Binding], _ cluster: Cluster)
    -> String?
  {
    let rules = role.rules.filter { $0.grant(of: .webhooks) != nil }
    let onlyValidates = rules.allSatisfy { $0.resources == ["validatingwebhookconfigurations"] }
    guard onlyValidates || !rules.contains(where: { $0.allows("create") || $0.allows("delete") })
    else { return nil }
    if !onlyValidates { return servesMutatingWebhook(bindings, cluster) ? ownWebhook : nil }
    let homes = cluster.objects("ValidatingWebhookConfiguration").flatMap {
      $0.node["webhooks"].items
    }
    .map { $0["clientConfig"]["service"] }
    let areOwners = bindings.flatMap(\.subjects).allSatisfy { subject in
      subject.isServiceAccount
        && homes.contains {
          $0["namespace"]?.text == subject.namespace
            && $0["name"]?.text?.pieces("-").first == subject.name.pieces("-").first
        }
    }
    return areOwners ? ownWebhook : nil
  }

  private static let ownWebhook = "the application needs to update its own webhook"

  private static func servesMutatingWebhook(_ bindings: [Binding], _ cluster: Cluster) -> Bool {
    let servers = cluster.traffic.admissionWebhooks
      .filter { $0.object.kind == "MutatingWebhookConfiguration" }.flatMap(cluster.traffic.backends)
    return bindings.flatMap(\.subjects).allSatisfy { subject in
      subject.isServiceAccount
        && servers.contains {
          $0.namespace == subject.namespace
            && $0.template.serviceAccountName == subject.name
        }
    }
  }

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
