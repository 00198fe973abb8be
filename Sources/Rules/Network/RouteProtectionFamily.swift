import Inventory
import Kubernetes
import Text
import YAML

/// What keeps strangers from using a route or a Service.
struct RouteProtection {
  /// It asks for a login, or admits only known addresses.
  let isGuarded: Bool
  /// Its class, hosts or address are for a private network.
  var isPrivate: Bool
  /// It has a filter or setting that may check requests.
  var mayBeGuarded: Bool
}

extension RouteProtection {
  static let none = RouteProtection(isGuarded: false, isPrivate: false, mayBeGuarded: false)

  init(_ route: Object, in cluster: Cluster) {
    let entries = route.spec?.descendants(limit: 500).flatMap(\.node.entries) ?? []
    isGuarded = route.admitsOnlyKnownClients
    isPrivate =
      route.isForStaff || Self.isPrivate(class: route.ingressClass, route.annotations)
      || Self.hasPrivateHosts(entries)
    var keys: [String] = entries.map(\.key) + route.annotations.pairs.map(\.key)
    if cluster.middlewaresAdmitEveryone(on: route) {
      keys.removeAll { $0 == "middlewares" || $0 == Object.keyOfMiddlewares }
    }
    let paths: [String?] = entries.filter { $0.key == "path" }.map {
      ($0.value["value"] ?? $0.value).text
    }
    mayBeGuarded =
      keys.contains(where: Self.mayCheck)
      || !paths.isEmpty
        && paths.allSatisfy { ["/ready", "/healthz", "/-/ready", "/-/healthy"].contains($0) }
      // A policy engine may add a login to routes with such a label.
      || route.labels.pairs.contains { $0.key.holds("oidc") || $0.key.holds("auth") }
      // A TLSOption of Traefik can ask for a client certificate.
      || route.spec["tls"]["options"].given != nil
      || route.annotations["traefik.ingress.kubernetes.io/router.tls.options"] != nil
      // OpenShift passes these on to a proxy in the pod.
      || ["reencrypt", "passthrough"].contains(route.spec["tls"]["termination"]?.text)
  }

  /// For the route that a chart makes from these values.
  init(_ ingress: ChartValues, of release: ChartRelease) {
    let annotations = Labels(ingress["annotations"].node)
    let name =
      (ingress["ingressClassName"].text ?? ingress["className"].text)
      ?? annotations["kubernetes.io/ingress.class"] ?? ""
    isGuarded = annotations.admitOnlyKnownClients
    isPrivate =
      Self.isPrivate(class: name, annotations) || Self.hasPrivateHosts(ingress.node.entries)
    // The operator of Prometheus adds `containers` to the pods.
    let hasSidecars = ["prometheus.prometheusSpec", "alertmanager.alertmanagerSpec"].contains {
      !release.values[path: $0]["containers"].items.isEmpty
    }
    mayBeGuarded =
      !release.showsAllValues || hasSidecars || ingress["annotations"].isPartlyUnknown
      || ingress["annotations"].entries.contains { Self.mayCheck($0.key) }
  }

  init(_ service: Service, in cluster: Cluster) {
    isGuarded = cluster.traffic.admitsOnlyKnownClients(service.object)
    (isPrivate, mayBeGuarded) = (service.object.isForStaff, false)
  }

  private static func isPrivate(class name: String, _ annotations: Labels) -> Bool {
    // A load balancer of AWS is internal by default.
    name == "alb"
      ? annotations["alb.ingress.kubernetes.io/scheme"] != "internet-facing"
      : name.pieces("-").contains(where: privateWords.contains)
  }

  /// Whether there are hosts among the entries, and each has a domain or subdomain for private use.
  private static func hasPrivateHosts(_ entries: [Node.Entry]) -> Bool {
    let keys = ["host", "hosts", "hostnames", "fqdn", "match", "matchRule"]
    let texts = entries.filter { keys.contains($0.key) }.flatMap { [$0.value] + $0.value.items }
    let hosts = texts.compactMap(\.string).flatMap { $0.pieces("`") }.filter { $0.holds(".") }
    return !hosts.isEmpty
      && hosts.allSatisfy { host in
        let labels = host.pieces(".")
        return ["internal", "lan", "local", "localhost", "arpa", "corp", "home"].contains(
          labels.last)
          || host.hasSuffix(".ts.net")
          || labels.dropLast(2).flatMap { $0.pieces("-") }.contains(where: privateWords.contains)
      }
  }

  private static let privateWords: Set<Substring> = [
    "internal", "int", "intra", "private", "tailscale", "vpn", "lan", "local", "corp",
  ]

  /// Whether a key or a name speaks of something that can check requests.
  static func mayCheck(_ name: String) -> Bool {
    let words: [StaticString] = [
      "auth", "middleware", "snippet", "plugin", "extensionref", "rbac-proxy", "oidc", "ipallow",
      "security-groups", "pomerium", "allow-list", "router.openshift.io/ip",
    ]
    return words.contains(where: name.lowercased().holds)
  }
}

extension Cluster {
  /// Whether a policy, a tunnel or a setting of an ingress controller may guard routes that show nothing.
  var mayGuardAllRoutes: Bool {
    let kinds = [
      "SecurityPolicy", "AuthorizationPolicy", "GCPBackendPolicy", "BackendConfig", "TrafficPolicy",
    ]
    if kinds.contains(where: { !objects($0).isEmpty }) || hasInternalBalancer { return true }
    // Cloudflare Access is set up outside the cluster.
    if workloads.contains(where: { $0.runs(["cloudflared"]) })
      || mayInstall(["cloudflared", "cloudflare-tunnel", "cloudflare-tunnel-remote"])
      || releases.contains(where: {
        let name = $0.object.name + ($0.chart ?? "")
        return name.holds("cloudflare") && !name.holds("dns")
      })
    {
      return true
    }
    let settings = [
      "global-auth-url", "whitelist-source-range", "allowlist-source-range",
      "loadBalancerSourceRanges", "middlewares",
    ]
    let values = controllerValues.flatMap { part in settings.compactMap { part[$0].node } }
    let data = objects("ConfigMap").flatMap { map in settings.compactMap { map.node["data"][$0] } }
    let arguments = controllerValues.flatMap { $0["additionalArguments"].items }
    if arguments.contains(where: { $0.text?.holds("middlewares") == true }) { return true }
    return (values + data).contains { !$0.items.isEmpty || $0.text?.isEmpty == false }
  }

  private var controllerValues: [ChartValues] {
    (releases(ofChart: "ingress-nginx") + releases(ofChart: "traefik")).flatMap(
      \.activeParts)
  }

  /// Whether an ingress controller or a Gateway gets an internal load balancer from its cloud.
  private var hasInternalBalancer: Bool {
    let ofServices = services.filter { workloads(of: $0).contains(where: \.isIngressController) }
    let annotations =
      controllerValues.map { Labels($0["annotations"].node) } + ofServices.map(\.object.annotations)
    return annotations.flatMap(\.pairs).contains { key, value in
      key.holds("load-balancer") && (key.holds("internal") || value.lowercased() == "internal")
    }
      // The regional internal load balancer of GKE.
      || objects("Gateway").contains { $0.spec["gatewayClassName"]?.text?.holds("-rilb") == true }
  }
}
