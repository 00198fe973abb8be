import Flags
import Inventory
import Text

extension Etcd {
  static let peerCertificates = Rule(
    "etcd/peer-certificates",
    title: "etcd requires peer certificates",
    problem: "etcd does not require peer certificates",
    severity: .high, urgency: .open,
    why: """
      Without peer certificates, anyone who can reach port 2380 can act as an etcd member, and \
      read and change all data.
      """,
    fix: Fix(
      """
      First give every member a --peer-cert-file (with --peer-key-file) that is signed by the etcd \
      CA and allows clientAuth, or the members will reject each other. Then set \
      --peer-trusted-ca-file to this CA, and --peer-client-cert-auth=true, on one member at a \
      time. In a configuration file, they are trusted-ca-file and client-cert-auth below \
      peer-transport-security.
      """,
      .set("peer-trusted-ca-file"),
      .set("peer-client-cert-auth", to: "true")),
    aliases: ["CIS 2.5", "C-0157", "KCV-0046", "CKV_K8S_121"],
    needs: [.etcd], traits: [.flagsOnly],
    examples: """
      # passes
      etcd-1$ etcd --name=etcd-1 --peer-client-cert-auth=true --peer-trusted-ca-file=/ca.crt \
      --initial-cluster=etcd-1=https://etcd-1:2380,etcd-2=https://etcd-2:2380
      # fails
      etcd-1$ etcd --name=etcd-1 ↓--listen-peer-urls=https://etcd-1:2380 --peer-cert-file=/p.crt \
      --initial-cluster=etcd-1=https://etcd-1:2380,etcd-2=https://etcd-2:2380
      """,
    further: """
      # not applicable: etcd/encrypted-peers reports connections without TLS
      etcd-{1..2}$ etcd --name=etcd-# --listen-peer-urls=http://10.0.#.11:2380 \
      --initial-cluster=etcd-1=https://etcd-1:2380,etcd-2=https://etcd-2:2380
      # passes: --peer-trusted-ca-file alone already requires a certificate
      etcd-1$ etcd --name=etcd-1 --peer-trusted-ca-file=/ca.crt \
      --initial-cluster=etcd-1=https://etcd-1:2380,etcd-2=https://etcd-2:2380
      # fails: with a self-signed certificate, etcd ignores the CA
      etcd-1$ etcd --name=etcd-1 ↓--peer-auto-tls --peer-trusted-ca-file=/ca.crt \
      --initial-cluster=etcd-1=https://etcd-1:2380,etcd-2=https://etcd-2:2380
      # fails: a single member has no peers, but anyone can connect to its peer port
      etcd-1$ etcd --name=etcd-1 ↓--listen-peer-urls=https://etcd-1:2380 --peer-auto-tls
      # not applicable: the peer port of a single member is not on the network
      etcd-1$ etcd --name=etcd-1 --listen-peer-urls=https://127.0.0.1:2380 --peer-auto-tls
      # not applicable
      etcd-1$ etcd --name=etcd-1 --listen-peer-urls=https://etcd-1:2380 --peer-cert-file=/p.crt \
      --peer-trusted-ca-file=/ca.crt
      """,
    judging: \.etcd.configured
  ) { member, cluster in
    if cluster.etcd.etcdCluster(of: member)?.members.count == 1 {
      return judge(member, unguardedPeerPort)
    }
    return judge(member, .etcdPeer, in: cluster) { row in
      guard row.encrypted.value == .yes else { return .notApplicable }
      return row.clientAuthenticated.verdict(
        "does not authenticate its peers: \(row.clientAuthenticated.words)")
    }
  }

  /// The table of connections has no row for the peer port of a single member.
  private static func unguardedPeerPort(of process: Component) -> Verdict {
    let isGuarded =
      process.names("peer-cert-file")
      ? process.names("peer-trusted-ca-file") || !process.showsAllSettings
      : process["peer-auto-tls"].bool != true
    guard !isGuarded, let url = process.openPeerURL("https") else { return .notApplicable }
    return .fails(
      "does not authenticate those who connect to its peer port \(url.text)", at: url.location)
  }
}
