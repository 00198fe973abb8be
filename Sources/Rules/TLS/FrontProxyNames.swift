import Certificates
import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension TLS {
  static let frontProxyNames = Rule(
    "tls/front-proxy-names",
    title: "Only the front proxy may set request headers for other users",
    problem: "The front proxy's names or headers are missing or wrong",
    severity: .medium,
    why: """
      Without --requestheader-allowed-names, every client with a certificate from the front proxy \
      CA can act as any user. If the API server's own proxy certificate is not in the list, \
      aggregated API servers reject its requests. They also need the standard headers to identify \
      the user.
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
      --requestheader-allowed-names=front-proxy-client \
      --requestheader-username-headers=X-Remote-User --requestheader-group-headers=x-remote-group
      # fails
      cp-1$ kube-apiserver ↓--requestheader-client-ca-file=/pki/front-proxy-ca.crt \
      --requestheader-allowed-names=front-proxy-client
      """,
    further: """
      # fails
      cp-1$ kube-apiserver --requestheader-client-ca-file=/pki/front-proxy-ca.crt \
      --requestheader-allowed-names=front-proxy-client \
      --requestheader-username-headers=X-Remote-User ↓--requestheader-group-headers=X-Remote-Groups
      # fails
      cp-1$ kube-apiserver ↓--requestheader-client-ca-file=/pki/front-proxy-ca.crt
      # fails
      cp-1$ kube-apiserver --requestheader-client-ca-file=/pki/front-proxy-ca.crt \
      ↓--requestheader-allowed-names=aggregator \
      --requestheader-username-headers=X-Remote-User --requestheader-group-headers=x-remote-group \
      --proxy-client-cert-file=/etc/kubernetes/pki/proxy.crt
      -- hosts/cp-1/etc/kubernetes/pki/proxy.crt --
      <client-only.crt>
      # fails: the API server has no certificate for the aggregated API
      cp-1$ kube-apiserver --requestheader-client-ca-file=/pki/front-proxy-ca.crt \
      ↓--requestheader-allowed-names=front-proxy-client \
      --requestheader-username-headers=X-Remote-User --requestheader-group-headers=X-Remote-Group
      -- api.yaml --
      apiVersion: apiregistration.k8s.io/v1
      kind: APIService
      metadata: {name: v1beta1.metrics.k8s.io}
      spec: {service: {name: metrics-server, namespace: kube-system}}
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
    if let verdict = missingHeader(of: server) { return verdict }
    let path = server["proxy-client-cert-file"].value
    if path == nil, server.source != .installer,
      let api = cluster.objects("APIService").first(where: { $0.spec["service"].given != nil })
    {
      return server.verdictOnAbsence(
        .fails(
          "has no --proxy-client-cert-file, so \(api.title) rejects its requests",
          at: option.location, related: [Related("the aggregated API", at: api.location)],
          fix: """
            Set --proxy-client-cert-file and --proxy-client-key-file to a client certificate from the \
            front proxy CA, with one of the allowed names (kubeadm: front-proxy-client.crt and .key).
            """))
    }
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

  /// The API server always sends these headers, but tells aggregated API servers to read those in its
  /// flags, which have no default (apiserver `pkg/server/options/authentication.go`, Validate).
  private static func missingHeader(of server: Component) -> Verdict? {
    let headers: [(String, String)] = [
      ("requestheader-username-headers", "X-Remote-User"),
      ("requestheader-group-headers", "X-Remote-Group"),
    ]
    for (flag, header) in headers {
      let option = server[flag]
      if option.list.contains(where: { $0.lowercased() == header.lowercased() }) { continue }
      // Installers set them.
      if !option.isSet, server.source == .installer { continue }
      let place = option.isSet ? option : server["requestheader-client-ca-file"]
      let verdict = Verdict.fails(
        "has no \(header) in --\(flag), which aggregated APIs such as metrics-server need",
        at: place.location, fix: Fix("Add \(header) to --\(flag).", .set(flag)))
      return option.isSet ? verdict : server.verdictOnAbsence(verdict)
    }
    return nil
  }
}
