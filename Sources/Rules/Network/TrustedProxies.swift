import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let trustedProxies = Rule(
    "network/trusted-proxies",
    title: "Ingress controllers accept X-Forwarded-For only from known proxies",
    problem: "Clients can forge their address",
    severity: .medium,
    why: """
      Any client can send X-Forwarded-For, and most load balancers only append to it. If the \
      ingress controller trusts every sender, the forged address reaches logs, rate limits and \
      applications. ingress-nginx also checks that address against its allowlists.
      """,
    fix: """
      Set proxy-real-ip-cidr to the address ranges of all proxies in front of the controller, such \
      as the load balancer and the CDN. If you omit a proxy, its address is used as the client's. \
      If there is no such proxy, remove use-forwarded-headers and enable-real-ip.
      """,
    examples: """
      # passes
      -- ConfigMap controller --
      data: {use-forwarded-headers: 'true', proxy-real-ip-cidr: 10.0.0.0/16}
      # fails: the default of proxy-real-ip-cidr is 0.0.0.0/0
      -- ConfigMap controller --
      data: {use-forwarded-headers: ↓'true'}
      -- Ingress --
      metadata.annotations: {nginx.ingress.kubernetes.io/whitelist-source-range: 192.0.2.0/24}
      # fails, mitigated: no allowlist of ingress-nginx relies on the address
      -- ConfigMap controller --
      data: {enable-real-ip: ↓'true', proxy-real-ip-cidr: '10.0.0.0/8,0.0.0.0/0'}
      # fails, mitigated
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: ingress}
      spec:
        chart: {spec: {chart: traefik}}
        values: {ports: {websecure: {forwardedHeaders: {insecure: ↓true}}}}
      # fails, mitigated
      -- Deployment --
      spec.template.spec.containers:
      - name: traefik
        image: traefik:v3.6.1
        args: [↓--entryPoints.web.forwardedHeaders.trustedIPs=0.0.0.0/0]
      """,
    further: """
      # passes: the address comes from the PROXY protocol
      -- ConfigMap controller --
      data: {enable-real-ip: 'true', use-proxy-protocol: 'true'}
      # not assessed: newer controllers take the header beside the PROXY protocol
      -- ConfigMap controller --
      data: {use-forwarded-headers: 'true', use-proxy-protocol: 'true'}
      # not assessed: a proxy may overwrite this header
      -- ConfigMap controller --
      data: {use-forwarded-headers: 'true', forwarded-for-header: CF-Connecting-IP}
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - name: traefik
        image: traefik:v3.6.1
        args: [--entryPoints.web.forwardedHeaders.insecure=false]
      """,
    judging: headerSettings
  ) { subject, cluster in
    let unused = "no ingress-nginx allowlist in the input relies on the address"
    guard let settings = subject.ofNginx else {
      guard let open = subject.ofTraefik.first(where: \.trustsAll) else { return .passes }
      return .fails(
        "lets Traefik trust X-Forwarded-For from every client", at: open.place, fix: fixForTraefik
      ).mitigated(
        by: allowlistsReadHeader(cluster)
          ? nil : "no Traefik allowlist in the input uses the header")
    }
    let ranges = settings["proxy-real-ip-cidr"].text ?? "0.0.0.0/0"
    guard
      let on = realAddressKeys.compactMap({ settings[$0].node }).first(where: { $0.text == "true" })
    else { return .passes }
    guard hasAllAddresses(ranges) else { return .passing(unlessUnknown: ranges) }
    if settings["use-proxy-protocol"].text == "true" {
      // Since 1.13, use-forwarded-headers counts beside it (kubernetes/ingress-nginx#12768).
      guard settings["use-forwarded-headers"].text == "true" else { return .passes }
      guard let release = subject.release, release.exactVersion != nil,
        release.values[path: "controller.image.tag"].node == nil
      else {
        return .notAssessed(missing: .other("whether ingress-nginx is older than 1.13"))
      }
      if release.isOlder(than: "4.13") { return .passes }
    }
    if settings["forwarded-for-header"].text?.lowercased() ?? "x-forwarded-for" != "x-forwarded-for"
    {
      return .notAssessed(missing: .other("whether a proxy overwrites the header with the address"))
    }
    if subject.release?.mayOverrideValues == true {
      return .notAssessed(missing: .other("the rendered chart"))
    }
    let list = cluster.traffic.ingresses.first { ingress in
      ingress.mayBeForIngressNginx
        && ingress.annotations.pairs.contains { $0.key.hasSuffix("list-source-range") }
    }
    return .fails(
      "lets ingress-nginx trust X-Forwarded-For from every client", at: on.location,
      related: list.map { [Related("an Ingress with an allowlist", at: $0.location)] } ?? []
    ).mitigated(
      by: list == nil && settings["whitelist-source-range"].node == nil
        && !valuesHaveAllowlist(cluster)
        ? unused : nil)
  }

  private static func valuesHaveAllowlist(_ cluster: Cluster) -> Bool {
    cluster.chartsWithValues.flatMap(\.activeParts).flatMap(\.entries).contains {
      $0.key.hasSuffix("list-source-range")
    }
  }

  /// Without `ipStrategy`, Traefik takes the address of the connection. With `depth`, it counts from the
  /// right, so a client that bypasses the proxy chooses the address.
  private static func allowlistsReadHeader(_ cluster: Cluster) -> Bool {
    let own = cluster.objects("Middleware").map { ChartValues(documents: [$0.node]) }
    return (own.flatMap(\.activeParts) + cluster.chartsWithValues.flatMap(\.activeParts)).contains {
      part in
      ["ipAllowList", "ipWhiteList"].map { part[$0]["ipStrategy"] }.contains {
        $0["depth"].node?.int ?? 0 > 0 || !$0["excludedIPs"].items.isEmpty
      }
    }
  }

  private static let fixForTraefik: Fix = """
    In the entry point's forwardedHeaders, remove insecure, and set trustedIPs to the address \
    ranges of the proxies in front of Traefik, or omit trustedIPs if there are none. Do the same \
    in proxyProtocol. If a proxy is not listed, applications see the proxy's address and http \
    instead of https, which can cause redirect loops.
    """

  /// kubernetes/ingress-nginx `rootfs/etc/nginx/template/nginx.tmpl`: either sets `real_ip_header`.
  private static let realAddressKeys = ["use-forwarded-headers", "enable-real-ip"]

  fileprivate static func hasAllAddresses(_ ranges: String) -> Bool {
    ranges.pieces(atAnyOf: ", =").contains("0.0.0.0/0")
  }

  private static func headerSettings(_ cluster: Cluster) -> [HeaderSettings] {
    var all = cluster.objects("ConfigMap", group: "").map {
      HeaderSettings(object: $0, ofNginx: ChartValues(documents: [$0.node])["data"])
    }
    for workload in cluster.workloads where workload.runs(["traefik"]) {
      let words = workload.template.running.flatMap(\.arguments)
      all.append(HeaderSettings(object: workload.object, ofTraefik: Trust.all(inArguments: words)))
    }
    for release in cluster.chartsWithValues where !release.isOfChartFile || release.showsAllValues {
      let values = release.values
      if release.chart == "ingress-nginx" {
        all.append(
          HeaderSettings(
            object: release.object, ofNginx: values["controller"]["config"],
            release: release))
      } else if release.chart == "traefik" {
        let words = Trust.all(inArguments: values["additionalArguments"].node.items)
        let ports = values["ports"].entries.flatMap { Trust.all(in: $0.value["forwardedHeaders"]) }
        all.append(HeaderSettings(object: release.object, ofTraefik: words + ports))
      }
    }
    return all.filter { one in
      !one.ofTraefik.isEmpty || realAddressKeys.contains { one.ofNginx?[$0].node != nil }
    }
  }
}

/// What an ingress controller is told about forwarded headers.
private struct HeaderSettings: ObjectSubject {
  let object: Object
  /// The data of the controller's ConfigMap.
  var ofNginx: ChartValues?
  var ofTraefik: [Trust] = []
  var release: ChartRelease?
}

/// `insecure` or `trustedIPs` in `forwardedHeaders` of an entry point (doc.traefik.io, "EntryPoints").
private struct Trust {
  let trustsAll: Bool
  let place: Location

  static func all(in values: ChartValues) -> [Trust] {
    ([values["insecure"].node].compactMap(\.self) + values["trustedIPs"].node.items).map {
      Trust(trustsAll: $0.bool == true || $0.text == "0.0.0.0/0", place: $0.location)
    }
  }
}

extension Trust {
  /// The flags of Traefik ignore case, and a list may be the next argument (traefik/paerser,
  /// `flag/flagparser.go`).
  static func all(inArguments arguments: [Node]) -> [Trust] {
    var found: [Trust] = []
    for (index, argument) in arguments.enumerated() {
      guard let text = argument.text?.lowercased(), text.holds(".forwardedheaders.") else {
        continue
      }
      let value =
        text.hasSuffix(".trustedips") && index + 1 < arguments.count
        ? arguments[index + 1] : argument
      let trustsAll =
        GoValue.bool(of: "insecure", in: String(text.lastPiece("."))) == true
        || Network.hasAllAddresses(value.text ?? "")
      found.append(Trust(trustsAll: trustsAll, place: value.location))
    }
    return found
  }
}
