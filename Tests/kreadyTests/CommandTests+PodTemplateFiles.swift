import Testing

extension CommandTests {
  @Test func aPodWithoutNameAndContainersIsATemplate() throws {
    try expectPhraseInSecondVariant(
      """
      does not have the required field spec.containers
      -- executor.yaml
      apiVersion: v1
      kind: Pod
      metadata: {⟨labels: {app: batch}¦name: batch⟩}
      spec: {nodeSelector: {pool: batch}}
      """, "--all")
  }
}
