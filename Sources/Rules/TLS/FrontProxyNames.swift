import Certificates
import Flags
import Inventory
import Text

extension TLS {
  static let frontProxyNames = Rule(
    "tls/front-proxy-names",
    title: "Only the front proxy may set request headers for other users",
    problem: "The front proxy's allowed names are missing or wrong",
    severity: .medium,
    why: """
      Without --requestheader-allowed-names, every client with a certificate from the front proxy \
      CA can act as any user. If the API server's own proxy certificate is not in the list, \
      aggregated API servers reject its requests.
      """,
    fix: Fix(
      """
      Set --requestheader-allowed-names to the common name of the certificate in \
      --proxy-client-cert-file (kubeadm: front-proxy-client).
      """,
      .set("requestheader-allowed-names")),
    needs: [.apiServer],
    examples: """
      # passes
      cp-1$ kube-apiserver --requestheader-client-ca-file=/pki/front-proxy-ca.crt \
      --requestheader-allowed-names=front-proxy-client
      # fails
      cp-1$ kube-apiserver ↓--requestheader-client-ca-file=/pki/front-proxy-ca.crt
      # fails
      cp-1$ kube-apiserver --requestheader-client-ca-file=/pki/front-proxy-ca.crt \
      ↓--requestheader-allowed-names=aggregator \
      --proxy-client-cert-file=/etc/kubernetes/pki/proxy.crt
      -- hosts/cp-1/etc/kubernetes/pki/proxy.crt --
      <client-only.crt>
      # not applicable
      cp-1$ kube-apiserver --client-ca-file=/pki/ca.crt
      """,
    judging: \.apiServers
  ) { server, cluster in
    guard server.has("requestheader-client-ca-file") else { return .notApplicable }
    let option = server["requestheader-allowed-names"]
    let names = option.list.filter { !$0.isEmpty }
    guard !names.isEmpty else {
      let place = option.isSet ? option : server["requestheader-client-ca-file"]
      let verdict = Verdict.fails(
        "allows all clients with a front proxy certificate to act as any user", at: place.location)
      return option.isSet ? verdict : server.verdictOnAbsence(verdict)
    }
    let path = server["proxy-client-cert-file"].value
    guard let proxy = cluster.trust.certificateFile(at: path, on: server.host) else {
      // Installers issue the certificate for the name that they allow.
      return (path ?? "").isEmpty || server.source == .installer
        ? .passes : .notAssessed(missing: .certificates)
    }
    guard let name = proxy.certificate.subject.commonName, !names.contains(name)
    else { return .passes }
    return .fails(
      "allows only \(names.joined(separator: ", ")), but its own proxy certificate is for \(name)",
      at: option.location, related: [Related("proxy certificate", at: proxy.location)],
      fix: Fix(
        "Add \(name) to --requestheader-allowed-names.", .set("requestheader-allowed-names")))
  }
}
