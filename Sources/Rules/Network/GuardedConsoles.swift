import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let guardedConsoles = Rule(
    "network/guarded-consoles",
    title: "Consoles that have no login of their own are behind one",
    problem: "Console is exposed without a login",
    severity: .medium,
    why: """
      Longhorn, Alertmanager, Prometheus, Hubble, Kafdrop and the Tekton Dashboard ask for no login by \
      default. Anyone who can reach the route can use them. A firewall or a login outside the cluster \
      is not visible in these files.
      """,
    fix: """
      Find out which people and programs use this route. Then require a login on it, for example with \
      oauth2-proxy, or limit it to known addresses. If something outside the cluster already does \
      this, waive the finding (see kready explain network/guarded-consoles).
      """,
    examples: """
      # fails
      -- Ingress ↓web --
      spec.defaultBackend.service: {name: longhorn-frontend, port: {number: 80}}
      # passes
      -- Ingress --
      metadata.annotations: {nginx.ingress.kubernetes.io/auth-url: "https://login.example/auth"}
      spec.defaultBackend.service: {name: longhorn-frontend, port: {number: 80}}
      # fails: the image tells what it is
      -- Deployment --
      spec.template.spec.containers: [{name: a, image: "quay.io/prometheus/alertmanager:v0.28.1"}]
      -- Service --
      spec.ports: [{port: 80}]
      -- HTTPRoute ↓web --
      spec.rules: [{backendRefs: [{name: web, port: 80}]}]
      # not applicable: its web configuration may ask for a password
      -- Deployment --
      spec.template.spec.containers:
      - {name: a, image: "prom/prometheus:v3.5.0", args: [--web.config.file=/etc/web.yml]}
      -- Service --
      spec.ports: [{port: 80}]
      -- Ingress --
      spec.defaultBackend.service: {name: web, port: {number: 80}}
      # fails
      -- release.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: longhorn}
      spec:
        chart: {spec: {chart: longhorn}}
        values: {ingress: {enabled: ↓true, host: longhorn.example.com}}
      # not applicable: only a private network knows this name
      -- HTTPRoute --
      spec: {hostnames: [hubble.home.arpa], rules: [{backendRefs: [{name: hubble-ui, port: 80}]}]}
      # not assessed: the filter may be a login
      -- HTTPRoute --
      spec.rules:
      - filters: [{type: ExtensionRef, extensionRef: {group: traefik.io, kind: Middleware, name: a}}]
        backendRefs: [{name: hubble-ui, port: 80}]
      # not assessed: the controller asks for a login on all its routes
      -- Ingress --
      spec.defaultBackend.service: {name: hubble-ui, port: {number: 80}}
      -- ConfigMap ingress-nginx-controller --
      data: {global-auth-url: "https://login.example/auth"}
      """,
    judging: routedConsoles
  ) { routed, cluster in
    if routed.isGuarded { return .passes }
    if routed.isPrivate { return .notApplicable }
    if routed.mayBeGuarded {
      return .notAssessed(missing: .other("what the proxy in front of the console checks"))
    }
    return .fails(
      "exposes \(routed.console.name) without a login, so its visitors can \(routed.console.power)",
      at: routed.place
    ).mitigated(by: cluster.inputs.isHomeLab ? "the README describes a home lab" : nil)
      .mitigated(
        by: cluster.traffic.hasOnlyPrivatePools ? "MetalLB has only private addresses" : nil)
  }

  private static func routedConsoles(_ cluster: Cluster) -> [RoutedConsole] {
    var found: [RoutedConsole] = []
    var seen: Set<Location> = []
    for (name, route) in cluster.traffic.routedNames {
      guard let console = Console(behind: name, from: route, in: cluster),
        seen.insert(route.location).inserted
      else { continue }
      found.append(RoutedConsole(console, route: route))
    }
    for console in Console.all {
      for (chart, path) in console.ingresses {
        for release in cluster.releases(ofChart: chart) {
          let ingress = release.values[path: path]
          guard let enabled = ingress["enabled"].node, enabled.bool == true else { continue }
          found.append(RoutedConsole(console, ingress, of: release, at: enabled.location))
        }
      }
    }
    if !found.isEmpty, cluster.mayGuardAllRoutes {
      for index in found.indices { found[index].mayBeGuarded = true }
    }
    return found
  }
}

/// A web interface without a login in its default settings.
///
/// Sources: longhorn.io, "Create an Ingress with Basic Authentication"; prometheus.io, "Security model";
/// the README of Kafdrop; tektoncd/dashboard, `docs/install.md`; the values of the charts.
private struct Console {
  let name: String
  /// As it reads after "its visitors can".
  let power: String
  let image: String
  /// The names that charts and operators give its Service.
  let services: [String]
  /// Charts, with the path of the Ingress in their values.
  var ingresses: [(chart: String, path: String)] = []

  static let all = [
    Console(
      name: "Longhorn", power: "delete volumes and backups", image: "longhorn-ui",
      services: ["longhorn-frontend"], ingresses: [("longhorn", "ingress")]),
    Console(
      name: "Alertmanager", power: "silence all alerts", image: "alertmanager",
      services: ["alertmanager-operated", "kube-prometheus-stack-alertmanager"],
      ingresses: [("kube-prometheus-stack", "alertmanager.ingress")]),
    Console(
      name: "Prometheus", power: "read all metrics and targets", image: "prometheus",
      services: ["prometheus-operated", "kube-prometheus-stack-prometheus"],
      ingresses: [("kube-prometheus-stack", "prometheus.ingress")]),
    Console(
      name: "Hubble", power: "watch the traffic of all pods", image: "hubble-ui",
      services: ["hubble-ui"], ingresses: [("cilium", "hubble.ui.ingress")]),
    Console(name: "Kafdrop", power: "read all messages", image: "kafdrop", services: []),
    Console(
      name: "the Tekton Dashboard", power: "read the logs of all pipelines", image: "",
      services: ["tekton-dashboard"]),
  ]
}

extension Console {
  /// nil also if the pods have a sidecar or a setting that may ask for a login.
  fileprivate init?(behind name: String, from route: Object, in cluster: Cluster) {
    let service = cluster.referenced("Service", name, from: route).flatMap(Service.init)
    let containers = service.flatMap { cluster.workloads(of: $0).first }?.template.running ?? []
    let known = Self.all.first { console in
      console.services.contains(name) || containers.contains { $0.image?.baseName == console.image }
    }
    guard let known else { return nil }
    let mayAsk = containers.contains { container in
      RoutedConsole.mayCheck(container.name + (container.image?.baseName ?? ""))
        || container.arguments.contains { $0.text?.holds("--web.config") == true }
    }
    if mayAsk { return nil }
    self = known
  }
}

/// A route to a console, or the values of a chart that make one.
private struct RoutedConsole: ObjectSubject {
  let object: Object
  let console: Console
  let place: Location?
  let isGuarded: Bool
  let isPrivate: Bool
  var mayBeGuarded: Bool

  init(_ console: Console, route: Object) {
    (object, self.console, place) = (route, console, nil)
    isGuarded = route.admitsOnlyKnownClients
    isPrivate = route.isForStaff || Self.isPrivate(route.spec)
    mayBeGuarded =
      Self.mayCheck(route.spec) || route.annotations.pairs.contains { Self.mayCheck($0.key) }
      // OpenShift passes these on to a proxy in the pod.
      || ["reencrypt", "passthrough"].contains(route.spec["tls"]["termination"]?.text)
  }

  init(_ console: Console, _ ingress: ChartValues, of release: ChartRelease, at place: Location) {
    (object, self.console, self.place) = (release.object, console, place)
    let annotations = ingress["annotations"].node
    isGuarded = Labels(annotations).admitOnlyKnownClients
    isPrivate = ingress.entries.contains { Self.isPrivate($0.value.node) }
    // The operator of Prometheus adds `containers` to the pods.
    let hasSidecars = ["prometheus.prometheusSpec", "alertmanager.alertmanagerSpec"].contains {
      !release.values[path: $0]["containers"].items.isEmpty
    }
    mayBeGuarded =
      !release.showsAllValues || hasSidecars
      || ingress["annotations"].entries.contains { Self.mayCheck($0.key) }
  }

  /// Whether a host, a class or a gateway is named for a private network.
  private static func isPrivate(_ node: Node?) -> Bool {
    (node?.descendants(limit: 500) ?? []).contains { each in
      let words = (each.node.string ?? "").pieces(atAnyOf: ".-")
      return words.contains(where: privateWords.contains) || words.suffix(2) == ["ts", "net"]
    }
  }

  private static let privateWords: Set<Substring> = [
    "internal", "int", "intra", "private", "tailscale", "vpn", "lan", "local", "localhost", "arpa",
    "corp",
  ]

  private static func mayCheck(_ node: Node?) -> Bool {
    (node?.descendants(limit: 500) ?? []).contains { each in
      each.node.entries.contains { mayCheck($0.key) }
    }
  }

  /// Whether a key or a name speaks of something that can check requests.
  static func mayCheck(_ name: String) -> Bool {
    let words: [StaticString] = [
      "auth", "middleware", "snippet", "plugin", "extensionref", "rbac-proxy", "oidc", "allow",
      "whitelist", "scheme", "security-groups", "pomerium", "access",
    ]
    return words.contains(where: name.lowercased().holds)
  }
}

extension Cluster {
  /// Whether a policy, a tunnel or a setting of an ingress controller may guard routes that show nothing.
  fileprivate var mayGuardAllRoutes: Bool {
    let kinds = [
      "SecurityPolicy", "AuthorizationPolicy", "GCPBackendPolicy", "BackendConfig", "TrafficPolicy",
    ]
    if kinds.contains(where: { !objects($0).isEmpty }) { return true }
    // Cloudflare Access is set up outside the cluster.
    if workloads.contains(where: { $0.runs(["cloudflared"]) })
      || releases.contains(where: { ($0.object.name + ($0.chart ?? "")).holds("cloudflare") })
    {
      return true
    }
    let settings = [
      "global-auth-url", "whitelist-source-range", "allowlist-source-range",
      "loadBalancerSourceRanges", "middlewares",
    ]
    let parts = (releases(ofChart: "ingress-nginx") + releases(ofChart: "traefik")).flatMap(
      \.values.activeParts)
    return settings.contains { key in
      parts.contains { $0[key].node != nil }
        || objects("ConfigMap").contains { $0.node["data"][key] != nil }
    }
  }
}
