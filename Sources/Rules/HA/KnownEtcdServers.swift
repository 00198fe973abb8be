import Flags
import Inventory
import Text

extension HA {
  static let knownEtcdServers = Rule(
    "ha/known-etcd-servers",
    title: "API servers list every member of an external etcd",
    problem: "etcd members missing from --etcd-servers",
    severity: .high,
    why: """
      An API server that lists only one etcd member goes down with that member, even though etcd \
      itself is still running. Connections to an address with no member time out.
      """,
    fix: Fix(
      """
      Set --etcd-servers to the client URLs of all etcd members. If every API server has a member \
      on its own host, https://127.0.0.1:2379 is enough.
      """,
      .set("etcd-servers")),
    needs: [.apiServer, .etcd],
    examples: """
      e-1$ etcd --name=e-1 --initial-cluster=\
      e-1=https://10.0.1.21:2380,e-2=https://10.0.2.21:2380,e-3=https://10.0.3.21:2380
      # passes
      cp-1$ kube-apiserver \
      --etcd-servers=https://10.0.1.21:2379,https://10.0.2.21:2379,https://10.0.3.21:2379
      # fails
      cp-1$ kube-apiserver ↓--etcd-servers=https://10.0.1.21:2379
      """,
    further: """
      # not applicable: the name can stand for all members
      cp-1$ kube-apiserver --etcd-servers=https://etcd.example.internal:2379
      # passes: a member on the same host
      e-1$ kube-apiserver --etcd-servers=https://127.0.0.1:2379
      # fails: 10.0.9.21 is not a member
      cp-1$ kube-apiserver \
      ↓--etcd-servers=https://10.0.1.21:2379,https://10.0.2.21:2379,https://10.0.9.21:2379
      # not assessed: the address can be that of a load balancer
      cp-1$ kube-apiserver --etcd-servers=https://10.0.9.21:2379
      """,
    judging: \.apiServers
  ) { server, cluster in
    let option = server["etcd-servers"]
    guard option.isSet, let etcd = cluster.etcd.main, etcd.lists.contains(where: \.isOfEtcd) else {
      return .notApplicable
    }
    let endpoints = option.list.compactMap { Endpoint($0) }
    if endpoints.contains(where: \.isLoopback) { return .passes }
    // The addresses of names are not known.
    guard !endpoints.isEmpty, endpoints.allSatisfy({ IPAddress($0.host) != nil }) else {
      return .notApplicable
    }
    let members = etcd.voters.map { (name: $0.name, addresses: cluster.addresses(of: $0)) }
    guard members.allSatisfy({ !$0.addresses.isEmpty }) else { return .notApplicable }
    // Where peers have a network of their own, the list does not show where clients connect.
    if etcd.voters.contains(where: \.hasPeerNetwork),
      etcd.voters.contains(where: { $0.component == nil }),
      endpoints.count >= members.count
    {
      return .notAssessed(missing: .flags(of: .etcd))
    }
    let own = cluster.host(named: server.host)
    let isBeside = endpoints.contains { own?.addresses.contains($0.host) == true }
    let missing = members.filter { member in
      !isBeside && !endpoints.contains { member.addresses.contains($0.host) }
    }
    let others: [String] = endpoints.map(\.host).filter { host in
      !members.contains { $0.addresses.contains(host) }
    }
    let details: [String] = others + missing.map { "without \($0.name)" }
    if let unknown = others.first {
      if endpoints.count == 1,
        cluster.apiServers.allSatisfy({ $0["etcd-servers"].list == option.list })
      {
        return .notAssessed(missing: .other("the backends of the load balancer for etcd"))
      }
      return .fails(
        "connects to \(unknown), which is not an etcd member", at: option.location,
        related: [Related("etcd members", at: etcd.location)]
      ).listing(details)
    }
    if missing.isEmpty { return .passes }
    let names = missing.map(\.name).sorted().joined(separator: ", ")
    return .fails(
      "does not list all etcd members (\(names) missing)",
      at: option.location, related: [Related("etcd members", at: etcd.location)]
    ).listing(details)
  }
}

extension EtcdCluster.MemberList {
  /// Whether the list comes from etcd itself, and not from one of its clients.
  fileprivate var isOfEtcd: Bool {
    isAuthoritative || title.hasPrefix("initial-cluster")
  }
}

extension EtcdMember {
  /// Whether it advertises only other addresses to its clients than to its peers.
  fileprivate var hasPeerNetwork: Bool {
    let urls = (component?["advertise-client-urls"].list ?? []).compactMap { Endpoint($0) }
    let clients = urls.filter { !$0.isLoopback && IPAddress($0.host) != nil }.map(\.host)
    return !clients.isEmpty && !peerURLs.contains { clients.contains(Endpoint($0)?.host ?? "") }
  }
}

extension Cluster {
  /// The addresses of a member.
  fileprivate func addresses(of member: EtcdMember) -> Set<String> {
    let urls = member.peerURLs + (member.component?["advertise-client-urls"].list ?? [])
    let known = urls.compactMap { Endpoint($0)?.host }.filter { IPAddress($0) != nil }
    let host = member.host.flatMap { self.host(named: $0) }?.addresses ?? []
    return Set(known + host.filter { IPAddress($0) != nil })
  }
}
