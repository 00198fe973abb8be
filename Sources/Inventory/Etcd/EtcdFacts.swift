import Flags
import Text

extension EtcdFacts {
  /// The etcd cluster that keeps the cluster's objects.
  public var main: EtcdCluster? { cluster.etcdClusters.first { $0.name == "main" } }

  /// The members of every etcd cluster.
  public var members: [EtcdMember] { cluster.etcdClusters.flatMap(\.members) }

  /// The members, and the templates for members on hosts that are not known.
  public var configured: [EtcdMember] {
    members + EtcdMember.templates(in: cluster.hostedComponents)
  }

  /// The etcd cluster a member belongs to.
  public func etcdCluster(of member: EtcdMember) -> EtcdCluster? {
    cluster.etcdClusters.first { cluster in
      cluster.members.contains { $0.name == member.name && $0.location == member.location }
    }
  }
}

extension EtcdFacts {
  /// The main etcd cluster, if this one stores the events.
  public func mainEtcd(beside events: EtcdCluster) -> EtcdCluster? {
    cluster.etcdClusters.first { !$0.keepsEvents && $0.owner == events.owner }
  }
}

extension EtcdCluster {
  public var keepsEvents: Bool { name == "events" || name.hasPrefix("events of ") }

  /// The kops Cluster it is of, where there are several.
  fileprivate var owner: Substring? { name.pieces(around: " of ").dropFirst().last }

  /// The known host of each voter, in the order of the voters.
  ///
  /// Members at one address run on one machine, even when only one of them shows its host.
  public var machines: [(member: EtcdMember, machine: String)] {
    var owners: [String: String] = [:]
    for member in voters {
      guard let host = member.component?.host, let address = member.address else { continue }
      owners[address] = host
    }
    return voters.compactMap { member in
      let shown = member.component?.host ?? member.address.flatMap { owners[$0] }
      guard let machine = shown ?? member.host ?? member.address else { return nil }
      return (member, machine)
    }
  }
}

extension EtcdMember {
  /// What installers set for all members without naming their hosts. These belong to no `EtcdCluster`,
  /// because they do not tell how many members there are.
  static func templates(in hosted: [Component]) -> [EtcdMember] {
    hosted.filter { $0.program == .etcd && $0.source == .installer }.map {
      EtcdMember(
        name: "", peerURLs: [], host: $0.host, zone: nil, isLearner: false, component: $0,
        isTemplate: true, location: $0.location)
    }
  }

  /// `etcd member cp-1`; a template has the title of its component.
  public var title: String { (isTemplate ? component?.title : nil) ?? "etcd member \(name)" }

  /// Its peer address, if other hosts can reach it.
  fileprivate var address: String? {
    let endpoints = peerURLs.compactMap { Endpoint($0) }
    return endpoints.first { !$0.isLoopback && !$0.isWildcard }?.host
  }
}

extension EtcdFacts {
  public var observations: [EtcdObservation] { cluster.etcdClusters.flatMap(\.observations) }

  public var seenMembers: [EtcdSeenMember] { observations.flatMap(\.members) }

  public func observation(of member: EtcdSeenMember) -> EtcdObservation? {
    observations.first { observation in
      observation.folder == member.folder
        && observation.members.contains {
          $0.location == member.location && $0.name == member.name
        }
    }
  }

  /// The process of a member in the output of etcdctl, if its command line is among the inputs.
  public func process(of member: EtcdSeenMember) -> Component? {
    guard let id = member.id else { return nil }
    return members.first { $0.id == id }?.component
  }
}
