import Testing
import Text

/// The Secrets of kube-system are for administrators.
@Suite struct SystemSecretTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    rbac/guarded-system-namespace
    -- Role kube-system/team --
    rules: [{apiGroups: [""], resources: [secrets], ⟨resourceNames: [notes], ¦⟩verbs: [get]}]
    -- RoleBinding kube-system/team --
    roleRef: {kind: Role, name: team}
    subjects: [{kind: Group, name: developers}]

    rbac/guarded-system-namespace mitigated
    -- Role kube-system/team --
    rules: [{apiGroups: [""], resources: [secrets], verbs: [⟨get¦get, create⟩]}]
    -- RoleBinding kube-system/team --
    roleRef: {kind: Role, name: team}
    subjects: [{kind: Group, name: developers}]
    """
}
