public import Flags
public import Text

/// One etcd cluster, with its members from all inputs.
public final class EtcdCluster: Sendable {
  /// `main`, or `events` for the one that keeps only events.
  public let name: String
  public let members: [EtcdMember]
  /// The member list of each input.
  public let lists: [MemberList]
  /// What the outputs of etcdctl show, one for each time they were taken.
  public let observations: [EtcdObservation]
  /// A place that tells of the cluster.
  public let location: Location

  public init(
    name: String, members: [EtcdMember], lists: [MemberList],
    observations: [EtcdObservation] = [], location: Location
  ) {
    self.name = name
    self.members = members
    self.lists = lists
    self.observations = observations
    self.location = location
  }

  /// The member list of one input.
  public struct MemberList: Sendable {
    /// `--initial-cluster on cp-1`, `etcdctl member list`, …
    public let title: String
    public let host: String?
    /// Pairs of member name and peer URL, as listed.
    public let members: [(name: String, url: String)]
    public let location: Location
    /// Whether the list is from the running cluster, not from its configuration.
    public let isAuthoritative: Bool

    public init(
      title: String, host: String?, members: [(name: String, url: String)], location: Location,
      isAuthoritative: Bool
    ) {
      self.title = title
      self.host = host
      self.members = members
      self.location = location
      self.isAuthoritative = isAuthoritative
    }
  }

  /// Members that vote; learners do not.
  public var voters: [EtcdMember] { members.filter { !$0.isLearner } }
  /// The number of voters that must be healthy: more than half.
  public var quorum: Int { voters.count / 2 + 1 }
  /// The number of voters that may fail at the same time.
  public var tolerance: Int { max(0, voters.count - quorum) }
}

/// One member of an etcd cluster.
public final class EtcdMember: Sendable {
  public let name: String
  public let peerURLs: [String]
  /// The host it runs on, when the inputs tell.
  public let host: String?
  public let zone: String?
  public let isLearner: Bool
  /// Whether it stands for all members that an installer sets up on unknown hosts.
  let isTemplate: Bool
  /// Its process or pod, if it is in the input.
  public let component: Component?
  /// What the outputs of etcdctl show of it.
  public let seen: EtcdSeenMember?
  public let location: Location

  public init(
    name: String, peerURLs: [String], host: String?, zone: String?, isLearner: Bool,
    component: Component?, seen: EtcdSeenMember? = nil, isTemplate: Bool = false, location: Location
  ) {
    self.name = name
    self.peerURLs = peerURLs
    self.host = host
    self.zone = zone
    self.isLearner = isLearner
    self.isTemplate = isTemplate
    self.component = component
    self.seen = seen
    self.location = location
  }

  public var id: EtcdMemberID? { seen?.id }
  /// Its client URLs in the running cluster.
  public var clientURLs: [String] { seen?.listed?.clientURLs ?? [] }
  /// Its version, or that of its image.
  public var version: Version? { seen?.status?.version ?? component?.version }
}
