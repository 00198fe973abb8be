import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let privateAdminApis = Rule(
    "network/private-admin-apis",
    title: "Admin APIs without a login are reachable only inside the cluster",
    problem: "Admin API is exposed without a login",
    severity: .high, urgency: .unguarded,
    why: """
      The Admin API of Kong and the RPC API of Kubo (IPFS) have no login by default. Anyone who can \
      connect can read the server's configuration and credentials, and usually change them.
      """,
    fix: """
      Find out which tools use the API from outside the cluster, and give them kubectl \
      port-forward or a route with a login. Then expose the port only in a ClusterIP Service; if that \
      Service is new, point in-cluster clients to it first. Rotate the keys and \
      credentials that the API could read.
      """,
    examples: """
      -- Deployment --
      spec.template.spec.containers:
      - {name: web, image: "kong:3.9", env: [{name: KONG_ADMIN_LISTEN, value: "0.0.0.0:8001"}]}
      # fails
      -- Service --
      spec.type: LoadBalancer
      spec.ports: [{name: proxy, port: 80, targetPort: 8000}, ↓{name: admin, port: 8001}]
      # passes
      -- Service --
      spec.type: LoadBalancer
      spec.ports: [{name: proxy, port: 80, targetPort: 8000}]
      """,
    further: """
      # passes: the Ingress leads only to the proxy
      -- Service --
      spec.ports: [{name: proxy, port: 80, targetPort: 8000}, {name: admin, port: 8001}]
      -- Ingress --
      spec.defaultBackend.service: {name: web, port: {number: 80}}
      # fails
      -- Service --
      spec.ports: [{name: proxy, port: 80, targetPort: 8000}, ↓{name: admin, port: 8001}]
      -- Ingress --
      spec.defaultBackend.service: {name: web, port: {name: admin}}
      # not assessed: a plugin may ask for a key
      -- Service --
      spec.ports: [{port: 8001}]
      -- Ingress --
      metadata.annotations: {konghq.com/plugins: key}
      spec.defaultBackend.service: {name: web, port: {number: 8001}}
      # not assessed: only one path is routed
      -- Service --
      spec.ports: [{port: 8001}]
      -- Ingress --
      spec.rules:
      - http: {paths: [{path: /metrics, pathType: Exact, backend: {service: {name: web, port: {number: 8001}}}}]}
      # not applicable: it listens only inside the pod
      -- Deployment --
      spec.template.spec.containers:
      - {name: web, image: "kong:3.9", env: [{name: KONG_ADMIN_LISTEN, value: "127.0.0.1:8001"}]}
      -- Service --
      spec.type: NodePort
      spec.ports: [{port: 8001}]
      # not assessed: clients may need a certificate
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: kong:3.9
        env:
        - {name: KONG_ADMIN_LISTEN, value: "0.0.0.0:8444 ssl"}
        - {name: KONG_NGINX_ADMIN_SSL_VERIFY_CLIENT, value: "on"}
      -- Service --
      spec.type: NodePort
      spec.ports: [{port: 8444}]
      # fails
      -- Deployment --
      spec.template.spec.containers: [{name: web, image: "ipfs/kubo:v0.39.0"}]
      -- Service --
      spec.type: NodePort
      spec.ports: [↓{port: 5001}]
      # fails: the chart's default type is NodePort
      -- release.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: kong}
      spec: {chart: {spec: {chart: kong}}, values: {admin: {enabled: ↓true}}}
      # passes
      -- release.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: kong}
      spec: {chart: {spec: {chart: kong}}, values: {admin: {enabled: true, type: ClusterIP}}}
      """,
    judging: adminAPIs
  ) { api, _ in api.verdict }

  private struct AdminAPI: ObjectSubject {
    let object: Object
    let verdict: Verdict
  }

  static let mayHaveLogin = Verdict.notAssessed(
    missing: .other("a manual review of the server's login"))

  @Sendable private static func adminAPIs(_ cluster: Cluster) -> [AdminAPI] {
    var found = cluster.releases(ofChart: "kong").compactMap { release in
      adminAPI(ofKong: release).map { AdminAPI(object: release.object, verdict: $0) }
    }
    for exposed in cluster.exposures {
      guard let verdict = adminAPI(of: exposed, in: cluster) else { continue }
      found.append(AdminAPI(object: exposed.entry, verdict: verdict))
    }
    return found
  }

  /// developer.konghq.com, "Secure the Admin API"; docs.ipfs.tech, "Install IPFS Kubo inside Docker".
  private static func adminAPI(of exposed: ExposedWorkload, in cluster: Cluster) -> Verdict? {
    let (workload, entry) = (exposed.workload, exposed.entry)
    guard
      let server = workload.template.running.first(where: {
        ["kong", "kong-gateway", "kubo", "go-ipfs"].contains($0.image?.baseName)
      })
    else { return nil }
    let isKong = server.image?.baseName.hasPrefix("kong") == true
    let variables = cluster.variables(of: server, in: workload)
    var numbers: [Int] = isKong ? [] : [5001]
    for address in (variables["KONG_ADMIN_LISTEN"]?.value?.text ?? "").pieces(atAnyOf: ", \n")
    where address.hasPrefix("0.0.0.0:") || address.hasPrefix("[::]:") {
      if let number = Int(address.lastPiece(":")) { numbers.append(number) }
    }
    if numbers.isEmpty { return nil }
    let routed: [String?] = backends(of: entry).filter { $0.name == exposed.service.name }.map {
      $0.port?.text
    }
    let ports = exposed.service.ports
    let open = ports.first { port in
      numbers.contains(cluster.traffic.target(of: port, in: workload).number ?? 0)
        && (entry.kind != "Ingress"
          || routed.contains { $0 == port["port"]?.text || $0 != nil && $0 == port["name"]?.text })
    }
    guard let open else { return .passes }
    var settings: [String] = variables.all.filter { $0.value?.text != "off" }.map(\.name)
    settings += cluster.mountedTexts(of: workload)
    settings += workload.template.containers.flatMap(\.arguments).compactMap(\.text)
    let signs: [StaticString] = [
      "KONG_ENFORCE_RBAC", "KONG_NGINX_ADMIN_", "nginx-conf", "Authorizations", "Addresses.API",
    ]
    if settings.contains(where: { signs.contains(where: $0.holds) }) || variables.isPartial
      || exposed.hasLimitedClients(in: cluster)
    {
      return mayHaveLogin
    }
    if entry.kind != "Service" {
      let route = RouteProtection(entry, in: cluster)
      let paths = entry.spec["rules"].items.flatMap { $0["http"]["paths"].items }
      // A path such as /metrics may be all that is routed, unless it is rewritten.
      let isPartial =
        !paths.isEmpty && !paths.contains { ["/", "/*", "/api", nil].contains($0["path"]?.text) }
        && !entry.annotations.pairs.contains {
          $0.key.holds("rewrite") || $0.key.holds("strip-path")
        }
      if route.mayBeGuarded || cluster.mayGuardAllRoutes || isPartial
        || exposed.service.object.annotations["konghq.com/plugins"] != nil
        // The ports of other routes than Ingresses are not read.
        || entry.kind != "Ingress" && ports.count > 1
      {
        return mayHaveLogin
      }
    }
    let name = isKong ? "Kong's Admin API" : "Kubo's RPC API"
    return Verdict.fails(
      "exposes \(name) without a login", at: open.location
    ).mitigated(by: exposed.mitigation)
  }

  /// Kong/charts, `charts/kong/values.yaml`
  private static func adminAPI(ofKong release: ChartRelease) -> Verdict? {
    let (values, admin) = (release.values, release.values["admin"])
    guard let enabled = admin["enabled"].node, enabled.bool == true,
      !values["deployment"]["kong"].isOff,
      !admin["tls"].isOff || admin["http"]["enabled"].node?.bool == true
    else { return nil }
    let type = admin["type"].text ?? "NodePort"
    let hasIngress = admin["ingress"]["enabled"].node?.bool == true
    if type == "ClusterIP", !hasIngress { return release.showsAllValues ? .passes : mayHaveLogin }
    let guards = [
      "admin.tls.client.caBundle", "admin.tls.client.secretName",
      "env.nginx_admin_ssl_verify_client",
      "enterprise.rbac.enabled", "env.enforce_rbac",
      "ingressController.adminApi.tls.client.enabled",
    ]
    let route = RouteProtection(admin["ingress"], of: release)
    let isRouteOpen = hasIngress && !route.isGuarded && !route.isPrivate && !route.mayBeGuarded
    let isServiceOpen =
      type == "NodePort"
      || type == "LoadBalancer"
        && admin["loadBalancerSourceRanges"].items.allSatisfy { $0.text == "0.0.0.0/0" }
        && !arePrivate(admin["annotations"].node)
    guard release.showsAllValues, isRouteOpen || isServiceOpen,
      guards.allSatisfy({ [nil, "", "false", "off"].contains(values[path: $0].text) }),
      (admin["addresses"].items + [values["env"]["admin_listen"]]).allSatisfy({
        $0.node == nil || $0.text?.holds("0.0.0.0") == true
      })
    else { return mayHaveLogin }
    let way = isServiceOpen ? "a \(type) Service" : "an Ingress"
    return .fails(
      "exposes Kong's Admin API through \(way) without a login", at: enabled.location,
      fix: """
        Find out which tools use the API from outside the cluster, and give them kubectl port-forward. \
        Then set admin.type: ClusterIP and admin.ingress.enabled: false. Change the credentials that \
        Kong stores.
        """)
  }
}
