import Inventory
import Kubernetes
import Text
import YAML

extension Observability {
  static let grafanaAuthProxy = Rule(
    "observability/grafana-auth-proxy",
    title: "Grafana accepts the user header only from its login proxy",
    problem: "Any pod can log in to Grafana as any user",
    severity: .medium, urgency: .open,
    why: """
      With auth.proxy, Grafana reads the user name from an HTTP header. If whitelist is empty, \
      Grafana trusts every sender, so anyone who can reach its port can impersonate an \
      administrator.
      """,
    fix: """
      If the proxy runs in Grafana's pod, set whitelist in auth.proxy to "127.0.0.1, ::1". \
      Otherwise, add a NetworkPolicy that allows traffic only from the proxy and from applications that call \
      Grafana, such as Prometheus and Grafana's operator. Then test that other pods are refused.
      """,
    examples: """
      # fails
      -- ConfigMap grafana --
      data:
        grafana.ini: ↓|
          [auth.proxy]
          enabled = true
          whitelist =
      # passes
      -- Deployment grafana --
      spec.template.spec.containers:
      - name: grafana
        image: grafana/grafana:12.4.0
        env:
        - {name: GF_AUTH_PROXY_ENABLED, value: "true"}
        - {name: GF_AUTH_PROXY_WHITELIST, value: 127.0.0.1}
      """,
    further: """
      # fails
      apiVersion: grafana.integreatly.org/v1beta1
      kind: Grafana
      metadata: {name: grafana}
      spec: {config: {auth.proxy: {enabled: ↓"True"}}}
      # passes: only its own pod reaches it
      apiVersion: grafana.integreatly.org/v1beta1
      kind: Grafana
      metadata: {name: grafana}
      spec: {config: {auth.proxy: {enabled: "true"}, server: {http_addr: 127.0.0.1}}}
      # not assessed: the policy may admit only the proxy
      -- ConfigMap grafana --
      data: {grafana.ini: "[auth.proxy]\\nenabled = true"}
      -- NetworkPolicy --
      spec: {podSelector: {}, policyTypes: [Ingress]}
      # fails: these are all addresses
      apiVersion: grafana.integreatly.org/v1beta1
      kind: Grafana
      metadata: {name: grafana}
      spec: {config: {auth.proxy: {enabled: ↓"true", whitelist: "0.0.0.0/0, ::/0"}}}
      """,
    judging: proxiedGrafanas
  ) { subject, cluster in
    let grafana = subject.settings
    if admitsOnlyProxy(grafana) { return .passes }
    let release = cluster.releases.first { $0.object === grafana.object }
    let home = release?.targetNamespace ?? grafana.object.namespace
    let hasPolicy =
      ["NetworkPolicy", "CiliumNetworkPolicy", "AuthorizationPolicy"].flatMap {
        cluster.objects($0)
      }.contains {
        ($0.namespace == home || $0.namespace == nil || home == nil)
          && ($0.kind != "NetworkPolicy" || NetworkReach.limits($0, .ingress))
      }
      || release?.activeParts.contains { $0["networkPolicy"]["enabled"].node?.bool == true }
        == true
    if hasPolicy || subject.mayBeLimitedElsewhere {
      return .notAssessed(missing: .other("which clients reach Grafana"))
    }
    return .fails(
      "enables auth.proxy without a whitelist", at: grafana["AUTH_PROXY_ENABLED"]?.place)
  }

  private struct ProxiedGrafana: ObjectSubject {
    let settings: GrafanaSettings
    /// Whether other settings in its namespace have a limit: variables override the file.
    let mayBeLimitedElsewhere: Bool

    var object: Object { settings.object }
  }

  private static func proxiedGrafanas(_ cluster: Cluster) -> [ProxiedGrafana] {
    let all = cluster.grafanaSettings
    let limited = Set(
      all.filter {
        admitsOnlyProxy($0) || $0.isPartial
          || $0["AUTH_PROXY_ENABLED"] != nil && !$0.isOn("AUTH_PROXY_ENABLED")
      }.map(\.object.namespace))
    return all.filter { $0.isOn("AUTH_PROXY_ENABLED") }.map {
      ProxiedGrafana(settings: $0, mayBeLimitedElsewhere: limited.contains($0.object.namespace))
    }
  }

  /// grafana/grafana, `pkg/services/authn/clients/proxy.go`
  private static func admitsOnlyProxy(_ grafana: GrafanaSettings) -> Bool {
    let ranges = (grafana["AUTH_PROXY_WHITELIST"]?.text ?? "").pieces(atAnyOf: ", ")
    return !ranges.isEmpty && !ranges.contains("0.0.0.0/0")
      || grafana["SERVER_PROTOCOL"]?.text == "socket"
      || URLHost.isLoopback(grafana["SERVER_HTTP_ADDR"]?.text ?? "")
  }
}
