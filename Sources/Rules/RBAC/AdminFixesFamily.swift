import Kubernetes

extension RBAC {
  /// What to do about service accounts that have cluster-admin; nil if users or groups are among them.
  static func fixForAdministrators(_ subjects: [Binding.Subject]) -> Fix? {
    let accounts = subjects.filter(\.isServiceAccount)
    guard accounts.count == subjects.count else { return nil }
    if accounts.allSatisfy({ $0.name == "default" }) {
      return """
        Every pod in the namespace that sets no serviceAccountName has these permissions. Give each \
        pod or pipeline that uses the Kubernetes API its own service account, with only the \
        permissions it needs. Test them, and then remove the default account from the binding.
        """
    }
    return """
      If the account deploys or restores the whole cluster, waive the finding. Otherwise, bind \
      it to a role with only the permissions it uses; for a pipeline, the edit \
      role in the namespaces that it deploys to is often enough, but do not grant it where \
      other accounts have more rights, as in kube-system, flux-system or argocd. \
      Test the new binding, and then remove the account from the old \
      one.
      """
  }
}
