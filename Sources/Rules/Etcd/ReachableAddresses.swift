import Flags
import Inventory

extension Etcd {
  static let reachableAddresses = Rule(
    "etcd/reachable-addresses",
    title: "etcd members advertise reachable addresses",
    problem: "etcd advertises an unreachable address",
    severity: .high, urgency: .broken,
    why: """
      If a member advertises localhost or 0.0.0.0, its peers and clients connect to their own host \
      instead of the member.
      """,
    fix: Fix(
      """
      Set --initial-advertise-peer-urls and --advertise-client-urls to an address on the member's \
      host that other hosts can reach, and update --initial-cluster on all members. For a running \
      member, also run etcdctl member update ID --peer-urls=URL. With kubeadm, set the host's \
      localAPIEndpoint.advertiseAddress, and keep these URLs out of etcd.local.extraArgs, which \
      all hosts share.
      """),
    needs: [.etcd],
    examples: """
      # passes
      etcd-1$ etcd --name=etcd-1 --advertise-client-urls=https://10.0.1.11:2379 \
      --initial-cluster=etcd-1=https://etcd-1:2380,etcd-2=https://etcd-2:2380
      # fails
      etcd-1$ etcd --name=etcd-1 ↓--advertise-client-urls=https://localhost:2379 \
      --initial-cluster=etcd-1=https://etcd-1:2380,etcd-2=https://etcd-2:2380
      """,
    further: """
      # not applicable: a single member
      etcd-1$ etcd --name=etcd-1 --advertise-client-urls=http://localhost:2379
      # not applicable: all members are on one host
      -- ps.txt --
      etcd --name=a --advertise-client-urls=http://127.0.0.1:2379 \
      --initial-cluster=a=http://127.0.0.1:2380,b=http://127.0.0.1:12380
      # fails
      etcd-1$ etcd --name=etcd-1 ↓--initial-advertise-peer-urls=https://0.0.0.0:2380 \
      --initial-cluster=etcd-1=https://etcd-1:2380,etcd-2=https://etcd-2:2380
      # passes: one of the addresses is reachable
      etcd-1$ etcd --name=etcd-1 \
      --advertise-client-urls=https://10.0.1.11:2379,https://127.0.0.1:2379 \
      --initial-cluster=etcd-1=https://etcd-1:2380,etcd-2=https://etcd-2:2380
      """,
    judging: \.etcd.members
  ) { member, cluster in
    guard let etcd = cluster.etcd.etcdCluster(of: member), etcd.members.count > 1 else {
      return .notApplicable
    }
    let isOnOneHost = etcd.members.allSatisfy { peer in
      peer.peerURLs.allSatisfy { Endpoint($0)?.isLoopback ?? true }
    }
    if isOnOneHost { return .notApplicable }
    return judge(member) { process in
      for flag in ["initial-advertise-peer-urls", "advertise-client-urls"] {
        let option = process[flag]
        let endpoints = option.list.compactMap { Endpoint($0) }
        guard option.isSet, !endpoints.isEmpty,
          endpoints.allSatisfy({ $0.isLoopback || $0.isWildcard })
        else { continue }
        return .fails(
          "advertises \(option.list.joined(separator: ",")), which other hosts cannot reach",
          at: option.location)
      }
      return .passes
    }
  }
}
