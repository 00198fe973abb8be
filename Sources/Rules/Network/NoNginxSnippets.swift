import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let noNginxSnippets = Rule(
    "network/no-nginx-snippets",
    title: "Ingresses use no NGINX snippets",
    problem: "NGINX snippets are allowed or in use",
    severity: .high,
    why: """
      Anyone who can create an Ingress with a snippet can read all Secrets in the cluster \
      (CVE-2021-25742). The snippet becomes part of the controller's configuration and can reveal \
      its service account token.
      """,
    fix: fix(forSnippets: []),
    aliases: [
      "CKV_K8S_152", "CKV_K8S_153", "CKV_K8S_154", "C-0059", "KCV-0093",
      "disallow-ingress-nginx-custom-snippets",
      "nginx-ingress/disallow-ingress-nginx-custom-snippets",
    ],
    examples: """
      # passes
      -- Ingress --
      # fails: it publishes the token of the controller
      -- Ingress --
      metadata.annotations:
        nginx.ingress.kubernetes.io/configuration-snippet: "expires 1h;"
        nginx.ingress.kubernetes.io/server-snippet: ↓"location /a { alias /var/run/secrets/; }"
      # fails, mitigated: the snippets of an Ingress run no code and read no files
      -- Ingress --
      metadata.annotations:
        nginx.ingress.kubernetes.io/configuration-snippet: ↓'deny all;'
      # fails, mitigated
      -- Ingress --
      metadata.annotations:
        nginx.ingress.kubernetes.io/server-snippet: ↓'return 308 https://www.example.com$request_uri;'
      # fails, mitigated: the chart is 4.12 or later, and annotations-risk-level is not set
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: ingress}
      spec:
        chart: {spec: {chart: ingress-nginx, version: 4.14.1, sourceRef: {kind: HelmRepository}}}
        values: {controller: {allowSnippetAnnotations: ↓true}}
      # fails, mitigated: only a comment has the word root
      -- Ingress --
      metadata.annotations:
        nginx.ingress.kubernetes.io/server-snippet: ↓"# redirect the root\\nrewrite ^/$ /shop;"
      # fails, mitigated: to the chart, a string is true
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: ingress}
      spec:
        chart: {spec: {chart: ingress-nginx, version: 4.14.1, sourceRef: {kind: HelmRepository, name: a}}}
        values: {controller: {allowSnippetAnnotations: ↓"false"}}
      """,
    further: """
      # fails: the controller does not accept it
      -- ConfigMap ingress-nginx-controller --
      data: {allow-snippet-annotations: "false"}
      -- Ingress --
      metadata.annotations: {nginx.ingress.kubernetes.io/server-snippet: ↓"gzip on;"}
      spec.ingressClassName: nginx
      # fails
      -- ConfigMap controller --
      data: {allow-snippet-annotations: ↓'true'}
      # not applicable: it turns the firewall on
      -- Ingress --
      metadata.annotations: {nginx.ingress.kubernetes.io/modsecurity-snippet: SecRuleEngine On}
      # fails: the controller rejects the Ingress
      -- Ingress --
      metadata.annotations: {nginx.ingress.kubernetes.io/configuration-snippet: ↓"expires 1h;"}
      spec.ingressClassName: nginx
      -- release.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: ingress}
      spec: {chart: {spec: {chart: ingress-nginx, version: 4.13.0, sourceRef: {kind: HelmRepository, name: a}}}}
      # passes
      -- ConfigMap controller --
      data: {allow-snippet-annotations: 'false'}
      # fails: the chart writes the ConfigMap from this value
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: ingress}
      spec:
        chart: {spec: {chart: ingress-nginx, version: 4.14.1}}
        values:
          controller: {allowSnippetAnnotations: ↓true}
      # passes: not of ingress-nginx
      -- Ingress --
      metadata.annotations: {example.com/configuration-snippet: 'deny all;'}
      """,
    judging: subjects
  ) { object, cluster in
    if object.isChartRelease {
      guard let release = cluster.releases.first(where: { $0.object === object }),
        let value = snippetValue(release), value.text == "true" || isTrueAsText(value, release)
      else { return .passes }
      let why = value.text == "true" ? "" : ", because the chart treats any quoted value as true"
      let inValues = snippetsInValues(cluster)
      return .fails(
        "allows every Ingress to change the NGINX configuration\(why)", at: value.location,
        related: related(inValues), fix: fix(forSnippets: inValues)
      )
      .mitigated(
        by: rejectsRisks(release)
          ? "this version rejects snippets without annotations-risk-level: Critical" : nil)
    }
    if object.kind == "ConfigMap" {
      guard let node = object.node["data"]["allow-snippet-annotations"], node.text == "true" else {
        return .passes
      }
      let inValues = snippetsInValues(cluster)
      return .fails(
        "allows every Ingress to change the NGINX configuration", at: node.location,
        related: related(inValues), fix: fix(forSnippets: inValues))
    }
    let prefix = "nginx.ingress.kubernetes.io/"
    // Nothing replaces this one, and without it the firewall is off: the controller's setting decides.
    let firewall = prefix + "modsecurity-snippet"
    let snippets = object.annotations.node.entries.filter {
      $0.key.hasPrefix(prefix) && $0.key.hasSuffix("-snippet") && $0.key != firewall
    }
    let places: [Location] = snippets.map { $0.value.location }
    let keys: [String] = snippets.map { $0.key }
    if let entry = snippets.first, let place = prohibition(for: object, in: cluster) {
      return .fails(
        "has a \(entry.key.dropFirst(prefix.count)), which ingress-nginx rejects with its current settings",
        at: entry.value.location, related: [Related("the controller's settings", at: place)],
        fix: fix(forSnippets: snippets.map(\.value)), whateverValue: true
      ).covering(places: places).listing(keys)
    }
    let worst = snippets.first { reachesController($0.value) }
    if let entry = worst ?? snippets.first {
      return .fails(
        "changes the NGINX configuration with \(entry.key.dropFirst(prefix.count))",
        at: entry.value.location, fix: fix(forSnippets: snippets.map(\.value)),
        whateverValue: true
      ).covering(places: places).listing(keys)
        .mitigated(by: worst == nil ? "it runs no code and reads no files" : nil)
    }
    return object.annotations[firewall] == nil ? .passes : .notApplicable
  }

  /// These get no findings of their own, but their Ingresses stop working without the setting.
  private static func snippetsInValues(_ cluster: Cluster) -> [Node] {
    var found: [Node] = []
    let custom = cluster.objects.filter { $0.isCustomResource && !$0.isChartRelease }
      .compactMap { $0.spec["ingress"] }.map { ChartValues(documents: [$0]) }
    for part in (cluster.chartsWithValues.map(\.values) + custom).flatMap(\.activeParts)
    where found.count < 50 {
      for (key, value) in part.entries
      where key.hasPrefix("nginx.ingress.kubernetes.io/") && key.hasSuffix("-snippet") {
        if let snippet = value.node { found.append(snippet) }
      }
    }
    return found
  }

  private static func related(_ snippets: [Node]) -> [Related] {
    snippets.map { Related("a snippet for an Ingress", at: $0.location) }
  }

  /// The settings of the only controller, if it does not allow snippets, as is the default from chart 4.8 on.
  private static func prohibition(for ingress: Object, in cluster: Cluster) -> Location? {
    guard ingress.ingressClass == "nginx", !ingress.isFromCluster, !cluster.allowsNginxSnippets
    else { return nil }
    let maps = cluster.objects("ConfigMap", named: "ingress-nginx-controller")
    if maps.count == 1, cluster.releases(ofChart: "ingress-nginx").isEmpty {
      let setting = maps.first?.node["data"]["allow-snippet-annotations"]
      let isPatched = cluster.inputs.deployment.scriptsAllowSnippets
      return setting?.text == "false" && !isPatched ? setting?.location : nil
    }
    guard let release = cluster.onlyRelease(of: "ingress-nginx"),
      release.exactVersion != nil, !release.isOlder(than: "4.8"),
      snippetValue(release).map({ $0.bool == false }) ?? true,
      release.values[path: "controller.ingressClassResource.name"].text ?? "nginx" == "nginx"
    else { return nil }
    return release.location
  }

  /// Whether it can read the token of the controller, as in CVE-2021-25742.
  private static func reachesController(_ snippet: Node) -> Bool {
    let inner: [StaticString] = [
      "_pass http://169.254.", "_pass http://127.", "_pass http://localhost", "_log /etc/",
    ]
    let text = (snippet.text ?? "").pieces("\n")
      .filter { !$0.drop(while: \.isWhitespace).hasPrefix("#") }.joined(separator: "\n")
    return inner.contains(where: text.holds) || snippet.holdsUnknown && !text.holds(";")
      || text.pieces(atAnyOf: " \t\n;{}\"'").contains {
        $0.holds("_lua") || $0.hasPrefix("lua_") || $0.hasPrefix("js_")
          || ["alias", "root", "include", "load_module", "ssl_engine"].contains($0)
      }
  }

  /// From 4.12 on, `templates/controller-configmap.yaml` only asks whether the value is empty.
  private static func isTrueAsText(_ value: Node, _ release: ChartRelease) -> Bool {
    value.string == "false" && release.exactVersion != nil && !release.isOlder(than: "4.12")
      && release.values["controller"]["config"]["allow-snippet-annotations"].node == nil
  }

  /// kubernetes/ingress-nginx, changelog of controller 1.12.0, which chart 4.12.0 installs.
  private static func rejectsRisks(_ release: ChartRelease) -> Bool {
    guard let version = release.version?.text.flatMap({ Version($0) }) else { return false }
    return (version.major, version.minor) >= (4, 12)
      && release.values["controller"]["config"]["annotations-risk-level"].node == nil
  }

  private static func subjects(_ cluster: Cluster) -> [Object] {
    // The controller often comes from the project's own manifest, with a patch for its ConfigMap.
    let patches = cluster.patchesOfRemoteObjects.filter { $0.kind == "ConfigMap" }
    return cluster.traffic.ingresses
      + (cluster.objects("ConfigMap", group: "") + patches).filter(allowsSnippets)
      + cluster.releases.filter { snippetValue($0) != nil }.map(\.object)
  }

  /// kubernetes/ingress-nginx `charts/ingress-nginx/values.yaml`
  private static func snippetValue(_ release: ChartRelease) -> Node? {
    guard release.chart == "ingress-nginx" else { return nil }
    let controller = release.values["controller"]
    return controller["config"]["allow-snippet-annotations"].node
      ?? controller["allowSnippetAnnotations"].node
  }

  private static func allowsSnippets(_ object: Object) -> Bool {
    object.node["data"]["allow-snippet-annotations"] != nil
  }
}
