import Testing
import Text

/// Roles other than edit and admin open kube-system too.
@Suite struct SystemNamespaceRoleTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    rbac/guarded-system-namespace
    -- ClusterRole team --
    rules: [{apiGroups: [apps], resources: [daemonsets], verbs: [⟨get¦patch⟩]}]
    -- ClusterRoleBinding team --
    roleRef: {kind: ClusterRole, name: team}
    subjects: [{kind: Group, name: developers}]

    rbac/guarded-system-namespace
    -- Role kube-system/team --
    rules: [{apiGroups: [apps], resources: [daemonsets], verbs: [⟨get¦patch⟩]}]
    -- RoleBinding kube-system/team --
    roleRef: {kind: Role, name: team}
    subjects: [{kind: Group, name: developers}]

    rbac/guarded-system-namespace
    -- Role kube-system/team --
    rules: [{apiGroups: [""], resources: [configmaps], resourceNames: [⟨notes¦aws-auth⟩], verbs: [update]}]
    -- RoleBinding kube-system/team --
    roleRef: {kind: Role, name: team}
    subjects: [{kind: Group, name: developers}]
    """
}
