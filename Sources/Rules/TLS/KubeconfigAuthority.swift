import Certificates
import Inventory
import Text

extension TLS {
  static let kubeconfigAuthority = Rule(
    "tls/kubeconfig-authority",
    title: "Kubeconfigs contain the CA that signed the API server certificates",
    problem: "Kubeconfig has the wrong CA",
    severity: .high, urgency: .broken,
    why: """
      A component whose kubeconfig contains an old CA rejects the API server's certificate and \
      cannot work. Behind a load balancer, this may affect only some hosts.
      """,
    fix: """
      Set certificate-authority-data to the current ca.crt, base64-encoded, and restart the \
      component. If its client certificate is from the old CA, issue a new one too.
      """,
    needs: [.kubeconfigs, .certificates],
    examples: """
      -- hosts/cp-1/admin.conf --
      apiVersion: v1
      kind: Config
      clusters:
      - name: prod
        cluster:
          server: https://api.example.internal:6443
          certificate-authority: /etc/kubernetes/pki/other.crt
      # passes
      -- hosts/cp-1/etc/kubernetes/pki/apiserver.crt --
      <server.crt>
      -- hosts/cp-1/etc/kubernetes/pki/other.crt --
      <authority.crt>
      # fails
      -- hosts/cp-1/etc/kubernetes/pki/apiserver.crt --
      <server.crt>
      -- hosts/cp-1/etc/kubernetes/pki/other.crt --
      ↓<replaced-authority.crt>
      """,
    further: """
      # not applicable: no API server certificate
      -- hosts/cp-1/etc/kubernetes/pki/ca.crt --
      <authority.crt>
      -- hosts/cp-1/admin.conf --
      apiVersion: v1
      kind: Config
      clusters:
      - name: prod
        cluster: {server: https://api.example.internal:6443}
      # not assessed: the name may have a certificate from that CA
      cp-1$ kube-apiserver --tls-cert-file=/pki/apiserver.crt --tls-sni-cert-key=/pki/api.crt,/pki/api.key
      -- hosts/cp-1/pki/apiserver.crt --
      <server.crt>
      -- hosts/cp-1/etc/kubernetes/pki/other.crt --
      <replaced-authority.crt>
      """,
    judging: \.trustingKubeconfigs
  ) { subject, cluster in
    let host = subject.kubeconfig.cluster.flatMap { URLHost.of($0.server) }
    for server in subject.servers {
      let chain = cluster.certificates(inFileOf: server.use).dropFirst().map(\.certificate)
      let trust = cluster.trust.verify(
        server.use.certificate, shownWith: chain, by: subject.authorities.map(\.certificate),
        whateverTheDate: true)
      guard case .refused(let reason) = trust else { continue }
      if let host, server.mayShowAnother(to: host) { return unknownSNI }
      let other = subject.authorities.first?.certificate.subject.description ?? ""
      return .fails(
        "trusts \(other), but not the certificate of an API server: \(reason)",
        related: [Related("API server certificate", at: server.use.location)])
    }
    return .passes
  }
}

/// A host's kubeconfig with its CAs, and the certificates of the API servers that it connects to.
private struct TrustingKubeconfig: Subject {
  let kubeconfig: Kubeconfig
  let authorities: [CertificateUse]
  let servers: [APIServerCertificate]

  var title: String { kubeconfig.title }
  var location: Location { authorities.first?.location ?? kubeconfig.location }
  var hostName: String? { kubeconfig.host }
}

extension Cluster {
  /// All certificates of the file that contains this one, in their order.
  func certificates(inFileOf use: CertificateUse?) -> [CertificateUse] {
    certificates.filter { $0.source == .file && $0.location.file === use?.location.file }
  }

  fileprivate var trustingKubeconfigs: [TrustingKubeconfig] {
    let servers = trust.apiServerCertificates
    let authorities = Dictionary(
      grouping: certificateRoles.filter { $0.part == .authority && $0.kubeconfig != nil }
    ) { $0.kubeconfig ?? "" }
    return kubeconfigs.compactMap { kubeconfig in
      guard kubeconfig.isOfThisCluster, let own = authorities[kubeconfig.key] else { return nil }
      // Only the API server on the same host if the file has a local address, else all of them.
      let isLocal = kubeconfig.clusters.contains {
        URLHost.of($0.server).map(URLHost.isLocal) == true
      }
      let expected = isLocal ? servers.filter { $0.use.host == kubeconfig.host } : servers
      guard !expected.isEmpty else { return nil }
      return TrustingKubeconfig(
        kubeconfig: kubeconfig, authorities: own.map(\.use), servers: expected)
    }
  }
}
