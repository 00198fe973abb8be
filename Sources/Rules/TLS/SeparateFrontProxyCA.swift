import Certificates
import Flags
import Inventory

extension TLS {
  static let separateFrontProxyCA = Rule(
    "tls/separate-front-proxy-ca",
    title: "The front proxy has its own CA",
    problem: "Front proxy and clients share a CA",
    severity: .high,
    why: """
      A client with a certificate from the front proxy CA can act as any user by setting request \
      headers. If ordinary clients use the same CA, any of them can do this. Setting \
      --requestheader-allowed-names restricts this to certificates with a listed name.
      """,
    fix: Fix(
      """
      Create a separate CA for the front proxy, and issue a client certificate from it, with a \
      common name listed in --requestheader-allowed-names. Use new files, because other flags may \
      refer to the existing ones. Then set --proxy-client-cert-file, --proxy-client-key-file and \
      --requestheader-client-ca-file together.
      """,
      .set("requestheader-client-ca-file"), .set("proxy-client-cert-file"),
      .set("proxy-client-key-file")),
    needs: [.apiServer],
    examples: """
      # passes
      cp-1$ kube-apiserver --client-ca-file=/pki/ca.crt \
      --requestheader-client-ca-file=/pki/front-proxy-ca.crt
      -- hosts/cp-1/pki/ca.crt --
      <authority.crt>
      -- hosts/cp-1/pki/front-proxy-ca.crt --
      <narrow-root.crt>
      # fails
      cp-1$ kube-apiserver --client-ca-file=/pki/ca.crt ↓--requestheader-client-ca-file=/pki/ca.crt
      """,
    further: """
      # fails: two files with the same certificate
      cp-1$ kube-apiserver --client-ca-file=/pki/ca.crt \
      ↓--requestheader-client-ca-file=/pki/front-proxy-ca.crt
      -- hosts/cp-1/pki/ca.crt --
      <authority.crt>
      -- hosts/cp-1/pki/front-proxy-ca.crt --
      <authority.crt>
      # not applicable
      cp-1$ kube-apiserver --client-ca-file=/pki/ca.crt
      # fails: the file of the front proxy also contains the CA of clients
      cp-1$ kube-apiserver --client-ca-file=/pki/ca.crt \
      ↓--requestheader-client-ca-file=/pki/front-proxy-ca.crt
      -- hosts/cp-1/pki/ca.crt --
      <authority.crt>
      -- hosts/cp-1/pki/front-proxy-ca.crt --
      <narrow-root.crt>
      <authority.crt>
      """,
    judging: \.apiServers
  ) { server, cluster in
    let flags = ["requestheader-client-ca-file", "client-ca-file"]
    let result = verdict(
      flags, of: server, in: cluster, "uses the same CA for clients and the front proxy")
    // Installers create a CA for each purpose.
    guard case .passes = result, server.source != .installer else { return result }
    let lacksFile = flags.contains {
      cluster.trust.certificateFile(at: server[$0].value, on: server.host) == nil
    }
    return lacksFile ? .notAssessed(missing: .certificates) : .passes
  }

  /// Judges two flags of an API server that must name different CAs.
  static func verdict(
    _ flags: [String], of server: Component, in cluster: Cluster, _ message: String
  ) -> Verdict {
    guard flags.allSatisfy({ server.has($0) }) else { return .notApplicable }
    let paths = flags.map { server[$0].value ?? "" }
    let place = server[flags[0]].location
    if paths[0] == paths[1] { return .fails(message, at: place) }
    // Every certificate in such a file is trusted, not only the first.
    let files = paths.map {
      cluster.certificates(inFileOf: cluster.trust.certificateFile(at: $0, on: server.host))
    }
    func twin(of use: CertificateUse) -> CertificateUse? {
      files[1].first { $0.certificate.fingerprint == use.certificate.fingerprint }
    }
    // A root after the CA in each file is a chain, as k3s writes it for custom CAs.
    let issuers = files.compactMap(\.first?.certificate.fingerprint)
    guard
      let first = files[0].first(where: {
        twin(of: $0) != nil && issuers.contains($0.certificate.fingerprint)
      }),
      let second = twin(of: first)
    else { return .passes }
    return .fails(
      message, at: place,
      related: [
        Related("CA in --\(flags[0])", at: first.location),
        Related("CA in --\(flags[1])", at: second.location),
      ])
  }
}
