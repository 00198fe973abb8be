import Certificates
import Inventory
import Text

extension TLS {
  static let certificateUsage = Rule(
    "tls/certificate-usage",
    title: "Certificates have the key usages that they need",
    problem: "Certificate lacks a key usage",
    severity: .high, urgency: .broken,
    why: """
      Clients reject a server certificate without serverAuth, and servers reject a client \
      certificate without clientAuth. The component starts, but its connections fail.
      """,
    fix: "Issue a new certificate with the missing extended key usage.",
    needs: [.certificates],
    examples: """
      # passes
      -- hosts/cp-1/etc/kubernetes/pki/apiserver.crt --
      <server.crt>
      # fails
      -- hosts/cp-1/etc/kubernetes/pki/apiserver.crt --
      ↓<client-only.crt>
      """,
    further: """
      # fails
      cp-1$ kube-apiserver --etcd-certfile=/etc/kubernetes/pki/apiserver-etcd-client.crt
      -- hosts/cp-1/etc/kubernetes/pki/apiserver-etcd-client.crt --
      ↓<server.crt>
      # fails: to its peers an etcd member is both server and client
      cp-1$ etcd --name=cp-1 --peer-cert-file=/etc/kubernetes/pki/peer.crt
      -- hosts/cp-1/etc/kubernetes/pki/peer.crt --
      ↓<server.crt>
      # not applicable
      -- hosts/cp-1/etc/kubernetes/pki/ca.crt --
      <authority.crt>
      # passes: it has another certificate as a client
      cp-1$ etcd --name=cp-1 --peer-cert-file=/pki/peer.crt --peer-client-cert-file=/pki/client.crt
      -- hosts/cp-1/pki/peer.crt --
      <server.crt>
      """,
    judging: \.presentedCertificates
  ) { role, _ in
    let given = role.use.certificate.extendedKeyUsage
    if given.isEmpty || given.contains(.any) { return .passes }
    // embed/config.go: with this option, a member connects to its peers with another certificate.
    let onlyServes = role.part == .peer && role.component?.has("peer-client-cert-file") == true
    let missing = role.wantedUsages.filter {
      !given.contains($0) && !(onlyServes && $0 == .clientAuth)
    }
    if missing.isEmpty { return .passes }
    let names = missing.map(\.description).joined(separator: " or ")
    return .fails("is a \(role.part.words) without the extended key usage \(names)")
  }
}

extension Cluster {
  /// The certificates that components and users present, by flag, kubeconfig or kubeadm's file name.
  var presentedCertificates: [CertificateRole] {
    struct Key: Hashable {
      let location: Location
      let part: CertificateRole.Part
    }
    var seen: Set<Key> = []
    var found = certificateRoles.filter {
      $0.part != .authority && seen.insert(Key(location: $0.use.location, part: $0.part)).inserted
    }
    let known = Set(found.map(\.use.location.path))
    for use in certificates where use.source == .file && use.order == 0 {
      guard use.fileName == "apiserver.crt", !known.contains(use.location.path) else { continue }
      found.append(CertificateRole(use: use, part: .server, purpose: "API server"))
    }
    return found
  }
}
