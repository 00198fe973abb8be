import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension RBAC {
  static let limitedDeployers = Rule(
    "rbac/limited-deployers",
    title: "GitOps controllers deploy with limited permissions",
    problem: "Controller has unrestricted permissions",
    severity: .medium,
    why: """
      Argo CD and Flux can deploy every kind of object by default. Anyone who can write to one of \
      their repositories, or create their custom resources in any namespace, therefore controls \
      the cluster.
      """,
    fix: """
      Limit what each application may deploy, and where. With Argo CD, use AppProjects. With Flux, \
      keep the binding, and let only administrators write to flux-system. Set serviceAccountName \
      in each Kustomization and HelmRelease. For those that create objects only in their own \
      namespace (other than kube-system), use an account bound to cluster-admin by a RoleBinding \
      there. Check with helm get manifest: many charts also create a ClusterRole or CRDs. The \
      others belong in flux-system, with the account kustomize-controller or helm-controller. \
      Do not move one by changing namespace in its kustomization.yaml: that renames the Namespace, \
      and Flux deletes the old one. Before you move one, apply suspend: true to the old object, or Flux deletes what it has \
      installed. Copy the Secrets and ConfigMaps that it reads, and correct the namespaces in \
      sourceRef and dependsOn. In a HelmRelease, set releaseName, targetNamespace and \
      storageNamespace to the values that were in effect. Once all Kustomizations and HelmReleases \
      specify an account, including those in other repositories, start kustomize-controller and \
      helm-controller with --default-service-account=default.
      """,
    needs: [.roles],
    examples: """
      # fails: Argo CD
      -- ClusterRole argocd-application-controller --
      rules:
      - ↓apiGroups: ["*"]
        resources: ["*"]
        verbs: ["*"]
      # passes: it may deploy only some kinds
      -- ClusterRole argocd-application-controller --
      rules: [{apiGroups: [apps], resources: [deployments], verbs: ["*"]}]
      """,
    further: """
      # fails: the account of Argo CD in another cluster
      -- ClusterRoleBinding argocd-manager --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
      subjects: [{kind: ServiceAccount, name: ↓argocd-manager, namespace: kube-system}]
      # fails: Flux
      -- ClusterRoleBinding cluster-reconciler --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
      subjects: [{kind: ServiceAccount, name: ↓kustomize-controller, namespace: flux-system}]
      # passes: each namespace deploys with its own account
      -- ClusterRoleBinding cluster-reconciler --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
      subjects: [{kind: ServiceAccount, name: kustomize-controller, namespace: flux-system}]
      -- Deployment flux-system/kustomize-controller --
      spec.template.spec.containers:
      - name: manager
        args: [--default-service-account=default]
      # not applicable: other rules report other accounts
      -- ClusterRoleBinding team --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
      subjects: [{kind: ServiceAccount, name: robot, namespace: ops}]
      # fails: the other controller still deploys as itself
      -- ClusterRoleBinding cluster-reconciler --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
      subjects:
      - {kind: ServiceAccount, name: ↓kustomize-controller, namespace: flux-system}
      - {kind: ServiceAccount, name: helm-controller, namespace: flux-system}
      -- Deployment flux-system/kustomize-controller --
      spec.template.spec.containers: [{name: manager, args: [--default-service-account=default]}]
      -- Deployment flux-system/helm-controller --
      """,
    judging: \.deployers
  ) { deployer, cluster in
    guard let place = deployer.place else { return .passes }
    // Flux then impersonates an account of the namespace, whatever its own permissions are.
    let controllers = cluster.workloads.filter { deployer.names.contains($0.name) }
    let open = controllers.first { workload in
      !workload.template.running.flatMap(\.arguments).contains {
        $0.text?.holds("--default-service-account") == true
      }
    }
    guard let name = controllers.isEmpty ? deployer.names.first : open?.name else { return .passes }
    let release = Version(deployer.object.labels["app.kubernetes.io/version"] ?? "")
    return .fails(
      "lets \(name) change every object", at: place, fix: fixForDeployers(name, release: release))
  }

  /// Whether the permissions of a program are judged here and nowhere else.
  static func isDeployer(_ name: String) -> Bool { fixForDeployers(name) != nil }
}

/// A role or a binding of Argo CD or Flux.
private struct DeployerGrant: ObjectSubject {
  let object: Object
  /// The programs that it is for.
  let names: [String]
  /// Where it gets every permission; nil if it does not.
  let place: Location?
}

extension Cluster {
  fileprivate var deployers: [DeployerGrant] {
    let roles = ownClusterRoles.filter { RBAC.isDeployer($0.object.name) }.map { role in
      DeployerGrant(
        object: role.object, names: [role.object.name],
        place: role.rules.first(where: \.grantsEverything)?.location)
    }
    let accounts = access.ownBindings.filter { $0.isClusterWide && $0.roleName == "cluster-admin" }
      .flatMap { binding in
        let own = binding.subjects.filter { $0.isServiceAccount && RBAC.isDeployer($0.name) }
        return own.prefix(1).map {
          DeployerGrant(object: binding.object, names: own.map(\.name), place: $0.location)
        }
      }
    return roles + accounts
  }
}
