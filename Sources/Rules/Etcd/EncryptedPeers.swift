import Flags
import Inventory
import Text

extension Etcd {
  static let encryptedPeers = Rule(
    "etcd/encrypted-peers",
    title: "etcd members communicate over TLS",
    problem: "etcd peers communicate without TLS",
    severity: .critical, urgency: .open,
    why: """
      etcd members send each other every write, so without TLS anyone on the network between them \
      can read every Secret. Anyone who can reach the peer port can also act as a member.
      """,
    fix: Fix(
      """
      First restart each member in turn with --peer-cert-file, --peer-key-file and \
      --peer-trusted-ca-file, and keep its http:// URLs. Then change one member at a time: run \
      etcdctl member update ID --peer-urls=https://HOST:2380, and restart the member with https:// \
      in --listen-peer-urls and --initial-advertise-peer-urls. Update --initial-cluster on all \
      members too.
      """,
      .set("peer-cert-file"),
      .set("peer-key-file"),
      .set("peer-trusted-ca-file")),
    aliases: ["CIS 2.4", "C-0156", "KCV-0045", "CKV_K8S_119", "etcd_peer_cert_file"],
    needs: [.etcd],
    traits: [.flagsOnly, .reads(["listen-peer-urls", "initial-advertise-peer-urls"])],
    examples: """
      # passes
      etcd-1$ etcd --name=etcd-1 --listen-peer-urls=https://10.0.1.11:2380 \
      --initial-cluster=etcd-1=https://10.0.1.11:2380,etcd-2=https://10.0.2.11:2380
      # fails
      etcd-1$ etcd --name=etcd-1 ↓--listen-peer-urls=http://10.0.1.11:2380 \
      --initial-cluster=etcd-1=http://10.0.1.11:2380,etcd-2=http://10.0.2.11:2380
      """,
    further: """
      # not applicable: all members are on one host
      -- ps.txt --
      etcd --name=a --listen-peer-urls=http://127.0.0.1:2380 \
      --initial-cluster=a=http://127.0.0.1:2380,b=http://127.0.0.1:12380
      # fails
      etcd-1$ etcd --name=etcd-1 --listen-peer-urls=https://10.0.1.11:2380 \
      ↓--initial-advertise-peer-urls=http://10.0.1.11:2380 \
      --initial-cluster=etcd-1=https://10.0.1.11:2380,etcd-2=https://10.0.2.11:2380
      # fails: the member list has http:// URLs
      etcd-1$ ↓etcd --name=a --initial-cluster=a=http://10.0.1.11:2380,b=http://10.0.2.11:2380
      # fails: a single member has no peers, but anyone can write through its peer port
      etcd-1$ etcd --name=etcd-1 ↓--listen-peer-urls=http://10.0.1.11:2380
      # not applicable: the peer port of a single member is not on the network
      etcd-1$ etcd --name=etcd-1 --listen-peer-urls=http://127.0.0.1:2380
      """,
    judging: \.etcd.configured
  ) { member, cluster in
    let etcd = cluster.etcd.etcdCluster(of: member)
    if etcd?.members.count == 1, let verdict = openPeerPort(of: member) { return verdict }
    let peers = (etcd?.members ?? []).flatMap(\.peerURLs).compactMap { Endpoint($0) }
    if !peers.isEmpty, peers.allSatisfy(\.isLoopback) { return .notApplicable }
    return judge(member, .etcdPeer, in: cluster) { row in
      row.encrypted.verdict("communicates with its peers \(row.encrypted.words)")
    }
  }

  /// The peer port takes Raft messages from anyone, and before etcd 3.6 also the requests of clients
  /// (server/embed/etcd.go, `servePeers`).
  private static func openPeerPort(of member: EtcdMember) -> Verdict? {
    guard let url = member.component?.openPeerURL("http") else { return nil }
    // The flags of a first member do not name those that have joined later.
    return .fails(
      "accepts writes from anyone on its peer port \(url.text)", at: url.location,
      fix: """
        Run etcdctl member list. Only if it shows no other member, set --listen-peer-urls to \
        http://127.0.0.1:2380, and restart etcd. Otherwise, move the members to TLS one at a time \
        (see kready explain etcd/encrypted-peers).
        """)
  }
}
