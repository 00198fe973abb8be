import Text

extension RBAC {
  /// What to do about the permissions of Argo CD and Flux, by the name of a role or service account:
  /// with fewer they could not deploy everything.
  static func fixForDeployers(_ name: String) -> Fix? {
    // `argocd cluster add` makes argocd-manager in each cluster to which Argo CD deploys.
    if name.holds("argocd-application-controller") || name.holds("argocd-server")
      || name.hasPrefix("argocd-manager")
    {
      return """
        Argo CD needs this to deploy every kind of object. Keep the role, and use AppProjects to \
        limit what each application may deploy, and where. Then waive the finding.
        """
    }
    if ["kustomize-controller", "helm-controller"].contains(name) {
      return """
        Flux needs this to deploy every kind of object. Keep the binding, and let only \
        administrators write to flux-system. Set serviceAccountName in each Kustomization and \
        HelmRelease. If it deploys only to its own namespace, and that is not kube-system, name an \
        account that has cluster-admin through a RoleBinding there. The others belong in \
        flux-system, with the account kustomize-controller or helm-controller. Before you move \
        one, apply suspend: true to the old object, or Flux deletes what it has installed. Copy \
        the Secrets and ConfigMaps that it reads, and correct the namespaces in sourceRef and \
        dependsOn. In a HelmRelease, set releaseName, targetNamespace and storageNamespace to the \
        values that were in effect. When all name an account, including those in other \
        repositories, start kustomize-controller and helm-controller with \
        --default-service-account=default.
        """
    }
    if name.hasPrefix("velero") || name == "ark" {
      return """
        Velero needs this to restore every kind of object. Keep the binding, and let only \
        administrators create pods, backups and restores in its namespace. Then waive the finding.
        """
    }
    return nil
  }
}
