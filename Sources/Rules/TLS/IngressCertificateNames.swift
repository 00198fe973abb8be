import Certificates
import Inventory
import Kubernetes
import Text
import YAML

extension TLS {
  static let ingressCertificateNames = Rule(
    "tls/ingress-certificate-names",
    title: "Ingress certificates contain the host names they serve",
    problem: "Ingress certificate does not match the host",
    severity: .high, urgency: .broken,
    why: """
      Browsers reject a certificate that does not contain the host name. Some ingress controllers \
      then serve their own default certificate, which browsers reject too.
      """,
    fix: Fix(
      """
      Issue a certificate for all hosts in the tls entry, or set secretName to the Secret with the \
      right certificate.
      """
    ).adding(aboutChallenges),
    examples: """
      -- Secret shop-tls --
      type: kubernetes.io/tls
      data: {tls.crt: <server.crt>}
      # passes
      -- Ingress shop --
      spec.tls:
      - hosts: [kubernetes.default.svc]
        secretName: shop-tls
      # fails
      -- Ingress shop --
      spec.tls:
      - hosts: [↓shop.example.com]
        secretName: shop-tls
      # fails, mitigated: clients see Cloudflare's certificate
      -- Ingress shop --
      spec.tls: [{hosts: [↓shop.example.com], secretName: shop-tls}]
      -- ConfigMap tunnel --
      data: {a.yaml: "ingress:\\n- hostname: shop.example.com\\n  originRequest: {noTLSVerify: true}"}
      -- Deployment tunnel --
      spec.template.spec.volumes: [{name: a, configMap: {name: tunnel}}]
      spec.template.spec.containers: [{name: a, image: "cloudflare/cloudflared:2025.9.1"}]
      """,
    further: """
      # fails: cert-manager issues the certificate
      -- Ingress shop --
      spec.tls:
      - hosts: [a.example.com, ↓shop.example.org]
        secretName: issued
      -- cert.yaml --
      apiVersion: cert-manager.io/v1
      kind: Certificate
      metadata: {name: issued}
      spec: {secretName: issued, dnsNames: ["*.example.com"]}
      # passes
      -- Ingress shop --
      spec.tls:
      - hosts: [a.example.com]
        secretName: issued
      -- cert.yaml --
      apiVersion: cert-manager.io/v1
      kind: Certificate
      metadata: {name: issued}
      spec: {secretName: issued, dnsNames: ["*.example.com"]}
      # not applicable
      -- Ingress shop --
      spec.tls: []
      # fails
      -- gateway.yaml --
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata: {name: public, namespace: shop}
      spec:
        listeners:
        - {name: https, hostname: ↓shop.example.com, tls: {certificateRefs: [{name: shop-tls}]}}
      # fails
      -- route.yaml --
      apiVersion: traefik.io/v1alpha1
      kind: IngressRoute
      metadata: {name: web, namespace: shop}
      spec:
        routes: [{match: ↓Host(`shop.example.com`)}]
        tls: {secretName: shop-tls}
      """,
    judging: \.ingressCertificates
  ) { use, cluster in
    let missing = use.hosts.filter { !use.names($0.name) }
    guard let first = missing.first else { return .passes }
    let certain: [ServedHost] = missing.filter { !hasPlaceholder($0.name) }
    let names = missing.map(\.name).firstNames
    let served = use.ingress.spec["rules"].items.compactMap { $0["host"]?.text }
    let isOfEntry =
      !served.isEmpty && served.allSatisfy(use.names)
      && !missing.contains { served.contains($0.name) }
    let fix: Fix? =
      use.ingress.kind == "Ingress"
      ? nil
      : Fix("Add the host to the certificate, or refer to the Secret with the right certificate.")
        .adding(aboutChallenges)
    return .fails(
      "uses a certificate that does not contain \(names)", at: first.location,
      related: [Related("certificate", at: use.certificate)],
      fix: isOfEntry
        ? "Copy the hosts from the rules into the tls entry; the certificate already contains them."
        : fix
    ).mitigated(by: isOfEntry ? "no rule of the Ingress uses that name" : nil)
      .mitigated(
        by: missing.allSatisfy { use.tunnelled.contains($0.name) }
          ? "Cloudflare serves the host with its own certificate" : nil
      )
      .mitigated(by: cluster.isForDevelopment(use.ingress) ? "it is not in production" : nil)
      .listing(certain.map(\.name)).covering(places: certain.map(\.location))
  }

  /// RFC 8555, 7.1.6: an order is invalid as soon as one of its authorizations is.
  private static let aboutChallenges = """
    With Let's Encrypt, first check the DNS record of the host: one name that fails its challenge \
    stops the renewal for all names.
    """
}

private struct ServedHost {
  let name: String
  let location: Location
}

/// The hosts that an Ingress, a listener or a route serves with a Secret, with the leaf certificate in
/// it or the cert-manager Certificate that makes it.
private struct IngressCertificate: Subject {
  let ingress: Object
  let hosts: [ServedHost]
  let certificate: Location
  /// The hosts that cloudflared forwards without checking the certificate.
  let tunnelled: Set<String>
  /// Whether the certificate is valid for a host.
  let names: @Sendable (String) -> Bool

  var title: String { ingress.title }
  var location: Location { ingress.location }
  var apiObject: Object? { ingress }
}

extension Cluster {
  fileprivate var ingressCertificates: [IngressCertificate] {
    let leaves = certificates.filter { $0.source == .secret && $0.order == 0 }
    let byPlace = Dictionary(grouping: leaves, by: \.title)
    let orders = Dictionary(grouping: objects("Certificate", group: "cert-manager.io")) {
      $0.spec["secretName"]?.text ?? ""
    }
    var found: [IngressCertificate] = []
    let tunnelled = unverifiedHostsOfTunnels
    func add(_ owner: Object, _ secretName: Node?, _ hosts: [ServedHost]) {
      guard let name = secretName?.text, !hosts.isEmpty else { return }
      if let secret = referenced("Secret", name, from: owner) {
        let own = byPlace["tls.crt of \(secret.title)"]?
          .filter { $0.location.path == secret.file.path }
        guard let leaf = own?.first else { return }
        return found.append(
          IngressCertificate(
            ingress: owner, hosts: hosts, certificate: leaf.location, tunnelled: tunnelled
          ) {
            $0.hasPrefix("*") || leaf.certificate.names($0)
          })
      }
      let order = orders[name]?.filter { sharesNamespace($0, owner) } ?? []
      // Overlays can each have their own Certificate of this name.
      guard order.count == 1, let order = order.first else { return }
      found.append(
        IngressCertificate(
          ingress: owner, hosts: hosts, certificate: order.location, tunnelled: tunnelled
        ) {
          Self.orders(order, $0)
        })
    }
    func hosts(_ nodes: [Node?]) -> [ServedHost] {
      nodes.compactMap { node in
        node.flatMap { ServedHost(name: $0.text?.lowercased() ?? "", location: $0.location) }
      }.filter { !$0.name.isEmpty }
    }
    for ingress in traffic.ingresses {
      for entry in ingress.spec["tls"].items {
        add(ingress, entry["secretName"], hosts(entry["hosts"].items))
      }
    }
    for gateway in objects("Gateway", group: "gateway.networking.k8s.io") {
      for listener in gateway.spec["listeners"].items {
        let secrets = listener["tls"]["certificateRefs"].items
        // The routes of a listener for `*.example.com` may have only the hosts of the certificate.
        guard secrets.count == 1, listener["tls"]["mode"]?.text != "Passthrough",
          listener["hostname"]?.text?.hasPrefix("*") == false,
          secrets[0]["namespace"]?.text ?? gateway.namespace == gateway.namespace
        else { continue }
        add(gateway, secrets[0]["name"], hosts([listener["hostname"]]))
      }
    }
    // The Secret is in the namespace of the proxy, so only that of Istio tells where to look.
    for gateway in objects("Gateway", group: "networking.istio.io")
    where gateway.namespace?.hasPrefix("istio-") == true {
      for entry in gateway.spec["servers"].items {
        let named = hosts(entry["hosts"].items).filter {
          !$0.name.holds("*") && !$0.name.holds("/")
        }
        add(gateway, entry["tls"]["credentialName"], named)
      }
    }
    for proxy in objects("HTTPProxy", group: "projectcontour.io") {
      let host = proxy.spec["virtualhost"]
      add(proxy, host["tls"]["secretName"], hosts([host["fqdn"]]))
    }
    // Traefik chooses among all its certificates by the name that the client asks for.
    let routes = objects("TLSStore").isEmpty ? objects("IngressRoute") : []
    var secrets: [String: Set<String>] = [:]
    let entries =
      traffic.ingresses.flatMap { $0.spec["tls"].items } + orders.values.joined().compactMap(\.spec)
    for entry in routes.isEmpty ? [] : entries {
      for name in (entry["hosts"].items + entry["dnsNames"].items).compactMap(\.text) {
        secrets[hasPlaceholder(name) ? "" : name, default: []].insert(
          entry["secretName"]?.text ?? "")
      }
    }
    for route in routes {
      guard let secret = route.spec["tls"]["secretName"] else { continue }
      let own = Self.hosts(ofTraefik: route).filter { host in
        ["", host.name, "*" + host.name.drop { $0 != "." }].allSatisfy { name in
          secrets[name, default: []].allSatisfy { $0 == secret.text }
        }
      }
      add(route, secret, own)
    }
    return found
  }

  private var unverifiedHostsOfTunnels: Set<String> {
    let texts = workloads.filter { $0.runs(["cloudflared"]) }.flatMap(mountedTexts)
    let rules = texts.flatMap { $0.pieces(around: "- hostname: ").dropFirst() }
    return Set(
      rules.filter { $0.holds("noTLSVerify: true") }.map {
        String($0.pieces(atAnyOf: " \r\n\"'").first ?? "")
      })
  }

  /// The names in `` Host(`shop.example.com`) ``.
  private static func hosts(ofTraefik route: Object) -> [ServedHost] {
    route.spec["routes"].items.compactMap { $0["match"] }.flatMap { match in
      (" " + (match.text ?? "")).replacing("!Host(", with: "").pieces(around: "Host(`").dropFirst()
        .map {
          ServedHost(name: $0.prefix { $0 != "`" }.lowercased(), location: match.location)
        }
    }
  }

  /// Whether cert-manager requests the host; true if the names are not all known.
  private static func orders(_ certificate: Object, _ host: String) -> Bool {
    let spec = certificate.spec
    let nodes =
      spec["dnsNames"].items + spec["ipAddresses"].items + [spec["commonName"]].compactMap { $0 }
    let names = nodes.compactMap { $0.text?.lowercased() }
    if names.isEmpty || nodes.contains(where: \.isUnknown) { return true }
    let parent = host.pieces(".", atMost: 2).dropFirst().first
    return names.contains { $0 == host || parent.map { "*.\($0)" } == $0 }
  }
}
