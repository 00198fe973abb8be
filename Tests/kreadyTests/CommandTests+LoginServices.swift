import Testing

extension CommandTests {
  @Test(arguments: [("⟨shop¦hubble-ui⟩", "/oauth2"), ("hubble-ui", "⟨/api¦/oauth2⟩")])
  func aLoginOnlyForToolsIsAuxiliary(_ guarded: String, _ path: String) throws {
    try expectPhraseInSecondVariant(loginCase(guarded, path, asked: "/oauth2"), "--all")
  }

  @Test func anAPIThatAToolAsksIsNoLoginService() throws {
    let cases = ["/api", "/outpost.goauthentik.io"].map { loginCase("hubble-ui", $0, asked: $0) }
    try expectPhraseInSecondVariant("⟨\(cases[0])¦\(cases[1])⟩", "--all")
  }

  private func loginCase(_ guarded: String, _ path: String, asked: String) -> String {
    """
    it seems to be an auxiliary service
    -- login.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: login, namespace: shop}
    spec:
      selector: {matchLabels: {app: login}}
      template:
        metadata: {labels: {app: login}}
        spec: {containers: [{name: a, image: "acme/login:1.0", ports: [{containerPort: 80}]}]}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: login, namespace: shop}
    spec: {selector: {app: login}, ports: [{port: 80}]}
    ---
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: {name: login, namespace: shop}
    spec:
      rules:
      - host: a.acme-corp.com
        http:
          paths:
          - {path: \(path), pathType: Prefix, backend: {service: {name: login, port: {number: 80}}}}
    ---
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata:
      name: guarded
      namespace: shop
      annotations: {nginx.ingress.kubernetes.io/auth-url: "https://$host\(asked)/auth"}
    spec:
      rules:
      - host: a.acme-corp.com
        http:
          paths:
          - {path: /, pathType: Prefix, backend: {service: {name: \(guarded), port: {number: 80}}}}
    """
  }
}
