import Inventory
import Kubernetes
import Text
import YAML

extension RBAC {
  static let noNeedlessTokens = Rule(
    "rbac/no-needless-tokens",
    title: "Pods mount a service account token only when they need it",
    problem: "Pod mounts an unneeded token",
    severity: .low,
    why: """
      An attacker in the container can use the mounted token to authenticate to the Kubernetes \
      API. Applications that do not call the API do not need it.
      """,
    fix:
      "If the application does not call the Kubernetes API, set automountServiceAccountToken: false in the pod spec.",
    aliases: [
      "CIS 5.1.6", "CKV_K8S_38", "CKV_K8S_41", "C-0034", "C-0190", "C-0261", "KSV-0036",
      "asat", "AutomountServiceAccountToken", "automountServiceAccountToken",
      "POP-301", "restrict-automount-sa-token", "POD008", "default-service-account",
      "ServiceAccountName", "POP-300", "SEC015",
      "use_dedicated_service_accounts_for_each_deployment",
      "use_dedicated_service_accounts_for_each_daemon_set",
      "use_dedicated_service_accounts_for_each_stateful_set", "pod-service-account",
      "accounts_unique_service_account", "use_dedicated_service_accounts_*",
    ],
    needs: [.manifests],
    examples: """
      # fails
      -- Deployment ↓web --
      -- ClusterRoleBinding --
      subjects: [{kind: Group, name: developers}]
      # passes
      -- Deployment web --
      spec.template.spec.automountServiceAccountToken: false
      """,
    further: """
      # passes
      -- Deployment web --
      spec.template.spec.serviceAccountName: quiet
      -- ServiceAccount quiet --
      automountServiceAccountToken: false
      # passes
      -- Deployment web --
      spec.template.spec.serviceAccountName: robot
      -- ClusterRoleBinding --
      subjects: [{kind: ServiceAccount, name: robot, namespace: shop}]
      # fails, complete
      -- Deployment ↓web --
      spec.template.spec.serviceAccountName: robot
      -- ClusterRoleBinding --
      subjects: [{kind: Group, name: developers}]
      # not assessed
      -- Deployment web --
      # not assessed
      -- Deployment web --
      spec.template.spec.serviceAccountName: robot
      # not assessed, complete
      -- Deployment web --
      spec.template.spec.serviceAccountName: robot
      # not applicable: a part of a static pod without a name
      apiVersion: v1
      kind: Pod
      metadata: {}
      spec: {containers: [{name: healthcheck, image: "registry.example/healthcheck:1"}]}
      # not applicable, complete: a binding for the account has the wrong namespace
      -- ServiceAccount ops/robot --
      -- Deployment ops/web --
      spec.template.spec.serviceAccountName: robot
      -- ClusterRoleBinding --
      subjects: [{kind: ServiceAccount, name: robot, namespace: default}]
      # not applicable: the Vault agent needs the token
      -- Deployment web --
      spec.template.metadata.annotations: {vault.hashicorp.com/agent-inject: "true"}
      # not applicable: every account may read this
      -- Deployment web --
      spec.template.spec.containers: [{name: a, command: [sh, -c, kubectl get --raw /openid/v1/jwks]}]
      -- ClusterRoleBinding --
      subjects: [{kind: Group, name: developers}]
      # not applicable, complete: the program only reads the API
      -- Deployment --
      spec.template.spec.containers:
      - {name: a, image: "registry.k8s.io/kube-state-metrics/kube-state-metrics:v2.17.0"}
      # fails, complete: the pods do not name the account that is meant for them
      -- Deployment ↓web --
      -- ServiceAccount web --
      -- RoleBinding web --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
      subjects: [{kind: ServiceAccount, name: web, namespace: shop}]
      """,
    judging: \.workloads
  ) { workload, cluster in
    // The API server rejects pods without a name, so this is a fragment of a static pod.
    if workload.kind == "Pod", workload.object.name.isEmpty,
      workload.object.metadata["generateName"].given == nil
    {
      return .notApplicable
    }
    let template = workload.template
    if template.spec["automountServiceAccountToken"]?.bool == false { return .passes }
    let name = template.serviceAccountName
    let account = cluster.referenced("ServiceAccount", name, from: workload.object)
    let isForced = template.spec["automountServiceAccountToken"]?.bool == true
    if !isForced, account?.node["automountServiceAccountToken"]?.bool == false { return .passes }
    if !cluster.access.bindings(ofAccountOf: workload).isEmpty { return .passes }
    // Every account may read the discovery documents and the keys of tokens.
    let callsServer = template.containers.contains { container in
      clientsOfAPI.contains(container.image?.baseName ?? "")
        || container.arguments.contains { $0.text?.holds("kubectl ") == true }
    }
    if callsServer
      || cluster.mountedTexts(of: workload).contains(where: { $0.holds("kubernetes_sd_configs") })
    {
      return .notApplicable
    }
    // The Vault agent logs in with the token, and its injector rejects pods that have none.
    if template.annotations["vault.hashicorp.com/agent-inject"] == "true" { return .notApplicable }
    if !cluster.isWhole, cluster.bindings.isEmpty {
      return .notAssessed(missing: .roles)
    }
    // A dedicated account usually has permissions, which may be bound outside the inputs.
    if name != "default", !cluster.isWhole || cluster.bindings.isEmpty {
      return .notAssessed(missing: .roles)
    }
    // rbac/existing-service-accounts reports a binding that is meant for it.
    if cluster.access.namesOfMissingAccounts.contains(name) { return .notApplicable }
    // The account that was written for it may only be missing in its spec.
    if name != workload.name,
      cluster.referenced("ServiceAccount", workload.name, from: workload.object)?.name
        == workload.name
    {
      return .fails(
        "runs as service account \(name), although an account named after the workload exists",
        fix: """
          If the application calls the Kubernetes API, set serviceAccountName to the account named \
          after the workload. Otherwise, set automountServiceAccountToken: false in the pod spec.
          """)
    }
    return .fails("mounts the token of service account \(name), which has no role bindings")
  }

  /// Programs that do not start without a token.
  private static let clientsOfAPI: Set<String> = [
    "kubectl", "coredns", "kube-state-metrics", "metrics-server", "external-dns",
    "cluster-autoscaler",
    "prometheus-operator", "k8s-sidecar", "kube-rbac-proxy", "reloader", "descheduler",
  ]
}
