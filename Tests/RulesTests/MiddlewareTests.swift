import Testing

/// A console counts as open only if the input shows that none of its Middlewares checks clients.
@Suite struct MiddlewareTests {
  private static let routes = [
    """
    apiVersion: traefik.io/v1alpha1
    kind: IngressRoute
    metadata: {name: metrics, namespace: shop}
    spec:
      routes:
      - services: [{name: prometheus-operated}]
        middlewares: [{name: first, namespace: edge}]
    """,
    """
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata:
      name: metrics
      namespace: shop
      annotations: {traefik.ingress.kubernetes.io/router.middlewares: edge-first@kubernetescrd}
    spec: {defaultBackend: {service: {name: prometheus-operated, port: {number: 9090}}}}
    """,
  ]

  @Test func aClientCertificateMayGuardIt() throws {
    try Variants.expectOnlySecondToFail(
      """
      network/guarded-consoles
      apiVersion: traefik.io/v1alpha1
      kind: IngressRoute
      metadata: {name: metrics, namespace: shop}
      spec:
        routes: [{services: [{name: prometheus-operated}]}]
        tls: {⟨options: {name: clients}¦secretName: metrics⟩}
      """)
  }

  @Test(
    arguments: routes,
    [
      "metadata: {name: first, namespace: edge}, spec: {⟨basicAuth: {secret: a}¦compress: {}⟩}",
      "metadata: {name: first, namespace: ⟨other¦edge⟩}, spec: {redirectScheme: {scheme: https}}",
      "metadata: {name: first, namespace: edge}, spec: {chain: {middlewares: [{name: ⟨first¦zip⟩}]}}",
    ])
  func onlyHarmlessOnesLeaveAConsoleOpen(_ route: String, _ middleware: String) throws {
    try Variants.expectOnlySecondToFail(
      """
      network/guarded-consoles
      \(route)
      ---
      {apiVersion: traefik.io/v1alpha1, kind: Middleware, \(middleware)}
      ---
      apiVersion: traefik.io/v1alpha1
      kind: Middleware
      metadata: {name: zip, namespace: edge}
      spec: {compress: {}}
      """)
  }
}
