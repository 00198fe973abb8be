import Assessment

extension Shape<ControlPlane> {
  static let controlPlane = Shape(
    nil, "the hosts of the control plane, and what is left when some fail; null if none is known",
    [
      .optionalNumber("apiServers", "null if not all are known") { $0.apiServers },
      .optionalNumber("members", "etcd members that vote; null if not all are known") {
        $0.members
      },
      .objects("machines", .machine) { $0.machines },
      .objects("losses", "each host, zone and declared failure domain", .loss) { $0.losses },
    ])
}

extension Shape<ControlPlane.Machine> {
  fileprivate static let machine = Shape(
    nil, nil,
    [
      .text("name") { $0.name },
      .optionalText("zone") { $0.zone },
      .flag("apiServer") { $0.hasAPIServer },
      .texts("members", "the names of the etcd members on it that vote") { $0.members },
      .flagIfSet("apiServerDown", "its API server is down already") { $0.countsAsDown.apiServer },
      .flagIfSet("etcdDown", "its etcd is down already") { $0.countsAsDown.etcd },
    ])
}

extension Shape<ControlPlane.Loss> {
  fileprivate static let loss = Shape(
    nil, nil,
    [
      .text("kind", "host, zone, or the kind of a declared failure domain, such as rack") {
        $0.kind
      },
      .text("name") { $0.name },
      .optionalNumber("apiServers", "those that are left") { $0.apiServers },
      .optionalNumber("members", "those that are left") { $0.members },
      .flag("outage", "whether the API stops or rejects every write") { $0.isOutage },
    ])
}
