import Certificates
import Flags
import Inventory
import Text

extension TLS {
  static let etcdNames = Rule(
    "tls/etcd-names",
    title: "etcd certificates contain the addresses of their members",
    problem: "etcd certificate lacks an address",
    severity: .high, urgency: .broken,
    why: """
      API servers and etcd members reject a certificate that does not contain the address they \
      connect to. The member then cannot join the etcd cluster or serve clients.
      """,
    fix: """
      Issue a new certificate with both the existing and the missing names. With kubeadm, add them \
      to etcd.local.serverCertSANs (or peerCertSANs), move the old files aside, and run kubeadm \
      init phase certs etcd-server (or etcd-peer) --config FILE. FILE must contain that host's \
      advertiseAddress and node name.
      """,
    needs: [.etcd, .certificates],
    examples: """
      # passes
      cp-1$ etcd --name=cp-1 --cert-file=/etc/kubernetes/pki/server.crt \
      --advertise-client-urls=https://10.0.1.11:2379
      -- hosts/cp-1/etc/kubernetes/pki/server.crt --
      <server.crt>
      # fails
      cp-1$ etcd --name=cp-1 --cert-file=/etc/kubernetes/pki/server.crt \
      --advertise-client-urls=https://10.0.9.9:2379
      -- hosts/cp-1/etc/kubernetes/pki/server.crt --
      ↓<server.crt>
      """,
    further: """
      # not applicable: 0.0.0.0 is not the address of a member, and http:// URLs use no certificate
      cp-1$ etcd --name=cp-1 --cert-file=/etc/kubernetes/pki/server.crt \
      --listen-client-urls=https://0.0.0.0:2379,http://127.0.0.1:2381
      -- hosts/cp-1/etc/kubernetes/pki/server.crt --
      <server.crt>
      # not applicable
      cp-1$ etcd --name=cp-1
      -- hosts/cp-1/etc/kubernetes/pki/ca.crt --
      <authority.crt>
      # passes: clients use the name, not the address that it listens on
      cp-1$ etcd --name=cp-1 --cert-file=/pki/server.crt --advertise-client-urls=https://cp-1:2379 \
      --listen-client-urls=https://10.0.9.9:2379
      -- hosts/cp-1/pki/server.crt --
      <server.crt>
      # fails: the API server connects to 127.0.0.1
      cp-1$ etcd --name=cp-1 --cert-file=/pki/server.crt --listen-client-urls=https://0.0.0.0:2379
      cp-1$ kube-apiserver --etcd-servers=https://127.0.0.1:2379
      -- hosts/cp-1/pki/server.crt --
      ↓<server.crt>
      """,
    judging: \.etcdServerCertificates
  ) { subject, _ in
    let missing = subject.hosts.filter { !subject.role.use.certificate.names($0.host) }
    guard !missing.isEmpty else { return .passes }
    return .fails(
      "does not contain \(missing.map(\.host).joined(separator: ", "))",
      related: missing.prefix(3).map { Related("address of the member", at: $0.location) }
    ).listing(missing.map(\.host))
  }
}

/// The certificate of a member, with the hosts in the URLs of the member.
private struct EtcdServerCertificate: Subject {
  let role: CertificateRole
  let hosts: [(host: String, location: Location)]

  var title: String { role.title }
  var location: Location { role.use.location }
  var hostName: String? { role.hostName }
}

extension Cluster {
  fileprivate var etcdServerCertificates: [EtcdServerCertificate] {
    certificateRoles.compactMap { role in
      guard let member = role.component, member.program == .etcd else { return nil }
      var urls: [(url: Endpoint, location: Location)] = []
      func add(_ option: Option, where isUsed: (Endpoint) -> Bool = { _ in true }) {
        guard option.isSet else { return }
        urls += option.list.compactMap { Endpoint($0) }.filter(isUsed).map { ($0, option.location) }
      }
      switch role.part {
      case .server:
        add(member["advertise-client-urls"])
        // etcd listens only on IP addresses, which matter only if a client connects to them.
        let listeners = member.endpoints(["listen-client-urls"]) ?? []
        let addresses = host(named: member.host)?.addresses ?? []
        for server in apiServers {
          add(server["etcd-servers"]) { url in
            let isOwn =
              url.isLoopback
              ? server.host == member.host
              : addresses.contains(url.host) || listeners.contains { $0.host == url.host }
            return isOwn && listeners.contains { $0.port == url.port && $0.accepts(url.host) }
          }
        }
      case .peer: add(member["initial-advertise-peer-urls"])
      case .client, .authority: return nil
      }
      var hosts: [(host: String, location: Location)] = []
      for (url, location) in urls {
        guard url.scheme == "https", !url.isWildcard,
          url.host.utf8.allSatisfy({ Self.isOfHost($0) }),
          !hosts.contains(where: { $0.host == url.host })
        else { continue }
        hosts.append((url.host, location))
      }
      return hosts.isEmpty ? nil : EtcdServerCertificate(role: role, hosts: hosts)
    }
  }

  /// Placeholders such as `$(IP)`, `{{ ip }}` and kops' `__name__` are not host names yet.
  private static func isOfHost(_ byte: UInt8) -> Bool {
    switch byte {
    case UInt8(ascii: "a")...UInt8(ascii: "z"), UInt8(ascii: "0")...UInt8(ascii: "9"),
      UInt8(ascii: "."), UInt8(ascii: "-"), UInt8(ascii: ":"):
      true
    default: false
    }
  }
}
