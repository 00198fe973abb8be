import Certificates
import Flags
import Inventory
import Text

extension TLS {
  static let allowedPeers = Rule(
    "tls/allowed-peers",
    title: "etcd allows the common names of its peer certificates",
    problem: "etcd rejects a peer's certificate",
    severity: .critical, urgency: .broken,
    why: """
      With --peer-cert-allowed-cn, a member accepts only peers whose certificate has this common \
      name. Existing connections stay open, so quorum is lost when members restart.
      """,
    fix: """
      Use the allowed common name in every member's peer certificate, or remove \
      --peer-cert-allowed-cn.
      """,
    needs: [.etcd],
    examples: """
      cp-2$ etcd --name=cp-2 --peer-cert-file=/etc/kubernetes/pki/peer.crt \
      --initial-cluster=cp-1=https://cp-1:2380,cp-2=https://cp-2:2380
      -- hosts/cp-2/etc/kubernetes/pki/peer.crt --
      <server.crt>
      # passes
      cp-1$ etcd --name=cp-1 --peer-cert-allowed-cn=kube-apiserver \
      --initial-cluster=cp-1=https://cp-1:2380,cp-2=https://cp-2:2380
      # fails
      cp-1$ etcd --name=cp-1 ↓--peer-cert-allowed-cn=etcd-peer \
      --initial-cluster=cp-1=https://cp-1:2380,cp-2=https://cp-2:2380
      """,
    judging: \.etcdProcesses
  ) { process, cluster in
    let option = process["peer-cert-allowed-cn"]
    let allowed = option.list.filter { !$0.isEmpty }
    guard option.isSet, !option.isUnknown, !allowed.isEmpty,
      !allowed.contains(where: { hasPlaceholder($0) })
    else { return .notApplicable }
    let hosts =
      cluster.etcd.members.first { $0.host == process.host }.flatMap(cluster.etcd.etcdCluster)?
      .members.compactMap(\.host) ?? []
    let peers = cluster.certificateRoles.filter {
      $0.part == .peer && $0.component?.program == .etcd && $0.hostName != process.host
        && hosts.contains($0.hostName ?? "")
    }
    if peers.isEmpty {
      return .notAssessed(missing: .other("the peer certificates of the other etcd members"))
    }
    guard
      let peer = peers.first(where: {
        !allowed.contains($0.use.certificate.subject.commonName ?? "")
      })
    else { return .passes }
    return .fails(
      "allows only peers named \(allowed.firstNames), but \(peer.hostName ?? "") has a certificate for \(peer.use.certificate.subject.commonName ?? "no name")",
      at: option.location, related: [Related("the peer certificate", at: peer.use.location)])
  }
}
