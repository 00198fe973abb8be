import Inventory
import Kubernetes
import Text
import YAML

extension TLS {
  static let suitableIssuers = Rule(
    "tls/suitable-issuers",
    title: "Issuers can issue the requested certificates",
    problem: "Issuer cannot issue a usable certificate",
    severity: .high, urgency: .broken,
    why: """
      cert-manager accepts the object and reports the failure only in events. Clients are then \
      served the ingress controller's default certificate or an untrusted one.
      """,
    fix: """
      Correct the issuer's name and kind: a ClusterIssuer needs kind: ClusterIssuer, or \
      the annotation cert-manager.io/cluster-issuer.
      """,
    examples: """
      -- input.yaml --
      apiVersion: cert-manager.io/v1
      kind: ClusterIssuer
      metadata: {name: acme}
      spec:
        acme:
          server: https://acme-v02.api.letsencrypt.org/directory
          solvers: [{http01: {}}]
      # passes
      -- Certificate --
      spec.issuerRef: {kind: ClusterIssuer, name: acme}
      spec.dnsNames: [shop.example.com]
      # fails
      -- Certificate --
      spec.issuerRef: {kind: ClusterIssuer, name: acme}
      spec.dnsNames: [↓"*.example.com"]
      """,
    further: """
      # fails, complete
      -- input.yaml --
      apiVersion: cert-manager.io/v1
      kind: ClusterIssuer
      metadata: {name: acme}
      spec:
        acme:
          server: https://acme-staging-v02.api.letsencrypt.org/directory
          solvers: [{dns01: {}}]
      -- Certificate --
      spec.issuerRef: {kind: ClusterIssuer, name: ↓acme}
      spec.dnsNames: [shop.example.com]
      # fails
      -- Ingress --
      metadata.annotations: {cert-manager.io/issuer: ↓acme}
      spec.tls: [{hosts: [shop.example.com], secretName: web}]
      # fails
      apiVersion: cert-manager.io/v1
      kind: ClusterIssuer
      metadata: {name: public}
      spec: {acme: {server: "https://acme-v02.api.letsencrypt.org/directory"}}
      ---
      apiVersion: cert-manager.io/v1
      kind: Certificate
      metadata: {name: api}
      spec:
        issuerRef: {kind: ClusterIssuer, name: public}
        dnsNames: [api.example.com, ↓api.shop.svc]
      # fails
      -- gateway.yaml --
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata: {name: web, namespace: shop, annotations: {cert-manager.io/cluster-issuer: acme}}
      spec:
        listeners:
        - {hostname: ↓"*.example.com", tls: {certificateRefs: [{name: web}]}}
      # passes: cert-manager skips a listener whose Secret is in another namespace
      -- gateway.yaml --
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata: {name: web, namespace: shop, annotations: {cert-manager.io/cluster-issuer: acme}}
      spec:
        listeners:
        - {hostname: shop.example.com, tls: {certificateRefs: [{name: web}]}}
        - {hostname: "*.example.com", tls: {certificateRefs: [{name: all, namespace: edge}]}}
      # passes: one wildcard has a Certificate of its own, and cert-manager is told to skip the other
      -- Certificate all --
      spec.issuerRef: {kind: ClusterIssuer, name: acme}
      spec.dnsNames: [shop.example.com]
      -- gateway.yaml --
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata:
        name: web
        namespace: shop
        annotations: {cert-manager.io/cluster-issuer: acme, cert-manager.io/ignore-tls-listeners: b}
      spec:
        listeners:
        - {name: a, hostname: "*.example.com", tls: {certificateRefs: [{name: all}]}}
        - {name: b, hostname: "*.example.org", tls: {certificateRefs: [{name: bought}]}}
      # fails: the only solver is for another zone
      -- zones.yaml --
      apiVersion: cert-manager.io/v1
      kind: ClusterIssuer
      metadata: {name: zones}
      spec:
        acme:
          server: https://acme.example
          privateKeySecretRef: {name: account}
          solvers: [{selector: {dnsZones: [shop.example]}, dns01: {cloudflare: {apiTokenSecretRef: {name: token, key: token}}}}]
      ---
      apiVersion: cert-manager.io/v1
      kind: Certificate
      metadata: {name: zones, namespace: shop}
      spec: {secretName: web, dnsNames: [↓myshop.example], issuerRef: {name: zones, kind: ClusterIssuer}}
      # passes
      -- zones.yaml --
      apiVersion: cert-manager.io/v1
      kind: ClusterIssuer
      metadata: {name: zones}
      spec:
        acme:
          server: https://acme.example
          privateKeySecretRef: {name: account}
          solvers: [{selector: {dnsZones: [shop.example]}, dns01: {cloudflare: {apiTokenSecretRef: {name: token, key: token}}}}]
      ---
      apiVersion: cert-manager.io/v1
      kind: Certificate
      metadata: {name: zones, namespace: shop}
      spec: {secretName: web, dnsNames: [shop.example, "*.shop.example"], issuerRef: {name: zones, kind: ClusterIssuer}}
      # fails: the values of a chart name the issuer
      -- release.yaml --
      apiVersion: cert-manager.io/v1
      kind: ClusterIssuer
      metadata: {name: public-names}
      spec: {selfSigned: {}}
      ---
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: web, namespace: shop}
      spec:
        values: {ingress: {annotations: {cert-manager.io/cluster-issuer: ↓pubilc-names}}}
      # fails: the dns01 solver is for another zone
      -- input.yaml --
      apiVersion: cert-manager.io/v1
      kind: ClusterIssuer
      metadata: {name: zones}
      spec: {acme: {solvers: [{http01: {}}, {dns01: {}, selector: {dnsZones: [example.org]}}]}}
      -- Certificate --
      spec.issuerRef: {kind: ClusterIssuer, name: zones}
      spec.dnsNames: [↓"*.example.com"]
      """,
    judging: \.issuerUses
  ) { use, cluster in
    let name = use.issuer.text ?? ""
    let issuers = cluster.candidates(
      use.kind, name, from: use.object, clusterScoped: use.kind != "Issuer")
    if issuers.isEmpty {
      if use.kind == "Issuer", cluster.objects("Issuer", named: name).isEmpty,
        !cluster.objects("ClusterIssuer", named: name).isEmpty
      {
        return .fails(
          "uses the Issuer \(name), but that is a ClusterIssuer", at: use.issuer.location)
      }
      if !cluster.isWhole, cluster.objects(use.kind, named: name).isEmpty,
        let meant = cluster.objects(use.kind).prefix(200).first(where: {
          Likeness($0.name, name) == .typo
        })
      {
        return .fails(
          "uses the \(use.kind) \(name); did you mean \(meant.name)?", at: use.issuer.location)
      }
      if !cluster.isWhole, cluster.showsStartOfFlux, use.kind == "ClusterIssuer",
        cluster.objects("Issuer", named: name).isEmpty, !cluster.valuesContain(kind: use.kind),
        !cluster.releases.contains(where: { $0.chart?.holds("issuer") == true }),
        let other = cluster.objects(use.kind).first
      {
        return .fails(
          "uses the ClusterIssuer \(name), but the input has only \(cluster.objects(use.kind).prefix(20).map(\.name).firstNames)",
          at: use.issuer.location, related: [Related("a ClusterIssuer", at: other.location)]
        ).mitigated(by: "it may be created elsewhere")
      }
      guard cluster.isWhole,
        use.object.kind == "Certificate"
          || !cluster.certManagerIssuers.isEmpty
      else { return .notAssessed(missing: .objects(use.kind)) }
      return .fails("uses the \(use.kind) \(name), which does not exist", at: use.issuer.location)
        .missing(name)
    }
    let solvers = issuers.flatMap { $0.spec["acme"]["solvers"].items }
    if let wildcard = use.names.first(where: { name in
      let own = solvers.filter { maySolve(name, with: $0["selector"]) }
      return name.text?.hasPrefix("*.") == true && !own.isEmpty
        && own.allSatisfy { $0["dns01"].given == nil }
    }) {
      return .fails(
        "requests a wildcard, but \(name) has no dns01 solver for it", at: wildcard.location,
        fix: "Add a dns01 solver to the issuer, or list the names individually.")
    }
    if let name = use.names.first(where: { name in
      !solvers.isEmpty && !solvers.contains { maySolve(name, with: $0["selector"]) }
    }) {
      return .fails(
        "requests \(name.text ?? ""), which matches no solver in \(use.issuer.text ?? "")",
        at: name.location, related: [Related("the issuer", at: issuers[0].location)],
        fix: "Add the zone to the dnsZones of a solver whose credentials can change that zone.")
    }
    let servers = issuers.map { $0.spec["acme"]["server"]?.text ?? "" }
    if servers.allSatisfy({ $0.holds("letsencrypt.org") }),
      let own = use.names.first(where: { name in
        [".local", ".svc", ".internal", ".lan"].contains { name.text?.hasSuffix($0) == true }
      })
    {
      return .fails(
        "asks Let's Encrypt for \(own.text ?? ""), which is not a public name", at: own.location,
        fix:
          "Remove the name, because it makes the whole order fail. For private names, use an issuer with your own CA."
      )
    }
    // Repositories keep a staging copy of a Certificate to try changes.
    if issuers.allSatisfy({ $0.spec["acme"]["server"]?.text?.holds("acme-staging") == true }),
      cluster.isWhole || name.holds("prod"),
      !use.title.pieces(where: { !$0.isLetter }).contains(where: {
        $0.hasPrefix("stag") || $0.hasSuffix("staging") || $0.holds("test")
      })
    {
      return .fails(
        "uses the Let's Encrypt staging server, which no client trusts", at: use.issuer.location,
        related: [Related("the issuer", at: issuers[0].location)],
        fix: "Use an issuer with the server https://acme-v02.api.letsencrypt.org/directory.")
    }
    return .passing(on: solvers.isEmpty ? [] : use.names)
  }

  /// A solver with names and zones needs both to match (cert-manager, `acmeorders/util.go`).
  private static func maySolve(_ name: Node, with selector: Node?) -> Bool {
    guard let text = name.text?.lowercased(), !name.isUnknown, let selector, !selector.holdsUnknown,
      // Each Kustomization of Flux may give a variable another value.
      !selector.location.outermost.file.bytes.holds("${")
    else {
      return true
    }
    let names = selector["dnsNames"].items.compactMap { $0.text?.lowercased() }
    let zones = selector["dnsZones"].items.map { ($0.text ?? "").lowercased().pieces(".") }
    return (names.isEmpty || names.contains(text))
      && (zones.isEmpty || zones.contains { text.pieces(".").suffix($0.count) == $0[...] })
  }
}
