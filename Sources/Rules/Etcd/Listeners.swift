import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension Etcd {
  static let listeners = Rule(
    "etcd/listeners",
    title: "etcd listens where its peers and API servers connect",
    problem: "etcd does not listen where peers or clients connect",
    severity: .critical, urgency: .broken,
    why: """
      etcd's listen addresses are set separately from the addresses that peers and clients connect \
      to. If they differ, the member is cut off from its peers, or the API server does not start.
      """,
    fix: """
      Add the URL to --listen-client-urls or --listen-peer-urls, with an IP address instead of a \
      name. Remove addresses that the host no longer has. Restart one member at a time.
      """,
    needs: [.etcd],
    traits: [.reads(["listen-client-urls", "listen-peer-urls"])],
    examples: """
      cp-1$ kube-apiserver --etcd-servers=https://127.0.0.1:2379
      # passes
      cp-1$ etcd --listen-client-urls=https://127.0.0.1:2379,https://10.0.1.11:2379
      # fails
      cp-1$ etcd ↓--listen-client-urls=https://10.0.1.11:2379
      """,
    further: """
      # fails
      cp-1$ etcd ↓--listen-peer-urls=https://127.0.0.1:2380 --initial-advertise-peer-urls=https://10.0.1.11:2380 --initial-cluster=default=https://10.0.1.11:2380,b=https://10.0.2.11:2380
      # fails: the host has a new address
      cp-1$ etcd ↓--listen-peer-urls=https://10.0.1.10:2380 --initial-advertise-peer-urls=https://10.0.1.11:2380 --initial-cluster=default=https://10.0.1.11:2380,b=https://10.0.2.11:2380
      -- Node cp-1 --
      status.addresses: [{type: InternalIP, address: 10.0.1.11}]
      # fails: 2380 is the port for peers
      cp-1$ etcd --listen-client-urls=https://127.0.0.1:2379 --listen-peer-urls=https://127.0.0.1:2380
      cp-1$ kube-apiserver ↓--etcd-servers=https://127.0.0.1:2380
      # fails: two digits are swapped
      cp-1$ etcd --listen-client-urls=https://127.0.0.1:2379
      cp-1$ kube-apiserver ↓--etcd-servers=https://127.0.0.1:2397
      """,
    judging: \.etcd.members
  ) { member, cluster in
    judge(member) { process in
      // In a container with its own network, addresses are translated.
      if process.source == .workload { return .notApplicable }
      let hasPeers = cluster.etcd.etcdCluster(of: member)?.members.count ?? 0 > 1
      let peers = process["listen-peer-urls"]
      // The default is localhost.
      let isLocal =
        peers.isSet
        ? process.endpoints([peers.name])?.allSatisfy(\.isLoopback) == true
        : process.showsAllSettings
      if hasPeers, isLocal,
        let told = process.endpoints(["initial-advertise-peer-urls"])?.first, !told.isLoopback
      {
        return .fails(
          "listens for peers only on localhost, but they connect to \(told.host)",
          at: peers.location)
      }
      // An address that the node has itself is not translated.
      if hasPeers, peers.isSet,
        let told = process.endpoints(["initial-advertise-peer-urls"])?.first,
        cluster.host(named: process.host)?.node?.internalAddresses.contains(told.host) == true,
        // nodes/own-addresses reports the address of another host.
        process.endpoints([peers.name])?.contains(where: { own in
          own.accepts(told.host)
            || cluster.nodes.contains { $0.internalAddresses.contains(own.host) }
        }) == false
      {
        return .fails(
          "does not listen on \(told.host), where its peers connect", at: peers.location)
      }
      let clients = process["listen-client-urls"]
      guard clients.isSet, let listeners = process.endpoints([clients.name]) else { return .passes }
      let addresses = cluster.host(named: process.host)?.addresses ?? []
      for server in cluster.apiServers {
        for url in server.endpoints(["etcd-servers"]) ?? []
        where url.isLoopback ? server.host == process.host : addresses.contains(url.host) {
          // Another port may be that of a proxy or of a second etcd, and another address may be translated.
          let open = listeners.filter { $0.port == url.port }
          if open.isEmpty,
            process.endpoints([peers.name])?.contains(where: { $0.port == url.port }) == true
          {
            return .fails(
              "serves only its peers on port \(url.port ?? ""), where \(server.title) connects",
              at: server["etcd-servers"].location,
              fix: Fix(
                "Use the client port, \(listeners.first?.port ?? "2379"), in --etcd-servers."))
          }
          if open.isEmpty, let port = url.port,
            let meant = listeners.compactMap(\.port).first(where: { $0.sorted() == port.sorted() })
          {
            return .fails(
              "listens on port \(meant), but \(server.title) connects to \(port)",
              at: server["etcd-servers"].location,
              fix: Fix("Use port \(meant) in --etcd-servers."))
          }
          if open.isEmpty || open.contains(where: { $0.accepts(url.isLoopback ? url.host : nil) }) {
            continue
          }
          return .fails(
            "does not listen on \(url.host), where \(server.title) connects", at: clients.location,
            related: [Related("--etcd-servers", at: server["etcd-servers"].location)])
        }
      }
      return .passing(reading: ["etcd-servers"], of: cluster.apiServers)
    }
  }
}

extension Component {
  /// Whether it is an etcd whose pod starts it directly, with no settings from files.
  var showsAllSettings: Bool {
    container?.node["command"].items.first?.text?.lastPiece("/") == "etcd"
      && container?.node["envFrom"] == nil && !self["config-file"].isSet
      && container?.environment.contains { $0["valueFrom"] != nil } == false
  }
}
