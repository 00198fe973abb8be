import Testing

extension CommandTests {
  @Test func aBalancerOfTheAPINeedsTheNodesNetwork() throws {
    try expectPhraseInSecondVariant(
      """
      uses hostNetwork
      -- balancer.yaml
      apiVersion: v1
      kind: Pod
      metadata: {name: balancer, namespace: ⟨kube-system¦shop⟩}
      spec:
        hostNetwork: true
        containers: [{name: a, image: "haproxy:3.2.1"}]
      """, "--all")
  }
}
