import Testing
import Text

/// An `In` expression with one value means the same as an entry of `matchLabels`.
@Suite struct SelectorExpressionTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    disruption/matches-something
    -- PodDisruptionBudget --
    spec.selector: {matchExpressions: [{key: app, operator: In, values: [⟨db¦other⟩]}]}
    spec.maxUnavailable: 1
    -- db.yaml --
    apiVersion: postgresql.cnpg.io/v1
    kind: Cluster
    metadata: {name: db, namespace: shop}

    disruption/matches-something
    -- StatefulSet --
    -- PodDisruptionBudget --
    spec.selector:
      matchExpressions: [{key: statefulset.kubernetes.io/pod-name, operator: In, values: [⟨web¦db⟩-0]}]
    spec.maxUnavailable: 1

    pods/database-authentication mitigated
    -- NetworkPolicy --
    spec.podSelector: {matchExpressions: [{key: cnpg.io/cluster, operator: In, values: [⟨db¦other⟩]}]}
    -- db.yaml --
    apiVersion: postgresql.cnpg.io/v1
    kind: Cluster
    metadata: {name: db, namespace: shop}
    spec: {postgresql: {pg_hba: [host all all 0.0.0.0/0 trust]}}
    """
}
