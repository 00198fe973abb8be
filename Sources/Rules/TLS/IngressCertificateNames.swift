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
    severity: .high,
    why: """
      Browsers reject a certificate that does not contain the host name. Some ingress controllers \
      then serve their own default certificate, which browsers reject too.
      """,
    fix: """
      Issue a certificate for all hosts of the tls entry, or set secretName to the Secret with the \
      right certificate.
      """,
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
      """,
    judging: \.ingressCertificates
  ) { use, _ in
    let missing = use.hosts.filter { host in host.text.map { !use.names($0) } ?? false }
    guard let first = missing.first else { return .passes }
    let names = missing.compactMap(\.text).joined(separator: ", ")
    let served = use.ingress.spec["rules"].items.compactMap { $0["host"]?.text }
    let isOfEntry =
      !served.isEmpty && served.allSatisfy(use.names)
      && !missing.contains { served.contains($0.text ?? "") }
    return .fails(
      "uses a certificate that does not contain \(names)", at: first.location,
      related: [Related("certificate", at: use.certificate)],
      fix: isOfEntry
        ? "List the hosts of the rules in the tls entry; the certificate already contains them."
        : nil
    ).mitigated(by: isOfEntry ? "the certificate has the hosts that the Ingress serves" : nil)
  }
}

/// A tls entry of an Ingress, with the leaf certificate in its Secret or the cert-manager
/// Certificate that makes this Secret.
private struct IngressCertificate: Subject {
  let ingress: Object
  let hosts: [Node]
  let certificate: Location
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
    return traffic.ingresses.flatMap { ingress in
      ingress.spec["tls"].items.compactMap { entry in
        let hosts = entry["hosts"].items
        guard let name = entry["secretName"]?.text, !hosts.isEmpty else { return nil }
        if let secret = referenced("Secret", name, from: ingress) {
          let own = byPlace["tls.crt of \(secret.title)"]?
            .filter { $0.location.path == secret.file.path }
          guard let leaf = own?.first else { return nil }
          return IngressCertificate(ingress: ingress, hosts: hosts, certificate: leaf.location) {
            $0.hasPrefix("*") || leaf.certificate.names($0)
          }
        }
        let order = orders[name]?.filter { sharesNamespace($0, ingress) } ?? []
        // Overlays can each have their own Certificate of this name.
        guard order.count == 1, let order = order.first else { return nil }
        return IngressCertificate(ingress: ingress, hosts: hosts, certificate: order.location) {
          Self.orders(order, $0)
        }
      }
    }
  }

  /// Whether cert-manager requests the host; true if the names are not all known.
  private static func orders(_ certificate: Object, _ host: String) -> Bool {
    let spec = certificate.spec
    let nodes = spec["dnsNames"].items + [spec["commonName"]].compactMap { $0 }
    let names = nodes.compactMap(\.text)
    if names.isEmpty || names.contains(where: hasPlaceholder) { return true }
    let parent = host.pieces(".", atMost: 2).dropFirst().first
    return names.contains { $0 == host || parent.map { "*.\($0)" } == $0 }
  }
}
