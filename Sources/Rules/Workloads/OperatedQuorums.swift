import Inventory
import Kubernetes
import Text
import YAML

extension Workloads {
  static let operatedQuorums = Rule(
    "workloads/operated-quorums",
    title: "Quorums managed by operators and charts have at least three members",
    problem: "Quorum cannot survive losing a member",
    severity: .medium,
    why: """
      Kafka, MongoDB, RabbitMQ, Galera and Vault work only while a majority of their members are \
      up. With one or two members, every member must be up, so a drain or a node failure stops the \
      service.
      """,
    fix: """
      Run three members on different nodes. Each needs its own memory and volume.
      """,
    traits: [.availability],
    examples: """
      # passes
      -- queue.yaml --
      {apiVersion: rabbitmq.com/v1beta1, kind: RabbitmqCluster, metadata: {name: queue}, spec: {replicas: 3}}
      # fails: the default is one replica
      -- queue.yaml --
      {apiVersion: rabbitmq.com/v1beta1, kind: RabbitmqCluster, metadata: {name: ↓queue}, spec: {}}
      """,
    further: """
      # fails
      -- db.yaml --
      apiVersion: mongodbcommunity.mongodb.com/v1
      kind: MongoDBCommunity
      metadata: {name: db}
      spec: {members: ↓2}
      # fails: arbiters have no data
      -- db.yaml --
      apiVersion: mongodbcommunity.mongodb.com/v1
      kind: MongoDBCommunity
      metadata: {name: db}
      spec: {members: ↓1, arbiters: 2}
      # passes: an arbiter votes too
      -- db.yaml --
      apiVersion: mongodbcommunity.mongodb.com/v1
      kind: MongoDBCommunity
      metadata: {name: db}
      spec: {members: 2, arbiters: 1}
      # fails
      -- db.yaml --
      apiVersion: psmdb.percona.com/v1
      kind: PerconaServerMongoDB
      metadata: {name: db}
      spec: {replsets: [{name: rs0, size: 3}, {name: rs1, size: ↓1}]}
      # fails
      -- db.yaml --
      {apiVersion: pxc.percona.com/v1, kind: PerconaXtraDBCluster, metadata: {name: db}, spec: {pxc: {size: ↓1}}}
      # fails
      -- kafka.yaml --
      apiVersion: kafka.strimzi.io/v1beta2
      kind: Kafka
      metadata: {name: events}
      spec: {kafka: {replicas: 3}, zookeeper: {replicas: ↓1}}
      # fails
      -- kafka.yaml --
      {apiVersion: kafka.strimzi.io/v1, kind: Kafka, metadata: {name: events}, spec: {kafka: {}}}
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaNodePool
      metadata: {name: all, labels: {strimzi.io/cluster: events}}
      spec: {replicas: ↓1, roles: [controller, broker]}
      # not assessed: the pool of the controllers is not in the input
      -- kafka.yaml --
      {apiVersion: kafka.strimzi.io/v1, kind: Kafka, metadata: {name: events}, spec: {kafka: {}}}
      # fails
      -- release.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: vault}
      spec:
        chart: {spec: {chart: vault}}
        values: {server: {ha: {enabled: true, replicas: ↓2, raft: {enabled: true}}}}
      # not applicable: without Raft, the storage elects the leader
      -- release.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: vault}
      spec:
        chart: {spec: {chart: vault}}
        values: {server: {ha: {enabled: true, replicas: 2}}}
      # fails
      apiVersion: mysql.oracle.com/v2
      kind: InnoDBCluster
      metadata: {name: db}
      spec: {instances: ↓2}
      """,
    judging: \.operatedQuorums
  ) { quorum, cluster in
    if cluster.isForDevelopment(quorum.object) || quorum.object.spec["pause"]?.bool == true {
      return .notApplicable
    }
    if let missing = quorum.missing { return .notAssessed(missing: missing) }
    if quorum.sizes.isEmpty, quorum.usual == nil { return .notApplicable }
    guard let count = quorum.count else { return .notAssessed(missing: .finalValues) }
    if count >= 3 { return .passes }
    if count == 0 || quorum.sizes.contains(where: \.forbidsMorePods) { return .notApplicable }
    return .fails(
      "has only \(counted(count, quorum.member))\(quorum.sizes.isEmpty ? " (replicas is not set)" : "")",
      at: quorum.sizes.first?.location, fix: quorum.fix
    ).mitigated(
      by: cluster.traffic.sideRole(ofDatabase: quorum.object)?.reason ?? cluster.limitOfOneNode)
  }
}

private struct OperatedQuorum: ObjectSubject {
  let object: Object
  /// What one voter is called.
  let member: String
  /// The numbers that add up to the voters.
  let sizes: [Node]
  var fix: Fix?
  /// The voters where no number is written; nil if the number is required.
  var usual: Int?
  var missing: Need?

  /// Counted up to three for each number; nil if one is not known.
  var count: Int? {
    let numbers = sizes.map { Int($0.text ?? "") }
    if numbers.contains(nil) { return nil }
    return sizes.isEmpty ? usual : numbers.reduce(0) { $0 + min(max($1 ?? 0, 0), 3) }
  }

  init(_ object: Object, _ member: String, _ sizes: [Node?]) {
    (self.object, self.member, self.sizes) = (object, member, sizes.compactMap(\.given))
  }

  /// Arbiters have no data, so they cannot stand in for the only member that has.
  init(mongoDB object: Object, _ members: Node?, arbiters: Node?, hidden: Node? = nil) {
    self.init(
      object, "MongoDB member", members?.int == 1 ? [members] : [members, arbiters, hidden])
  }
}

extension Cluster {
  fileprivate var operatedQuorums: [OperatedQuorum] {
    let queues = objects("RabbitmqCluster", group: "rabbitmq.com").map {
      var quorum = OperatedQuorum(
        $0, "RabbitMQ node",
        [$0.spec["override"]["statefulSet"]["spec"]["replicas"] ?? $0.spec["replicas"]])
      quorum.usual = 1
      quorum.fix = """
        Set replicas: 3 and run them on different nodes. The operator cannot scale back down. Only \
        quorum queues and streams are replicated: add the new nodes to existing quorum queues with \
        rabbitmq-queues grow.
        """
      return quorum
    }
    let mongo = objects("MongoDBCommunity", group: "mongodbcommunity.mongodb.com").map {
      var quorum = OperatedQuorum(mongoDB: $0, $0.spec["members"], arbiters: $0.spec["arbiters"])
      if $0.spec["memberConfig"].items.contains(where: { $0["votes"]?.int == 0 }) {
        quorum.missing = .other("a manual review of the voting members")
      }
      return quorum
    }
    let galera = objects("PerconaXtraDBCluster", group: "pxc.percona.com").map {
      OperatedQuorum($0, "Galera member", [$0.spec["pxc"]["size"]])
    }
    // workloads/database-instances reports a single instance.
    let groups = objects("InnoDBCluster", group: "mysql.oracle.com")
      .filter { $0.spec["instances"]?.int != 1 }
      .map { OperatedQuorum($0, "MySQL member", [$0.spec["instances"]]) }
    let sets = objects("PerconaServerMongoDB", group: "psmdb.percona.com").compactMap(smallestSet)
    let vaults =
      releases(ofChart: "vault", making: "StatefulSet", "vault")
      + releases(ofChart: "openbao", making: "StatefulSet", "openbao")
    let kafkas = objects("Kafka", group: "kafka.strimzi.io").map(voters(ofKafka:))
    let all = [queues, mongo, galera, groups, sets, kafkas, vaults.compactMap(voters(ofVault:))]
    return all.flatMap(\.self)
  }

  /// Members in other clusters may vote too.
  private func smallestSet(of database: Object) -> OperatedQuorum? {
    let sharding = database.spec["sharding"]
    let config: [Node] =
      sharding["enabled"]?.bool == true ? [sharding["configsvrReplSet"]].compactMap(\.self) : []
    if database.spec["unmanaged"]?.bool == true { return nil }
    return (database.spec["replsets"].items + config).filter { $0["externalNodes"].items.isEmpty }
      .map { set in
        func size(_ key: String) -> Node? {
          set[key]["enabled"]?.bool == true ? set[key]["size"] : nil
        }
        return OperatedQuorum(
          mongoDB: database, set["size"], arbiters: size("arbiter"), hidden: size("hidden"))
      }.min { $0.count ?? 3 < $1.count ?? 3 }
  }

  /// strimzi.io, "Limitations with static controller quorums".
  private func voters(ofKafka kafka: Object) -> OperatedQuorum {
    let pools = nodePools(of: kafka, as: "controller")
    if pools.isEmpty, let size = kafka.spec["zookeeper"]["replicas"] {
      return OperatedQuorum(kafka, "ZooKeeper node", [size])
    }
    var quorum = OperatedQuorum(kafka, "KRaft controller", pools.map { $0.spec["replicas"] })
    if quorum.sizes.isEmpty { quorum.missing = .objects("KafkaNodePool") }
    quorum.fix = """
      In a new Kafka cluster, give three nodes the controller role. Change the count in a running \
      cluster only if your Strimzi version supports it. Otherwise, create a new cluster and move \
      the data with MirrorMaker 2.
      """
    return quorum
  }

  /// The chart of OpenBao has the same values.
  private func voters(ofVault release: ChartRelease) -> OperatedQuorum? {
    let part = release.values["server"]
    guard release.installsVaultServer,
      part["dev"]["enabled"].text != "true", part["ha"]["enabled"].text == "true",
      part["ha"]["raft"]["enabled"].text == "true"
    else { return nil }
    var quorum = OperatedQuorum(release.object, "Raft member", [part["ha"]["replicas"].node])
    quorum.usual = 3
    let isWritten = release.object.group == "kustomize.config.k8s.io" && !quorum.sizes.isEmpty
    if !release.showsAllValues, !isWritten { quorum.missing = .other("the rendered chart") }
    quorum.fix = """
      Set server.ha.replicas to 3; by default, each pod needs its own node. Join each new pod to \
      the cluster (retry_join, or operator raft join), and unseal it.
      """
    return quorum
  }
}
