import Testing
import Text

/// A ClusterRole has the rules of the roles that it selects.
@Suite struct AggregatedRoleTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    rbac/no-broad-groups
    -- ClusterRoleBinding --
    subjects: [{kind: Group, name: "system:authenticated"}]
    -- ClusterRole --
    aggregationRule.clusterRoleSelectors: [{matchLabels: {to: a}}, {matchLabels: {to: b}}]
    -- ClusterRole secrets --
    metadata.labels: {to: ⟨c¦b⟩}
    rules: [{apiGroups: [""], resources: [secrets], verbs: [get]}]

    rbac/leader-locks
    -- Deployment --
    spec.template.spec.serviceAccountName: watcher
    spec.template.spec.containers: [{name: a, image: "web:1", args: [--leader-elect]}]
    -- RoleBinding --
    -- ClusterRole --
    aggregationRule.clusterRoleSelectors: [{matchLabels: {to: watcher}}]
    -- ClusterRole locks --
    metadata.labels: {to: ⟨watcher¦other⟩}
    rules: [{apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get, create, update]}]

    rbac/no-broad-groups
    -- ClusterRoleBinding --
    subjects: [{kind: Group, name: "system:authenticated"}]
    -- ClusterRole --
    aggregationRule.clusterRoleSelectors: [{matchLabels: ⟨"${LABELS}"¦{}⟩}]
    -- ClusterRole secrets --
    rules: [{apiGroups: [""], resources: [secrets], verbs: [get]}]

    rbac/no-broad-groups
    -- ClusterRoleBinding --
    subjects: [{kind: Group, name: "system:authenticated"}]
    -- ClusterRole --
    metadata.labels: {to: middle}
    aggregationRule.clusterRoleSelectors: [{matchLabels: {to: watcher}}]
    -- ClusterRole middle --
    metadata.labels: {to: watcher}
    aggregationRule.clusterRoleSelectors: [{matchLabels: {to: middle}}]
    -- ClusterRole secrets --
    metadata.labels: {to: ⟨other¦middle⟩}
    rules: [{apiGroups: [""], resources: [secrets], verbs: [get]}]
    """
}
