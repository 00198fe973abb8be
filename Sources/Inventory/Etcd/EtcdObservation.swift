public import Text

/// The state of one etcd cluster at one time, from the output of etcdctl in one folder.
public struct EtcdObservation: Sendable {
  /// The etcd cluster: `main` or `events`.
  public let cluster: String
  /// The folder of the outputs, when those of other folders are judged as well.
  public let folder: String?
  public let members: [EtcdSeenMember]
  /// How many members vote by the list of the time; nil without a list.
  public let voters: Int?
  public let alarms: [EtcdAlarm]
  /// Whether an output was there that would have shown an alarm.
  public let tellsAlarms: Bool
  public let location: Location

  public var statuses: [EtcdStatus] { members.compactMap(\.status) }
}

/// One member as an observation shows it.
public struct EtcdSeenMember: Sendable {
  public let id: EtcdMemberID?
  /// Its name, else its id, else the endpoint that was asked.
  public let name: String
  /// What the member list says of it, when one is there.
  public let listed: EtcdListedMember?
  /// The most exact of its statuses.
  public let status: EtcdStatus?
  /// What health checks say of it; they may contradict one another.
  public let healths: [EtcdHealth]
  /// An output of `endpoint status` that shows others and must show this one too.
  public let missingFrom: Location?
  /// The folder of the observation, when there is more than one.
  public let folder: String?
  public let location: Location

  public var isLearner: Bool {
    listed?.isLearner ?? status?.isLearner ?? healths.contains(where: \.isLearnersAnswer)
  }
  /// A member without a name has never started.
  public var hasStarted: Bool { listed?.hasStarted ?? true }

  /// Whether a health check or status request failed.
  public var isSeenDead: Bool {
    healths.contains { !$0.isHealthy && !$0.isAlarm && !$0.isLearnersAnswer }
  }
}

extension EtcdObservation {
  /// The voting members that do not respond.
  public var unresponsive: [EtcdSeenMember] {
    members.filter { member in
      guard member.listed?.isLearner == false else { return false }
      let isSilent = member.isSeenDead && member.status == nil
      return !member.hasStarted || member.missingFrom != nil || isSilent
    }
  }

  /// The voting members that do not respond or fail their health check, by name.
  public var failing: [EtcdSeenMember] {
    let silent = Set(unresponsive.map(\.name))
    let failing = members.filter { member in
      silent.contains(member.name) || (member.listed?.isLearner == false && member.isSeenDead)
    }
    return failing.sorted { $0.name < $1.name }
  }

  /// Whether so many voting members fail that the others are no quorum.
  public var lacksQuorum: Bool {
    guard let voters, voters > 0 else { return false }
    return voters - failing.count < voters / 2 + 1
  }

  /// The statuses from each run of the command, to compare members at the same time.
  public var simultaneous: [[EtcdStatus]] {
    let groups = Dictionary(grouping: statuses, by: \.location.path)
    return groups.keys.sorted().compactMap { groups[$0] }
  }

  /// The name of a member, or its ID if the name is not known.
  public func name(of id: EtcdMemberID) -> String {
    members.first { $0.id == id }?.name ?? id.description
  }
}
