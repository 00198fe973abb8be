import Certificates
import Flags
import Inventory
import Text

extension TLS {
  static let signedByItsCA = Rule(
    "tls/signed-by-its-ca",
    title: "Certificates are signed by the CA that their peers trust",
    problem: "Certificate is not trusted by its peers",
    severity: .high, urgency: .broken,
    why: """
      Clients and servers reject a certificate that was not signed by a CA they trust. After an \
      incomplete CA rotation, a host can have the new CA and an old certificate, or the other way \
      round. The problem often appears only when the process restarts.
      """,
    fix: """
      First check that the peer's flag points to the right CA file. If it does, restore that file \
      or issue a new certificate from this CA.
      """,
    needs: [.certificates],
    examples: """
      # passes
      -- hosts/cp-1/etc/kubernetes/pki/ca.crt --
      <authority.crt>
      -- hosts/cp-1/etc/kubernetes/pki/apiserver.crt --
      <server.crt>
      # fails
      -- hosts/cp-1/etc/kubernetes/pki/ca.crt --
      <authority.crt>
      -- hosts/cp-1/etc/kubernetes/pki/apiserver.crt --
      ↓<server-of-replaced-authority.crt>
      """,
    further: """
      # fails: it names the right issuer, but is signed with another key
      -- hosts/cp-1/etc/kubernetes/pki/ca.crt --
      <authority.crt>
      -- hosts/cp-1/etc/kubernetes/pki/elsewhere.crt --
      ↓<forged.crt>
      # fails
      cp-1$ kube-apiserver --kubelet-client-certificate=/etc/kubernetes/pki/api-to-kubelets.crt
      w-1$ kubelet --client-ca-file=/etc/kubernetes/pki/kubelets.crt
      -- hosts/w-1/etc/kubernetes/pki/kubelets.crt --
      <replaced-authority.crt>
      -- hosts/cp-1/etc/kubernetes/pki/api-to-kubelets.crt --
      ↓<client-only.crt>
      # not applicable
      -- hosts/cp-1/etc/kubernetes/pki/apiserver.crt --
      <server.crt>
      """,
    judging: \.signedLeaves
  ) { leaf, cluster in
    let certificate = leaf.use.certificate
    if case .forged(let issuer) = cluster.trust.issuance(of: certificate) {
      return .fails(
        "names \(certificate.issuer) as its issuer, but is signed with a different key",
        related: [Related("CA certificate", at: issuer.location)])
    }
    if leaf.verifiers.isEmpty { return .notApplicable }
    for verifier in leaf.verifiers {
      let trust = cluster.trust.verify(
        certificate, shownWith: leaf.chain,
        by: verifier.authorities.map(\.certificate), whateverTheDate: true)
      guard case .refused(let reason) = trust, let authority = verifier.authorities.first else {
        continue
      }
      let name = authority.certificate.subject
      return .fails(
        "is not trusted by \(verifier.name), which uses the CA \(name): \(reason)",
        related: [Related("CA certificate", at: authority.location)])
    }
    return .passes
  }
}

/// A certificate with the components that verify it.
private struct SignedLeaf: Subject {
  let use: CertificateUse
  /// The certificates after the leaf in its file.
  var chain: [Certificate] = []
  var verifiers: [Verifier] = []

  var title: String { use.title }
  var location: Location { use.location }
  var hostName: String? { use.host }

  struct Verifier {
    /// `etcd on cp-2`
    let name: String
    let authorities: [CertificateUse]
  }
}

extension Cluster {
  /// The certificates whose verifying CAs are known, from flags or kubeadm's file names, and those
  /// with a signature that is not from their issuer.
  fileprivate var signedLeaves: [SignedLeaf] {
    let files = certificates.filter { $0.source == .file }
    let byPath = Dictionary(grouping: files) { $0.location.path }
    let roles = Dictionary(grouping: certificateRoles) { $0.use.location }
    let verifiers = Dictionary(grouping: certificateRoles.filter { $0.part == .authority }) {
      $0.flag ?? ""
    }
    return certificates.compactMap { use in
      var leaf = SignedLeaf(use: use)
      if use.order == 0 {
        leaf.chain = (byPath[use.location.path] ?? []).dropFirst().map(\.certificate)
        for role in roles[use.location] ?? [] {
          leaf.verifiers += Self.verifiers(of: role, among: verifiers)
        }
        if leaf.verifiers.isEmpty, let beside = Self.authorities(beside: use, byPath) {
          leaf.verifiers = [.init(name: "a peer", authorities: beside)]
        }
      }
      if case .forged = trust.issuance(of: use.certificate) { return leaf }
      return leaf.verifiers.isEmpty ? nil : leaf
    }
  }

  private static func verifiers(
    of role: CertificateRole, among authorities: [String: [CertificateRole]]
  ) -> [SignedLeaf.Verifier] {
    let option = role.flag ?? (role.part == .client ? "kubeconfig" : "")
    var found: [SignedLeaf.Verifier] = []
    // Pods may be shown another certificate.
    if role.part == .server, role.component?.has("tls-sni-cert-key") == true { return [] }
    for pair in handshakes where pair.presented == option {
      var order: [String] = []
      var byName: [String: [CertificateUse]] = [:]
      // Aggregated API servers get the CA of one host, which has to fit the proxy of that host.
      let isOwn = pair.verified == "kube-apiserver requestheader-client-ca-file"
      for authority in authorities[pair.verified] ?? []
      where !isOwn || authority.component?.host == role.component?.host {
        let name = authority.component?.title ?? authority.purpose
        if byName[name] == nil { order.append(name) }
        byName[name, default: []].append(authority.use)
      }
      found += order.map { .init(name: $0, authorities: byName[$0] ?? []) }
    }
    return found
  }

  /// The options that set a certificate, each with the option that sets the CA at the other end.
  private static let handshakes: [(presented: String, verified: String)] = [
    ("kube-apiserver etcd-certfile", "etcd trusted-ca-file"),
    ("kube-apiserver kubelet-client-certificate", "kubelet client-ca-file"),
    ("kube-apiserver proxy-client-cert-file", "kube-apiserver requestheader-client-ca-file"),
    ("kube-apiserver tls-cert-file", "kube-controller-manager root-ca-file"),
    ("kubeconfig", "kube-apiserver client-ca-file"),
    ("etcd cert-file", "kube-apiserver etcd-cafile"),
    ("etcd peer-cert-file", "etcd peer-trusted-ca-file"),
    ("kubelet tls-cert-file", "kube-apiserver kubelet-certificate-authority"),
  ]

  private static func authorities(
    beside use: CertificateUse, _ byPath: [String: [CertificateUse]]
  ) -> [CertificateUse]? {
    guard use.source == .file else { return nil }
    for (leaf, authority) in pairs where use.location.path.hasSuffix("/" + leaf) {
      let folder = use.location.path.dropLast(leaf.utf8.count)
      return byPath[folder + authority]
    }
    return nil
  }

  /// kubeadm `cmd/kubeadm/app/constants`: leaf certificates and their CAs in the PKI folder.
  private static let pairs = [
    ("etcd/server.crt", "etcd/ca.crt"), ("etcd/peer.crt", "etcd/ca.crt"),
    ("etcd/healthcheck-client.crt", "etcd/ca.crt"),
    ("apiserver-etcd-client.crt", "etcd/ca.crt"), ("apiserver.crt", "ca.crt"),
    ("apiserver-kubelet-client.crt", "ca.crt"),
    ("front-proxy-client.crt", "front-proxy-ca.crt"),
  ]
}
