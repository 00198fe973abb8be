import Certificates
import Flags
import Inventory
import Text

extension TLS {
  static let endpointInCertificate = Rule(
    "tls/endpoint-in-certificate",
    title: "API server certificates contain every address that clients use",
    problem: "API server certificate lacks an address",
    severity: .high, urgency: .broken,
    why: """
      Clients reject an API server certificate that does not contain the address they connect to. \
      If the load balancer's name is missing on one host only, requests fail only when they reach \
      that host.
      """,
    fix: Fix(
      """
      Add the names to apiServer.certSANs in the kubeadm configuration. On each control-plane \
      host, move apiserver.crt and apiserver.key aside, and run kubeadm init phase certs apiserver \
      --config FILE. FILE must contain that host's advertiseAddress and node name.
      """,
      with: [
        .k3s: addingToRancher("k3s", unit: "k3s"),
        .rke2: addingToRancher("rke2", unit: "rke2-server"),
        .talos:
          "Add the names to cluster.apiServer.certSANs, and apply the configuration to each control-plane machine.",
        .kops:
          "Add the names to spec.additionalSans, then run kops update cluster --yes and kops rolling-update cluster --yes.",
        .kubespray: "Add the names to supplementary_addresses_in_ssl_keys, and run cluster.yml.",
        .systemd:
          "From the same CA, issue a certificate with both the existing and the missing names, and restart one API server at a time.",
      ]),
    needs: [.certificates],
    examples: """
      # passes
      -- hosts/cp-1/etc/kubernetes/pki/apiserver.crt --
      <server.crt>
      -- hosts/cp-1/admin.conf --
      apiVersion: v1
      kind: Config
      clusters:
      - name: prod
        cluster: {server: https://api.example.internal:6443}
      # fails
      -- hosts/cp-1/etc/kubernetes/pki/apiserver.crt --
      ↓<server-without-endpoint.crt>
      -- hosts/cp-1/admin.conf --
      apiVersion: v1
      kind: Config
      clusters:
      - name: prod
        cluster: {server: https://api.example.internal:6443}
      # fails, mitigated: clients of the endpoints, such as Prometheus, use this address
      cp-1$ kube-apiserver --tls-cert-file=/pki/apiserver.crt --advertise-address=10.0.1.99
      -- hosts/cp-1/pki/apiserver.crt --
      ↓<server.crt>
      """,
    further: """
      # fails: pods use the first address of the Service range
      cp-1$ kube-apiserver --tls-cert-file=/etc/kubernetes/pki/apiserver.crt \
      --service-cluster-ip-range=10.100.0.0/16
      -- hosts/cp-1/etc/kubernetes/pki/apiserver.crt --
      ↓<server.crt>
      # not applicable
      -- hosts/cp-1/etc/kubernetes/pki/ca.crt --
      <authority.crt>
      # not assessed: the name may have a certificate of its own
      cp-1$ kube-apiserver --tls-cert-file=/pki/apiserver.crt --tls-sni-cert-key=/pki/api.crt,/pki/api.key
      -- hosts/cp-1/pki/apiserver.crt --
      <server-without-endpoint.crt>
      -- ClusterConfiguration --
      controlPlaneEndpoint: api.example.internal:6443
      # fails: the other certificate is for another name
      cp-1$ kube-apiserver --tls-cert-file=/pki/apiserver.crt --tls-sni-cert-key=/pki/a.crt,/pki/a.key:www.example
      -- hosts/cp-1/pki/apiserver.crt --
      ↓<server-without-endpoint.crt>
      -- ClusterConfiguration --
      controlPlaneEndpoint: api.example.internal:6443
      # fails: components on the same host use this address
      -- hosts/cp-1/etc/kubernetes/pki/apiserver.crt --
      ↓<server.crt>
      -- hosts/cp-1/admin.conf --
      apiVersion: v1
      kind: Config
      clusters:
      - name: prod
        cluster: {server: https://127.0.0.1:6443}
      # passes
      cp-1$ kube-apiserver --tls-cert-file=/pki/apiserver.crt --advertise-address=10.0.1.11
      -- hosts/cp-1/pki/apiserver.crt --
      <server.crt>
      """,
    judging: \.trust.apiServerCertificates
  ) { subject, cluster in
    let certificate = subject.use.certificate
    var missing: [String] = []
    if !certificate.names("kubernetes.default.svc") { missing.append("kubernetes.default.svc") }
    // The Service `kubernetes` has one address, of the first range.
    if let first = subject.server?["service-cluster-ip-range"].list.first,
      let address = CIDR(first)?.firstHost?.description, !certificate.names(address)
    {
      missing.append(address)
    }
    let endpoints = cluster.trust.sharedEndpoints + cluster.trust.ownEndpoints(of: subject.use.host)
    let absent = endpoints.filter { !certificate.names($0.host) && !hasPlaceholder($0.host) }
    missing += absent.map(\.host)
    if missing.isEmpty, endpoints.contains(where: { hasPlaceholder($0.host) }) {
      return .notAssessed(missing: .finalValues)
    }
    if !missing.isEmpty, missing.allSatisfy({ subject.mayShowAnother(to: $0) }) {
      return unknownSNI
    }
    if missing.isEmpty {
      // ha/distinct-advertise-addresses reports addresses that are shared or local.
      guard let option = subject.server?["advertise-address"], let address = option.value,
        IPAddress(address) != nil, !URLHost.isLocal(address),
        cluster.apiServers.count(where: { $0["advertise-address"].value == address }) == 1,
        !certificate.names(address)
      else { return .passes }
      return Verdict.fails(
        "does not contain \(address), which the API server advertises",
        related: [Related("advertised address", at: option.location)]
      ).mitigated(by: "pods connect to the Service address")
    }
    return .fails(
      "does not contain \(missing.joined(separator: ", "))",
      related: absent.prefix(3).map { Related("address that clients use", at: $0.location) }
    ).listing(missing)
  }

  static let unknownSNI = Verdict.notAssessed(
    missing: .other("the certificates in --tls-sni-cert-key"))

  private static func addingToRancher(_ name: String, unit: String) -> String {
    "Add the names to tls-san in /etc/rancher/\(name)/config.yaml, and run systemctl restart \(unit) on one server at a time."
  }
}

extension APIServerCertificate {
  /// Whether clients that connect to the host may get another certificate. They send no IP address as SNI.
  func mayShowAnother(to host: String) -> Bool {
    guard let server, IPAddress(host) == nil else { return false }
    // `CERT,KEY:NAME,NAME`; without names, those of the certificate count.
    return server.options.settings.filter { $0.name == "tls-sni-cert-key" }.contains { setting in
      guard let names = setting.value.pieces(":").dropFirst().first else { return true }
      return names.pieces(",").contains {
        $0 == host || $0.first == "*" && host.hasSuffix($0.dropFirst())
      }
    }
  }
}
