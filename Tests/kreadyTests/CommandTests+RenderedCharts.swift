import Testing

extension CommandTests {
  @Test func theImageOfARenderedBitnamiChartIsChangedInItsValues() throws {
    try expectPhraseInSecondVariant(
      """
      In the chart values
      -- cache.yaml
      ---
      # ⟨A cache¦Source: redis/templates/pod.yaml⟩
      apiVersion: v1
      kind: Pod
      metadata: {name: cache}
      spec:
        containers: [{name: redis, image: "bitnami/redis:7.2.4", env: [{name: BITNAMI_DEBUG, value: "false"}]}]
      """)
  }
}
