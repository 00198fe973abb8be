import Inventory

extension Observability {
  static let grafanaLogin = Rule(
    "observability/grafana-login",
    title: "Anonymous Grafana users are not administrators",
    problem: "Anonymous users are Grafana administrators",
    severity: .high, urgency: .unguarded,
    why: """
      Anyone who can reach Grafana can change dashboards, alerts and users, and can query \
      everything in its data sources. They can also send data source credentials to another address.
      """,
    fix: """
      Set org_role for anonymous users to Viewer (GF_AUTH_ANONYMOUS_ORG_ROLE), or disable \
      anonymous access. Before you do, check that an administrator can log in: you need \
      the password, and disable_login_form must be off unless you have single sign-on.
      """,
    examples: """
      # fails
      -- Deployment grafana --
      spec.template.spec.containers:
      - name: grafana
        image: grafana/grafana:12.2.0
        env:
        - {name: GF_AUTH_ANONYMOUS_ENABLED, value: "true"}
        - {name: GF_AUTH_ANONYMOUS_ORG_ROLE, value: ↓Admin}
      # passes
      -- Deployment grafana --
      spec.template.spec.containers:
      - name: grafana
        image: grafana/grafana:12.2.0
        env:
        - {name: GF_AUTH_ANONYMOUS_ENABLED, value: "true"}
        - {name: GF_AUTH_ANONYMOUS_ORG_ROLE, value: Viewer}
      # fails, mitigated: the Ingress asks for a login
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: monitoring}
      spec:
        values:
          grafana:
            grafana.ini: {auth.anonymous: {enabled: true, org_role: ↓Admin}}
            ingress:
              enabled: true
              annotations: {nginx.ingress.kubernetes.io/auth-url: "https://login.example.com"}
      # fails, mitigated: the gateway asks for a login
      -- grafana.yaml --
      apiVersion: grafana.integreatly.org/v1beta1
      kind: Grafana
      metadata: {name: board, namespace: shop}
      spec: {config: {auth.anonymous: {enabled: "true", org_role: ↓Admin}}}
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: board, namespace: shop}
      spec: {rules: [{backendRefs: [{name: board-service, port: 3000}]}]}
      ---
      apiVersion: gateway.envoyproxy.io/v1alpha1
      kind: SecurityPolicy
      metadata: {name: login, namespace: shop}
      spec: {targetRef: {kind: HTTPRoute, name: board}, basicAuth: {users: {name: staff}}}
      """,
    further: """
      # fails
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: grafana}
      data:
        grafana.ini: ↓|
          [auth.anonymous]
          enabled = true
          org_role = Admin
          [users]
          default_theme = light
          [server]
          root_url = %(protocol)s://%(domain)s/
      # passes: anonymous access is disabled
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: grafana}
      data:
        grafana.ini: |
          [auth.anonymous]
          enabled = false
          org_role = Admin
      # fails: the variables come from a ConfigMap
      -- ConfigMap grafana --
      data: {GF_AUTH_ANONYMOUS_ENABLED: "true", GF_AUTH_ANONYMOUS_ORG_ROLE: ↓Admin}
      -- Deployment --
      spec.template.spec.containers:
      - {name: a, image: "grafana/grafana:12.0.0", envFrom: [{configMapRef: {name: grafana}}]}
      # not applicable: the chart does not install Grafana
      -- release.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: monitoring}
      spec:
        values:
          grafana: {enabled: false, grafana.ini: {auth.anonymous: {enabled: true, org_role: Admin}}}
      # fails: the Ingress is that of another program
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: monitoring}
      spec:
        values:
          grafana:
            grafana.ini: {auth.anonymous: {enabled: true, org_role: ↓Admin}}
          prometheus:
            ingress:
              enabled: true
              annotations: {nginx.ingress.kubernetes.io/auth-url: "https://login.example.com"}
      # fails: the chart writes grafana.ini from these values
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: grafana, namespace: monitoring}
      spec:
        values:
          grafana.ini:
            auth.anonymous: {enabled: true, org_role: ↓Admin}
      # not applicable: the default is a login
      -- Deployment grafana --
      spec.template.spec.containers: [{name: grafana, image: "grafana/grafana:12.2.0"}]
      """,
    judging: \.grafanaSettings, where: mentionsAnonymousUsers
  ) { grafana, _ in
    guard grafana.isOn("AUTH_ANONYMOUS_ENABLED"), let role = grafana["AUTH_ANONYMOUS_ORG_ROLE"]
    else { return .passes }
    guard role.text.lowercased() == "admin" else { return .passing(unlessUnknown: role.text) }
    return .fails("gives anonymous users the Admin role", at: role.place)
      .mitigated(by: grafana.isGuarded ? "its routes admit only known clients" : nil)
  }

  private static func mentionsAnonymousUsers(_ grafana: GrafanaSettings, in _: Cluster) -> Bool {
    grafana["AUTH_ANONYMOUS_ENABLED"] != nil
  }
}
