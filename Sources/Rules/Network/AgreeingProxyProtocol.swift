import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let agreeingProxyProtocol = Rule(
    "network/agreeing-proxy-protocol",
    title: "NGINX expects the PROXY protocol if its load balancer sends it",
    problem: "NGINX does not expect the PROXY protocol",
    severity: .high, urgency: .broken,
    why: """
      NGINX mistakes the PROXY header for the start of a request, so it answers HTTP with 400 and \
      fails every TLS handshake.
      """,
    fix: """
      Set use-proxy-protocol: "true" in controller.config, and proxy-real-ip-cidr to the load \
      balancer's addresses. On Hetzner and DigitalOcean, also set the load balancer's hostname \
      annotation, or pods bypass it and fail. If the site already works, the load balancer is \
      ignoring the PROXY protocol annotation, so just remove that annotation.
      """,
    examples: """
      # passes
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: planted, namespace: shop}
      spec:
        chart: {spec: {chart: ingress-nginx, version: 4.15.1, sourceRef: {kind: HelmRepository, name: charts}}}
        values:
          controller:
            replicaCount: 2
            service: {annotations: {load-balancer.hetzner.cloud/uses-proxyprotocol: "true"}}
            config: {use-proxy-protocol: "true"}
      # fails
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: planted, namespace: shop}
      spec:
        chart: {spec: {chart: ingress-nginx, version: 4.15.1, sourceRef: {kind: HelmRepository, name: charts}}}
        values:
          controller:
            replicaCount: 2
            service: {annotations: {load-balancer.hetzner.cloud/uses-proxyprotocol: ↓"true"}}
            config: {}
      """,
    judging: nginxReleases
  ) { installed, _ in
    let controller = installed.release.values["controller"]
    let sent = controller["service"]["annotations"].entries.first { key, value in
      let text = value.text ?? ""
      return key.replacing("-", with: "").holds("proxyprotocol")
        && ["*", "true", "v1", "v2"].contains(text)
        || text.holds("proxy_protocol_v2.enabled=true")
    }
    guard let place = sent?.value.node?.location, !controller["service"].isOff,
      !controller["service"]["external"].isOff
    else {
      return .notApplicable
    }
    let expected = controller["config"]["use-proxy-protocol"]
    if expected.text?.lowercased() == "true" { return .passes }
    guard installed.release.showsAllValues else {
      return .notAssessed(missing: .other("the rendered chart"))
    }
    return Verdict.fails(
      "enables the PROXY protocol on its load balancer, but does not set use-proxy-protocol",
      at: place
    )
    .relying(on: [expected.node])
  }

  private struct NginxRelease: ObjectSubject {
    let release: ChartRelease

    var object: Object { release.object }
  }

  private static func nginxReleases(_ cluster: Cluster) -> [NginxRelease] {
    cluster.releases(ofChart: "ingress-nginx").map(NginxRelease.init)
  }
}
