import Flags
import Kubernetes
import Text
import YAML

extension Cluster {
  /// Whether an etcd of one or two known members may have more, so that nothing can be said of its quorum.
  public func mayHaveUnseenMembers(of etcd: EtcdCluster) -> Bool {
    guard etcd.voters.count < 3, !etcd.lists.contains(where: \.isAuthoritative) else {
      return false
    }
    if hasHostWithoutMember(of: etcd) || hasMoreEndpointsThanMembers(etcd) { return true }
    if talosMachinesWithAddress > etcd.voters.count { return true }
    if etcd.lists.isEmpty, joinsUnseenServer || findsPeersElsewhere(etcd) { return true }
    return etcd.voters.count == 1 && (mayBeFirstOfSeveral(etcd) || isOneNamedMachine)
  }

  /// Whether the only known server of k3s or RKE2 joins another one.
  var joinsUnseenServer: Bool {
    guard apiServers.count == 1, knowsOnlyCollectedHosts else { return false }
    let servers = rancherSetups.filter(\.isServer)
    guard servers.count == 1, let url = servers[0].text("server"), !url.isEmpty else {
      return false
    }
    guard let target = Endpoint(url) else { return true }
    let own: [String] = [servers[0].host, servers[0].text("node-name"), servers[0].text("node-ip")]
      .compactMap { $0 }
    return !target.isLoopback && !own.contains { mayBeOneHost($0, target.host) }
  }

  /// Whether etcd is stacked, and no member is known on some control-plane host.
  private func hasHostWithoutMember(of etcd: EtcdCluster) -> Bool {
    let known = Set(etcd.members.compactMap(\.host))
    return known.contains { host(named: $0)?.isControlPlane == true }
      && controlPlaneHosts.contains { !known.contains($0.name) }
  }

  private func hasMoreEndpointsThanMembers(_ etcd: EtcdCluster) -> Bool {
    let servers = apiServers.flatMap { $0["etcd-servers"].list }.compactMap { Endpoint($0) }
    let remote = Set(servers.filter { !$0.isLoopback }.map(\.host))
    return etcd.name == "main" && remote.count > etcd.members.count
  }

  /// Whether the input is only the file of one Talos machine, which never lists the others.
  private var isOneNamedMachine: Bool {
    !isWhole && nodes.isEmpty && read.named.count == 1
      && configurations(InstallerDocuments.talos).first?.file.path == read.named.first
  }

  /// Whether the members are listed in DNS, by a discovery service, or in something that is not in the
  /// input (etcd.io, "Clustering Guide").
  private func findsPeersElsewhere(_ etcd: EtcdCluster) -> Bool {
    etcd.members.contains { member in
      // An installer knows the members from its list of hosts.
      guard let process = member.component, process.source != .installer else { return false }
      // The Nodes tell how many members a stacked etcd can have.
      if (1...etcd.members.count).contains(controlPlaneNodes.count),
        host(named: process.host)?.isControlPlane == true
      {
        return false
      }
      return process["initial-cluster"].isUnknown
        || ["discovery", "discovery-srv", "discovery-endpoints"].contains {
          process[$0].value?.isEmpty == false
        }
    }
  }

  /// Whether the only known member may be the one that kubeadm started first, which never lists those
  /// that join later: the cluster has an endpoint that is not this host.
  private func mayBeFirstOfSeveral(_ etcd: EtcdCluster) -> Bool {
    guard !isWhole, controlPlaneNodes.isEmpty,
      let own = etcd.voters.first?.host.flatMap({ host(named: $0) }), own.isControlPlane
    else { return false }
    return configurations("ClusterConfiguration").contains {
      guard let endpoint = $0.node["controlPlaneEndpoint"]?.text.flatMap({ Endpoint($0) }) else {
        return false
      }
      return !endpoint.isLoopback && !own.addresses.contains(endpoint.host)
        && !mayBeOneHost(own.name, endpoint.host)
        && endpoint.host != "control-plane.minikube.internal"
    }
  }
}
