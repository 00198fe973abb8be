import Inventory
import Kubernetes
import Text
import YAML

extension Observability {
  static let grafanaLogin = Rule(
    "observability/grafana-login",
    title: "Grafana makes nobody an administrator without a login",
    problem: "Everybody is an administrator of Grafana",
    severity: .high,
    why: """
      Anyone who reaches Grafana can change dashboards, alerts and users, and can query everything \
      that its data sources have. Credentials of the data sources can be sent to another address.
      """,
    fix: """
      Set org_role of anonymous users to Viewer (GF_AUTH_ANONYMOUS_ORG_ROLE), or disable anonymous \
      access and log in. Before that, check that you know the password of an administrator.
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
      """,
    judging: \.anonymousGrafanas
  ) { grafana, _ in
    guard grafana.isOpen else { return .passes }
    return .fails("gives everybody the role Admin without a login", at: grafana.place)
      .mitigated(by: grafana.isGuarded ? "its Ingress admits only known clients" : nil)
  }
}

/// Where the access of anonymous users to Grafana is set.
private struct AnonymousGrafana: ObjectSubject {
  let object: Object
  let place: Location
  let isOpen: Bool
  /// Whether clients outside the cluster have to pass a check at the Ingress.
  var isGuarded = false

  init?(_ object: Object, enabled: String?, role: String?, at place: Location) {
    guard let enabled else { return nil }
    self.object = object
    self.place = place
    // As Go's ini package reads it.
    isOpen =
      ["true", "1", "t", "yes", "y", "on"].contains(enabled.lowercased())
      && role?.lowercased() == "admin"
  }

  init?(_ workload: Workload, in cluster: Cluster) {
    let variables = workload.template.running.filter { container in
      container.image?.text.holds("grafana") == true
        || container.environment.contains { $0["name"]?.text?.hasPrefix("GF_") == true }
    }.flatMap { cluster.variables(of: $0, in: workload).all }
    func value(_ name: String) -> Node? {
      variables.last { $0.name == "GF_AUTH_ANONYMOUS_\(name)" }?.value
    }
    let role = value("ORG_ROLE")
    self.init(
      workload.object, enabled: value("ENABLED")?.text, role: role?.text,
      at: role?.location ?? workload.location)
  }

  /// Reads a `grafana.ini`.
  init?(_ object: Object, text: Node) {
    var isInSection = false
    var found: [Substring: String] = [:]
    for line in (text.text ?? "").pieces("\n") {
      let line = line.drop { $0 == " " }
      if line.hasPrefix("[") { isInSection = line.hasPrefix("[auth.anonymous]") }
      guard isInSection, let sign = line.firstIndex(of: "=") else { continue }
      let words = line[sign...].pieces(atAnyOf: " =\r")
      found[line[..<sign].prefix { $0 != " " }] = words.first.map(String.init)
    }
    self.init(object, enabled: found["enabled"], role: found["org_role"], at: text.location)
  }
}

extension Cluster {
  fileprivate var anonymousGrafanas: [AnonymousGrafana] {
    let maps = objects("ConfigMap", group: "").flatMap { map in
      map.node["data"].entries.filter { $0.value.text?.holds("[auth.anonymous]") ?? false }
        .compactMap { AnonymousGrafana(map, text: $0.value) }
    }
    let charts =
      releases.map { ($0.object, $0.values) }
      + (objects("Grafana") + objects("Application").filter { !$0.isChartRelease }).map {
        ($0, ChartValues(documents: [$0.node]))
      }
    return workloads.compactMap { AnonymousGrafana($0, in: self) } + maps + charts.flatMap(inValues)
  }

  /// The settings in the values of a chart, or in an object of Grafana's operator.
  private func inValues(of object: Object, _ values: ChartValues) -> [AnonymousGrafana] {
    let parts = values.activeParts
    let guarded: [Location] = parts.filter(Self.hasGuardedIngress).flatMap(Self.placesOfRole)
    let found: [AnonymousGrafana] = parts.flatMap { part in
      [
        (part["auth.anonymous"]["enabled"], part["auth.anonymous"]["org_role"]),
        (part["GF_AUTH_ANONYMOUS_ENABLED"], part["GF_AUTH_ANONYMOUS_ORG_ROLE"]),
      ].compactMap { enabled, role in
        (role.node ?? enabled.node).flatMap {
          AnonymousGrafana(object, enabled: enabled.text, role: role.text, at: $0.location)
        }
      }
    }
    return found.map { each in
      var grafana = each
      grafana.isGuarded = guarded.contains(each.place)
      return grafana
    }
  }

  /// Whether the only entrance in the values of Grafana's chart admits only known clients.
  private static func hasGuardedIngress(_ chart: ChartValues) -> Bool {
    let type = chart["service"]["type"].text ?? "ClusterIP"
    return type == "ClusterIP" && chart["ingress"]["enabled"].node?.bool == true
      && Labels(chart["ingress"]["annotations"].node).admitOnlyKnownClients
  }

  private static func placesOfRole(_ chart: ChartValues) -> [Location] {
    let inFile = chart["grafana.ini"]["auth.anonymous"]["org_role"]
    let inVariable = chart["env"]["GF_AUTH_ANONYMOUS_ORG_ROLE"]
    return [inFile, inVariable].compactMap { $0.node?.location }
  }
}
