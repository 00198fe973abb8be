import Inventory
import Kubernetes
import Text
import YAML

extension RBAC {
  static let permittedCommands = Rule(
    "rbac/permitted-commands",
    title: "Pods that run kubectl have the permissions for their commands",
    problem: "Missing permission for a kubectl command",
    severity: .high, urgency: .broken,
    why: """
      In a pod, kubectl acts as the pod's service account, and fails with Forbidden if no role allows \
      the request. A scheduled backup or restart then never happens, often unnoticed.
      """,
    fix: """
      First check that the commands should run: they may never have worked. Then give the pod its own \
      service account, and bind a Role with the permissions that they need.
      """,
    needs: [.manifests],
    examples: """
      -- Deployment web --
      spec.template.spec.serviceAccountName: watcher
      spec.template.spec.containers:
      - {name: web, command: [↓kubectl, scale, deployment/shop, --replicas=0]}
      -- RoleBinding --
      # fails, complete: scaling has a subresource of its own
      -- ClusterRole --
      rules: [{apiGroups: [apps], resources: [deployments], verbs: [get, patch]}]
      # passes
      -- ClusterRole --
      rules: [{apiGroups: [apps], resources: [deployments, deployments/scale], verbs: [get, patch]}]
      """,
    further: """
      # not assessed: the file decides which permissions are needed
      -- Deployment web --
      spec.template.spec.serviceAccountName: watcher
      spec.template.spec.containers: [{name: web, command: [kubectl, apply, -f, /manifests]}]
      -- ClusterRole --
      # not assessed: xargs runs a second command
      -- Deployment web --
      spec.template.spec.serviceAccountName: watcher
      spec.template.spec.containers:
      - {name: web, command: [sh, -c, "kubectl get pods -o name | xargs kubectl delete"]}
      -- ClusterRole --
      rules: [{apiGroups: [""], resources: [pods], verbs: [get, list]}]
      # fails, complete: only another command may fail
      -- Deployment web --
      spec.template.spec.serviceAccountName: watcher
      spec.template.spec.containers:
      - name: web
        command:
        - sh
        - -c
        - |
          mkdir /tmp/work || true
          ↓kubectl delete pod web-0
      -- ClusterRole --
      rules: [{apiGroups: [""], resources: [pods], verbs: [get, list]}]
      # fails, complete: the role is for another name
      -- ClusterRole --
      rules: [{apiGroups: [apps], resources: [deployments/scale], resourceNames: [shop-prod], verbs: [patch]}]
      # passes
      -- ClusterRole --
      rules: [{apiGroups: [apps], resources: [deployments/scale], resourceNames: [shop], verbs: [patch]}]
      """,
    judging: \.workloads
  ) { workload, cluster in
    let calls = KubectlCall.all(of: workload, in: cluster)
    guard let first = calls.first, !cluster.isParked(workload),
      workload.spec["suspend"]?.bool != true
    else { return .notApplicable }
    if cluster.access.mountsToken(workload) == false {
      let hasOwnToken = workload.template.volumes.contains {
        ($0["projected"] ?? $0["secret"]) != nil
      }
      return hasOwnToken
        ? .notApplicable
        : .fails(
          "runs kubectl \(first.name) without a service account token", at: first.location,
          fix: "If the command should run, set automountServiceAccountToken: true in the pod spec.")
    }
    let name = workload.template.serviceAccountName
    let bindings = cluster.access.bindings(reaching: workload).filter {
      !$0.isLabelledBootstrap || $0.subjects.contains(where: \.isServiceAccount)
    }
    let rules = bindings.map { cluster.access.rules(grantedBy: $0) ?? [] }
    let isDefined = cluster.referenced("ServiceAccount", name, from: workload.object) != nil
    let isGathered = bindings.compactMap(cluster.access.role).contains {
      $0.object.node["aggregationRule"] != nil || $0.object.node["rules"]?.holdsUnknown == true
    }
    let allDenied = calls.filter { call in
      !zip(bindings, rules).contains { permits(call, of: workload, $0, $1) }
    }
    guard let denied = allDenied.first(where: { !$0.mayFail }) ?? allDenied.first else {
      return KubectlCall.areAll(calls, of: workload)
        ? .passes : .notAssessed(missing: .other("the objects that kubectl works on"))
    }
    guard cluster.isWhole ? !cluster.bindings.isEmpty : isDefined || name == "default",
      !isGathered, !rules.contains(where: \.isEmpty), !mayBeBoundUnseen(in: cluster)
    else { return .notAssessed(missing: .roles) }
    let hasOwnRoles = !cluster.access.bindings(ofAccountOf: workload).isEmpty
    var lack = "has no role bindings"
    var fix: Fix?
    if hasOwnRoles || !bindings.isEmpty, let request = denied.request {
      let place = denied.namespace.flatMap {
        $0.holds("$") ? nil : $0 == "*" ? " in all namespaces" : " in namespace \($0)"
      }
      let hasNames = rules.joined().contains { !$0.resourceNames.isEmpty }
      let target = denied.objectName.flatMap { hasNames ? " named \($0)" : nil } ?? ""
      if !target.isEmpty {
        fix =
          "Allow the request for this name in the role's rules and resourceNames, or correct the name in the command. kustomize does not add its namePrefix or nameSuffix to a script."
      }
      lack = "may not \(request.verbs[0]) \(request.resource)\(target)\(place ?? "")"
    }
    return Verdict.fails(
      "runs kubectl \(denied.name), but its service account \(name) \(lack)", at: denied.location,
      related: bindings.prefix(3).map {
        Related("a binding of the account", at: $0.object.location)
      }, fix: fix
    ).mitigated(
      by: cluster.isWhole || hasOwnRoles && name != "default"
        ? nil : "a binding outside the input may allow it"
    ).mitigated(by: denied.mayFail ? "the script may not depend on it" : nil)
  }

  /// Whether a chart's values have bindings, or a variable chooses the subject of one.
  private static func mayBeBoundUnseen(in cluster: Cluster) -> Bool {
    ["RoleBinding", "ClusterRoleBinding"].contains(where: cluster.valuesContain)
      || cluster.bindings.contains { binding in
        binding.object.node["subjects"].items.flatMap(\.entries).contains {
          $0.value.isUnknown || hasPlaceholder($0.value.text ?? "")
        }
      }
  }

  /// Whether the rules that the binding grants may allow the call.
  private static func permits(
    _ call: KubectlCall, of workload: Workload, _ binding: Binding, _ rules: [PolicyRule]
  ) -> Bool {
    guard let request = call.request else { return true }
    if !binding.isClusterWide, ["nodes", "persistentvolumes"].contains(request.resource) {
      return false
    }
    if !binding.isClusterWide, let own = binding.object.namespace, !hasPlaceholder(own),
      let wanted = call.namespace ?? workload.namespace, !wanted.holds("$"),
      !hasPlaceholder(wanted),
      own != wanted, request.resource != "namespaces"
    {
      return false
    }
    return rules.contains {
      $0.covers(request.resource, in: request.group) && request.verbs.contains(where: $0.allows)
        && mayInclude($0.resourceNames, call.objectName)
    }
  }

  /// A name with capitals is a placeholder: no object can have it.
  private static func mayInclude(_ resourceNames: [String], _ name: String?) -> Bool {
    guard let name, !resourceNames.isEmpty else { return true }
    return resourceNames.contains {
      $0 == name || hasPlaceholder($0) || $0.contains(where: \.isUppercase)
    }
  }
}
