import Inventory
import Kubernetes
import Text
import YAML

extension TLS {
  static let encryptedIngresses = Rule(
    "tls/encrypted-ingresses",
    title: "Ingresses use TLS",
    problem: "Ingress without TLS",
    severity: .medium,
    why: """
      Over plain HTTP, anyone on the network path can read and change passwords, cookies and \
      content. Browsers also warn users.
      """,
    fix: fixForSecrets.adding(aboutAnyRedirect),
    aliases: [
      "tlsSettingsMissing", "C-0263", "require-ingress-https", "ingress-host-match-tls", "NET003",
      "routes_protected_by_tls",
    ],
    examples: """
      # passes
      -- Ingress shop --
      spec.tls: [{hosts: [shop.example.com], secretName: shop-tls}]
      spec.rules: [{host: shop.example.com}]
      # fails
      -- Ingress shop --
      spec.rules:
      - host: ↓shop.example.com
      # fails, mitigated: traffic may be arriving through a tunnel
      -- Ingress --
      spec: {rules: [{host: ↓shop.example.com}]}
      -- Deployment --
      spec.template.spec.containers: [{name: a, image: "cloudflare/cloudflared:2025.8.1", args: [tunnel, run]}]
      """,
    further: """
      # not assessed: the controller has a default certificate, and redirects to HTTPS
      -- Ingress shop --
      spec: {ingressClassName: nginx, rules: [{host: shop.example.com}]}
      -- release.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: ingress}
      spec:
        chart: {spec: {chart: ingress-nginx}}
        values: {controller: {extraArgs: {default-ssl-certificate: a/b}, config: {force-ssl-redirect: "true"}}}
      # passes: a tls entry without hosts applies to all of them
      -- Ingress shop --
      spec.tls: [{secretName: wildcard}]
      spec.rules: [{host: shop.example.com}]
      # passes
      -- Ingress shop --
      metadata.annotations:
        alb.ingress.kubernetes.io/certificate-arn: arn:aws:acm:eu-1:1:certificate/1
      spec.ingressClassName: alb
      spec.rules: [{host: shop.example.com}]
      # not applicable
      -- Ingress shop --
      spec.rules: [{host: localhost}]
      # passes: the controller merges the Ingresses of a class that have the same host
      -- Ingress shop --
      spec.ingressClassName: nginx
      spec.rules: [{host: shop.example.com}]
      -- Ingress login/shop --
      spec.ingressClassName: nginx
      spec.tls: [{hosts: [shop.example.com], secretName: a}]
      spec.rules: [{host: shop.example.com}]
      # fails: an Ingress with the same name in another file is a variant of this one
      -- Ingress shop --
      spec.ingressClassName: nginx
      spec.rules:
      - host: ↓shop.example.com
      -- encrypted.yaml --
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: shop, namespace: shop}
      spec:
        ingressClassName: nginx
        tls: [{hosts: [shop.example.com], secretName: a}]
        rules: [{host: shop.example.com}]
      # not assessed: the Ingress in the other folder may be applied too
      -- Ingress shop --
      spec.rules: [{host: shop.example.com}]
      -- login/ingress.yaml --
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: login, namespace: shop}
      spec: {tls: [{hosts: [shop.example.com], secretName: a}]}
      # fails: the Ingress with TLS has another class
      -- Ingress shop --
      spec.ingressClassName: nginx
      spec.rules:
      - host: ↓shop.example.com
      -- Ingress inner --
      spec.ingressClassName: inner
      spec.tls: [{hosts: [shop.example.com], secretName: a}]
      spec.rules: [{host: shop.example.com}]
      # not assessed: Traefik can serve every host with its default certificate
      apiVersion: traefik.io/v1alpha1
      kind: TLSStore
      metadata: {name: default}
      spec: {defaultCertificate: {secretName: wildcard}}
      -- Ingress shop --
      spec.rules: [{host: shop.example.com}]
      # passes: TLS ends at another controller, in front of this one
      -- Ingress api --
      spec: {ingressClassName: kong, rules: [{host: a.example.com}]}
      -- Ingress edge --
      spec:
        ingressClassName: nginx
        tls: [{hosts: [a.example.com]}]
        rules: [{host: a.example.com, http: {paths: [{backend: {service: {name: kong-proxy}}}]}}]
      # fails: the load balancer has a certificate, but no port for it
      -- Ingress --
      metadata.annotations:
        alb.ingress.kubernetes.io/certificate-arn: arn:aws:acm:eu-west-1:111122223333:certificate/a
        alb.ingress.kubernetes.io/listen-ports: '[{"HTTP": 80}]'
      spec: {ingressClassName: alb, rules: [{host: ↓shop.example.com}]}
      # not applicable: it only makes a DNS record
      -- Ingress --
      metadata.annotations: {external-dns.alpha.kubernetes.io/target: edge.shop.example}
      spec.rules: [{host: www.shop.example}]
      # not assessed: TLS ends at the load balancer
      -- Ingress --
      spec: {ingressClassName: nginx, rules: [{host: shop.example.com}]}
      -- Service ingress-nginx-controller --
      metadata.annotations: {service.beta.kubernetes.io/aws-load-balancer-ssl-cert: "arn:aws:acm:eu-1:1:certificate/1"}
      # fails: a FrontendConfig has no certificate
      -- Ingress --
      metadata.annotations: {networking.gke.io/v1beta1.FrontendConfig: shop}
      spec.rules: [{host: ↓shop.example.com}]
      """,
    judging: \.joinedIngresses
  ) { joined, cluster in
    let ingress = joined.object
    if isExempt(ingress) { return .passes }
    let rules = ingress.spec["rules"].items
    // Without a backend, it only gives its hosts to ExternalDNS.
    let hasBackend = ingress.spec["defaultBackend"].given ?? ingress.spec["backend"].given != nil
    if rules.isEmpty
      || !hasBackend && rules.allSatisfy({ $0["http"].given == nil })
        && ingress.annotations["external-dns.alpha.kubernetes.io/target"] != nil
    {
      return .notApplicable
    }
    let covered = ingress.spec["tls"].items.map { entry in
      entry["hosts"].items.compactMap(\.text)
    }
    if covered.contains(where: \.isEmpty) { return .passes }
    let names = Set(covered.joined())
    var (isJudged, isUnsure) = (false, false)
    var plain: [Node] = []
    for rule in rules {
      let host = rule["host"]?.text ?? ""
      if host == "localhost" || host.hasSuffix(".localhost") || host.hasSuffix(".local") {
        continue
      }
      isJudged = true
      if covers(names, host) || joined.isCovered(host) { continue }
      if joined.mayBeCovered(host) {
        isUnsure = true
        continue
      }
      plain.append(rule)
    }
    if let first = plain.first {
      // ingress-nginx has this annotation for load balancers that terminate TLS.
      if joined.mayInheritTLS || nginxForcesTLS(for: ingress, in: cluster)
        || names.isEmpty
          && ingress.annotations["nginx.ingress.kubernetes.io/force-ssl-redirect"] == "true"
      {
        return .notAssessed(
          missing: .other(
            "a manual review of the ingress controller or load balancer certificate"))
      }
      if hasDefaultCertificate(ingress, in: cluster) {
        return .notAssessed(
          missing: .other(
            "a manual review of Traefik's entry points (it has a default certificate)"))
      }
      let host = first["host"]?.text ?? ""
      let others = Set(plain.compactMap { $0["host"]?.text }).subtracting([host, ""]).count
      let what = host + (others == 0 ? "" : " and \(counted(others, "more host"))")
      let spare = names.subtracting(rules.compactMap { $0["host"]?.text }).sorted()
      let hint = nearest(to: host, among: spare).map { " (spec.tls has \($0), which no rule uses)" }
      return .fails(
        "has no TLS configuration for \(host.isEmpty ? "its rule without a host" : what)\(hint ?? "")",
        at: first["host"]?.location ?? ingress.location,
        fix: fixForPlainHosts(of: ingress, in: cluster)
      ).relying(on: ingress.spec["tls"].items.map { $0["hosts"] })
        .mitigated(
          by: joined.hasTunnel ? "a Cloudflare tunnel in the cluster may handle TLS" : nil
        )
    }
    if isUnsure { return .notAssessed(missing: .wholeCluster) }
    return isJudged ? .passes : .notApplicable
  }

  /// Whether the controller of its class has a default certificate, and redirects all requests to HTTPS
  /// (kubernetes.github.io/ingress-nginx, "ConfigMap", `force-ssl-redirect`).
  private static func nginxForcesTLS(for ingress: Object, in cluster: Cluster) -> Bool {
    ingress.annotations["nginx.ingress.kubernetes.io/force-ssl-redirect"] != "false"
      && cluster.releases(ofChart: "ingress-nginx").contains { release in
        let controller = release.values["controller"]
        let own = controller["ingressClassResource"]
        let isDefault =
          own["default"].text == "true" || controller["watchIngressWithoutClass"].text == "true"
        return
          (ingress.ingressClass.isEmpty
          ? isDefault : ingress.ingressClass == own["name"].text ?? "nginx")
          && controller["extraArgs"]["default-ssl-certificate"].node != nil
          && controller["config"]["force-ssl-redirect"].text == "true"
      }
  }

  private static func hasDefaultCertificate(_ ingress: Object, in cluster: Cluster) -> Bool {
    (ingress.ingressClass.isEmpty || ingress.ingressClass.holds("traefik"))
      && ingress.annotations["traefik.ingress.kubernetes.io/router.entrypoints"] != "web"
      && cluster.objects("TLSStore", named: "default").contains {
        $0.spec["defaultCertificate"].given != nil
      }
  }

  private static func covers(_ names: Set<String>, _ host: String) -> Bool {
    if names.contains(host) { return true }
    guard let dot = host.firstIndex(of: ".") else { return !names.isEmpty && host.isEmpty }
    return names.contains("*" + host[dot...])
  }

  /// Whether the controller gets the certificate from an annotation, or the Ingress solves an ACME
  /// challenge, which has to work over plain HTTP.
  private static func isExempt(_ ingress: Object) -> Bool {
    if ingress.labels["acme.cert-manager.io/http01-solver"] != nil { return true }
    if ["tailscale", "cloudflare-tunnel", "cloudflare"].contains(ingress.ingressClass) {
      return true
    }
    // A certificate alone opens the port for HTTPS only where no ports are listed.
    if let ports = ingress.annotations["alb.ingress.kubernetes.io/listen-ports"],
      ports.holds("HTTP")
    {
      if ports.holds("HTTPS") { return true }
      let redirects = ingress.annotations.pairs.contains {
        $0.key.hasSuffix("/ssl-redirect") || $0.key.holds("/actions.") && $0.value.holds("HTTPS")
      }
      if ingress.ingressClass == "alb" { return redirects }
    }
    return ingress.annotations.pairs.contains { key, value in
      tlsAnnotations.contains(key) || (value == "true" && tlsSwitches.contains(key))
        || (key == "ingress.cilium.io/tls-passthrough" && ["enabled", "true"].contains(value))
        || (key == "traefik.ingress.kubernetes.io/router.entrypoints" && value == "websecure")
    }
  }

  private static let tlsAnnotations: Set<String> = [
    "alb.ingress.kubernetes.io/certificate-arn", "ingress.gcp.kubernetes.io/pre-shared-cert",
    "networking.gke.io/managed-certificates",
    "traefik.ingress.kubernetes.io/router.tls.certresolver",
    "appgw.ingress.kubernetes.io/appgw-ssl-certificate", "route.openshift.io/termination",
  ]

  private static let tlsSwitches: Set<String> = [
    "nginx.ingress.kubernetes.io/ssl-passthrough", "haproxy.org/ssl-passthrough",
    "kubernetes.azure.com/tls-cert-keyvault-managed",
    "ingress.kubernetes.io/ssl-passthrough", "traefik.ingress.kubernetes.io/router.tls",
  ]
}
