import Testing

extension CommandTests {
  @Test func aSampleBesideApplicationsDoesNotBlock() throws {
    try anExcuseCoversOnlyTheFirstVariant(
      """
      NOT READY
      -- all.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web, namespace: shop}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            containers:
            - name: web
              image: ⟨istio/examples-helloworld-v1¦shop/web⟩:1.0.0
              ports: [{containerPort: 5000}]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: web, namespace: shop}
      spec: {type: LoadBalancer, selector: {app: web}, ports: [{port: 80, targetPort: 5000}]}
      ---
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: store, namespace: shop}
      spec:
        interval: 1h
        chart: {spec: {chart: store, version: 1.0.0, sourceRef: {kind: HelmRepository, name: shop}}}
      """)
  }
}
