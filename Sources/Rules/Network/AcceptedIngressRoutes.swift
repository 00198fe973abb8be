import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let acceptedIngressRoutes = Rule(
    "network/accepted-ingress-routes",
    title: "IngressRoutes match Traefik's version and settings",
    problem: "Traefik does not accept the IngressRoute",
    severity: .high, urgency: .broken,
    why: """
      The API server accepts the IngressRoute, but Traefik drops the route and reports it only in its log. \
      Requests fail with 404.
      """,
    fix: """
      Correct the IngressRoute, or change the Traefik chart values.
      """,
    examples: """
      -- traefik.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: traefik, namespace: traefik}
      spec:
        chart: {spec: {chart: traefik, version: 37.1.0, sourceRef: {kind: HelmRepository, name: charts}}}
      # passes
      -- route.yaml --
      apiVersion: traefik.io/v1alpha1
      kind: IngressRoute
      metadata: {name: web, namespace: shop}
      spec:
        entryPoints: [websecure]
        routes:
        - match: "Host(`shop.example`)"
          kind: Rule
          services: [{name: web, port: 80}]
      # fails: the syntax of version 2
      -- route.yaml --
      apiVersion: traefik.io/v1alpha1
      kind: IngressRoute
      metadata: {name: web, namespace: shop}
      spec:
        entryPoints: [websecure]
        routes:
        - match: ↓"Host(`a.example`, `b.example`)"
          kind: Rule
          services: [{name: web, port: 80}]
      """,
    further: """
      # passes: version 2 is installed
      -- traefik.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: traefik, namespace: traefik}
      spec:
        chart: {spec: {chart: traefik, version: 27.0.2, sourceRef: {kind: HelmRepository, name: charts}}}
      -- route.yaml --
      apiVersion: traefik.io/v1alpha1
      kind: IngressRoute
      metadata: {name: web, namespace: shop}
      spec:
        entryPoints: [websecure]
        routes:
        - match: "Host(`a.example`, `b.example`)"
          kind: Rule
          services: [{name: web, port: 80}]
      # fails: no such entry point
      -- route.yaml --
      apiVersion: traefik.io/v1alpha1
      kind: IngressRoute
      metadata: {name: web, namespace: shop}
      spec:
        entryPoints: [↓https]
        routes:
        - match: "Host(`shop.example`)"
          kind: Rule
          services: [{name: web, port: 80}]
      # passes
      -- traefik.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: traefik, namespace: traefik}
      spec:
        chart: {spec: {chart: traefik, version: 37.1.0, sourceRef: {kind: HelmRepository, name: charts}}}
        values: {ports: {https: {port: 9443}}}
      -- route.yaml --
      apiVersion: traefik.io/v1alpha1
      kind: IngressRoute
      metadata: {name: web, namespace: shop}
      spec:
        entryPoints: [https]
        routes:
        - match: "Host(`shop.example`)"
          kind: Rule
          services: [{name: web, port: 80}]
      # fails: another namespace
      -- route.yaml --
      apiVersion: traefik.io/v1alpha1
      kind: IngressRoute
      metadata: {name: web, namespace: shop}
      spec:
        entryPoints: [websecure]
        routes:
        - match: "Host(`shop.example`)"
          kind: Rule
          services: [{name: web, port: 80}]
          middlewares: [{name: limit, namespace: ↓edge}]
      # passes
      -- traefik.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: traefik, namespace: traefik}
      spec:
        chart: {spec: {chart: traefik, version: 37.1.0, sourceRef: {kind: HelmRepository, name: charts}}}
        values: {providers: {kubernetesCRD: {allowCrossNamespace: true}}}
      -- route.yaml --
      apiVersion: traefik.io/v1alpha1
      kind: IngressRoute
      metadata: {name: web, namespace: shop}
      spec:
        entryPoints: [websecure]
        routes:
        - match: "Host(`shop.example`)"
          kind: Rule
          services: [{name: web, port: 80}]
          middlewares: [{name: limit, namespace: edge}]
      # not assessed: a flag may permit it
      -- traefik.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: traefik, namespace: traefik}
      spec:
        chart: {spec: {chart: traefik, version: 37.1.0, sourceRef: {kind: HelmRepository, name: charts}}}
        values: {additionalArguments: [--providers.kubernetescrd.allowCrossNamespace]}
      -- route.yaml --
      apiVersion: traefik.io/v1alpha1
      kind: IngressRoute
      metadata: {name: web, namespace: shop}
      spec:
        entryPoints: [websecure]
        routes:
        - match: "Host(`shop.example`)"
          kind: Rule
          services: [{name: web, port: 80}]
          middlewares: [{name: limit, namespace: edge}]
      # not assessed: it is for another Traefik
      -- route.yaml --
      apiVersion: traefik.io/v1alpha1
      kind: IngressRoute
      metadata: {name: web, namespace: shop, annotations: {kubernetes.io/ingress.class: external}}
      spec:
        entryPoints: [https]
        routes: [{match: "Host(`shop.example`)", kind: Rule}]
      # passes
      -- route.yaml --
      apiVersion: traefik.io/v1alpha1
      kind: IngressRoute
      metadata: {name: web, namespace: shop}
      spec:
        entryPoints: [websecure]
        routes: [{match: "Host(`shop.example`)", kind: Rule, middlewares: [{name: auth@file, namespace: edge}]}]
      # not assessed: the release may be in another cluster
      -- route.yaml --
      apiVersion: traefik.io/v1alpha1
      kind: IngressRoute
      metadata: {name: web, namespace: shop}
      spec:
        entryPoints: [https]
        routes: [{match: "Host(`shop.example`)", kind: Rule}]
      -- argo.yaml --
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: edge, namespace: shop}
      spec: {destination: {name: edge}}
      ---
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: core, namespace: shop}
      spec: {destination: {name: core}}
      # fails: one parenthesis too many
      -- route.yaml --
      apiVersion: traefik.io/v1alpha1
      kind: IngressRoute
      metadata: {name: web, namespace: shop}
      spec: {routes: [{kind: Rule, match: ↓"Host(`a.example`) && (PathRegexp(`/(a`)))"}]}
      """,
    judging: ingressRoutes
  ) { route, cluster in
    // Rules are expressions of Go, in which single quotes are for one character.
    for rule in route.spec["routes"].items {
      guard let match = rule["match"], let text = match.text, text.holds("('"), !text.holds("`"),
        !text.holds("\"")
      else { continue }
      return .fails(
        "has a rule with single quotes, which Traefik cannot parse", at: match.location,
        fix: "Use backticks: Host(`shop.example.com`).", whateverValue: true)
    }
    if let match = route.spec["routes"].items.compactMap({ $0["match"] }).first(where: isUnbalanced)
    {
      return .fails(
        "has a rule with unbalanced parentheses, which Traefik cannot parse", at: match.location,
        fix: "Give each opening parenthesis one closing parenthesis.")
    }
    let unknown = Verdict.notAssessed(missing: .other("the Traefik settings"))
    guard let release = cluster.onlyRelease(of: "traefik"), !cluster.hasOtherTraefik else {
      return unknown
    }
    let values = release.values
    let provider = values["providers"]["kubernetesCRD"]
    let wanted =
      route.spec["ingressClassName"]?.text ?? route.annotations["kubernetes.io/ingress.class"]
    let served = provider["ingressClass"].text ?? ""
    guard !provider.isOff, provider["labelSelector"].text ?? "" == "",
      provider["namespaces"].items.isEmpty,
      wanted ?? "" == served || served.isEmpty && wanted == "traefik"
    else { return unknown }
    // Flags, variables and a file can replace what the chart sets.
    let extras: [String] = ["additionalArguments", "globalArguments", "env"].flatMap { key in
      values[key].items.compactMap { ($0.text ?? $0["name"].text)?.lowercased() }
    }
    let signs: [StaticString] = ["crossnamespace", "syntax", "configfile", "address"]
    guard values["envFrom"].items.isEmpty,
      !extras.contains(where: { text in signs.contains { text.holds($0) } })
    else { return unknown }
    let chart = [Related("the Traefik release", at: release.location)]
    let usual = ["web", "websecure", "traefik", "metrics"]
    let points = route.spec["entryPoints"].items
    // One that exists is enough.
    if let first = points.first,
      points.allSatisfy({ point in
        !point.isUnknown && !usual.contains(point.text ?? "")
          && !values["ports"].entries.contains { $0.key.lowercased() == point.text?.lowercased() }
      })
    {
      return .fails(
        "uses the entry point \(first.text ?? ""), which Traefik does not have", at: first.location,
        related: chart, fix: "Use a key under ports in the chart values, such as websecure.")
    }
    // The chart 28 brought Traefik 3.
    let isThird =
      release.exactVersion?.major ?? 0 >= 28
      && values["image"]["tag"].text?.drop { $0 == "v" }.hasPrefix("2") != true
      && values["core"]["defaultRuleSyntax"].text != "v2"
    let crosses = provider["allowCrossNamespace"].node
    for rule in route.spec["routes"].items {
      if isThird, rule["syntax"]?.text != "v2", let match = rule["match"],
        let fix = changeForThirdSyntax(match.text ?? "")
      {
        return .fails(
          "has a rule in Traefik 2 syntax, but Traefik 3 is installed", at: match.location,
          related: chart, fix: fix, whateverValue: true)
      }
      guard crosses == nil || crosses?.bool == false, release.exactVersion?.major ?? 0 >= 11,
        let own = route.namespace, !hasPlaceholder(own)
      else { continue }
      let places = (rule["middlewares"].items + rule["services"].items).compactMap {
        // With a provider in the name, Traefik ignores the namespace (`resolveReference`).
        $0["name"]?.text?.holds("@") == true ? nil : $0["namespace"].given
      }
      if let other = places.first(where: { $0.text != own }) {
        return .fails(
          "refers to the namespace \(other.text ?? ""), but Traefik allows no cross-namespace references",
          at: other.location, related: chart,
          fix: """
            Copy the Middleware to the route's namespace, or move the route to its Service's \
            namespace. Then remove namespace from the reference. If all route authors are allowed \
            to use all Services and Middlewares, set providers.kubernetesCRD.allowCrossNamespace \
            instead.
            """)
      }
    }
    return .passes
  }

  private static func withoutArguments(_ rule: String) -> String {
    // Every second part is an argument.
    rule.pieces("`", keepingEmpty: true).enumerated().filter { $0.offset % 2 == 0 }
      .map(\.element).joined().filter { !$0.isWhitespace }
  }

  private static func isUnbalanced(_ match: Node) -> Bool {
    let frame = withoutArguments(match.text ?? "").utf8
    // Arguments in quotes and templates may have parentheses of their own.
    return !frame.contains(where: "\"{$".utf8.contains)
      && frame.count { $0 == UInt8(ascii: "(") } != frame.count { $0 == UInt8(ascii: ")") }
  }

  /// nil unless the rule has a matcher that Traefik 3 rejects (`httpFuncs` in `pkg/muxer/http`).
  private static func changeForThirdSyntax(_ rule: String) -> Fix? {
    let frame = withoutArguments(rule)
    if ["Host(,", "Path(,", "PathPrefix(,", "Method(,", "HostRegexp(,", "ClientIP(,"].contains(
      where: frame.holds)
    {
      return "Give each matcher one value, and join them in parentheses: (Host(`a`) || Host(`b`))."
    }
    return ["Headers(", "HeadersRegexp(", "HostHeader("].contains(where: frame.holds)
      ? "Rename Headers to Header, HeadersRegexp to HeaderRegexp, and HostHeader to Host." : nil
  }

  private static func ingressRoutes(_ cluster: Cluster) -> [Object] {
    cluster.objects("IngressRoute", group: "traefik.io")
  }
}
