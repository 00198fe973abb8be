import Testing

/// `kubectl get all` lists no LimitRanges.
extension CommandTests {
  @Test func podsShowTheDefaultsOfTheirNamespace() throws {
    try expectPhraseInSecondVariant(
      """
      scales on CPU utilization, but
      -- all.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web, namespace: shop, uid: a, resourceVersion: "1"}
      spec:
        selector: {matchLabels: {app: web}}
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: a, image: "a:1"}]}}
      ---
      apiVersion: autoscaling/v1
      kind: HorizontalPodAutoscaler
      metadata: {name: web, namespace: shop}
      spec:
        scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
        maxReplicas: 3
        targetCPUUtilizationPercentage: 70
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: a
        namespace: shop
        annotations:
          kubernetes.io/limit-ranger: "LimitRanger plugin set: ⟨cpu, ¦⟩memory request for container a"
      spec: {containers: [{name: a, image: "a:1", resources: {requests: {cpu: 1, memory: 1Gi}}}]}
      """)
  }
}
