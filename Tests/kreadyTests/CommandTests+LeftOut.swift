import Testing

/// The report names what it leaves out.
extension CommandTests {
  @Test func aKustomizationThatIsLeftOutIsNamedAsAFile() throws {
    try expectPhraseInSecondVariant(
      """
      1 kustomization file not known to be deployed: the one in b (--all-files)
      -- kustomization.yaml
      resources:
      - a
      ⟨¦# ⟩- b
      -- a/kustomization.yaml
      resources: [a.yaml]
      -- a/a.yaml
      {apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: a, image: "a:1"}]}}
      -- b/kustomization.yaml
      resources: [b.yaml]
      -- b/b.yaml
      {apiVersion: v1, kind: Pod, metadata: {name: b}, spec: {containers: [{name: b, image: "b:1"}]}}
      """)
  }
}
