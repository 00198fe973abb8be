import Inventory
import Kubernetes
import Text
import YAML

extension Workloads {
  static let databaseInstances = Rule(
    "workloads/database-instances",
    title: "Operator-managed databases have a standby instance",
    problem: "Database has no standby",
    severity: .high,
    why: """
      Without a standby, the operator cannot fail over: the database is down as long as its node \
      is down. The PodDisruptionBudget that some operators create by default also prevents \
      draining that node.
      """,
    fix: fixForPostgres,
    traits: [.availability],
    examples: """
      # passes
      -- db.yaml --
      apiVersion: postgresql.cnpg.io/v1
      kind: Cluster
      metadata: {name: db}
      spec: {instances: 2}
      # fails
      -- db.yaml --
      apiVersion: postgresql.cnpg.io/v1
      kind: Cluster
      metadata: {name: db}
      spec: {instances: ↓1}
      # fails, mitigated: the applications work without Grafana
      -- Deployment --
      -- Service --
      spec.ports: [{port: 80}]
      -- db.yaml --
      apiVersion: postgresql.cnpg.io/v1
      kind: Cluster
      metadata: {name: db, namespace: grafana}
      spec: {instances: ↓1}
      # fails, mitigated: there is no other node
      -- talconfig.yaml --
      clusterName: home
      endpoint: https://10.0.1.11:6443
      nodes: [{hostname: cp-1, ipAddress: 10.0.1.11, controlPlane: true}]
      -- db.yaml --
      apiVersion: postgresql.cnpg.io/v1
      kind: Cluster
      metadata: {name: db}
      spec: {instances: ↓1}
      """,
    further: """
      # fails
      -- db.yaml --
      apiVersion: acid.zalan.do/v1
      kind: postgresql
      metadata: {name: db}
      spec: {numberOfInstances: ↓1}
      # not applicable: it is itself the standby of another cluster
      -- db.yaml --
      apiVersion: postgresql.cnpg.io/v1
      kind: Cluster
      metadata: {name: db}
      spec: {instances: 1, replica: {enabled: true, source: main}}
      # not applicable: it is for developers
      -- Deployment --
      -- db.yaml --
      apiVersion: postgresql.cnpg.io/v1
      kind: Cluster
      metadata: {name: db, namespace: shop-dev}
      spec: {instances: 1}
      # not applicable: a copy for staging, beside those for production
      -- db.yaml --
      {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: db-staging}, spec: {instances: 1}}
      -- Deployment a --
      -- Deployment b --
      # fails: the default is one replica
      -- db.yaml --
      {apiVersion: k8s.mariadb.com/v1alpha1, kind: MariaDB, metadata: {name: ↓db}, spec: {port: 3306}}
      # passes
      -- db.yaml --
      apiVersion: k8s.mariadb.com/v1alpha1
      kind: MariaDB
      metadata: {name: db}
      spec: {replicas: 3, galera: {enabled: true}}
      # fails
      -- db.yaml --
      apiVersion: postgres-operator.crunchydata.com/v1beta1
      kind: PostgresCluster
      metadata: {name: db}
      spec: {standby: {enabled: false}, instances: [{replicas: ↓1}]}
      # passes
      -- db.yaml --
      apiVersion: postgres-operator.crunchydata.com/v1beta1
      kind: PostgresCluster
      metadata: {name: db}
      spec: {instances: [{name: a}, {name: b}]}
      # fails: the default is one
      apiVersion: postgresql.cnpg.io/v1
      kind: Cluster
      metadata: {name: ↓db}
      spec: {storage: {size: 10Gi}}
      # not applicable: it is hibernated
      apiVersion: postgresql.cnpg.io/v1
      kind: Cluster
      metadata: {name: db, annotations: {cnpg.io/hibernation: "on"}}
      spec: {instances: 1}
      # fails
      apiVersion: database.arangodb.com/v1
      kind: ArangoDeployment
      metadata: {name: db}
      spec: {mode: ↓Single}
      # fails
      apiVersion: moco.cybozu.com/v1beta2
      kind: MySQLCluster
      metadata: {name: db}
      spec: {replicas: ↓1}
      # passes
      apiVersion: mysql.oracle.com/v2
      kind: InnoDBCluster
      metadata: {name: db}
      spec: {instances: 3}
      # not assessed
      apiVersion: mysql.oracle.com/v2
      kind: InnoDBCluster
      metadata: {name: db}
      spec: {instances: "${INSTANCES}"}
      # fails
      apiVersion: pgv2.percona.com/v2
      kind: PerconaPGCluster
      metadata: {name: db}
      spec: {instances: [{name: a, replicas: ↓1}]}
      # fails: both instances are on one node
      -- db.yaml --
      apiVersion: postgresql.cnpg.io/v1
      kind: Cluster
      metadata: {name: db}
      spec: {instances: 2, affinity: {nodeSelector: {kubernetes.io/hostname: ↓w-1}}}
      # passes: a pool has several nodes
      -- db.yaml --
      apiVersion: postgresql.cnpg.io/v1
      kind: Cluster
      metadata: {name: db}
      spec: {instances: 2, affinity: {nodeSelector: {pool: databases}}}
      """,
    judging: operatedDatabases
  ) { database, cluster in
    if database.kind == "ArangoDeployment" { return Self.instances(ofArangoDB: database, cluster) }
    let isMariaDB = database.kind == "MariaDB"
    let isMOCO = database.kind == "MySQLCluster"
    let sets = database.spec["instances"].items
    if sets.count > 1 { return .passes }
    // cloudnative-pg.io, "Kubernetes Upgrade and Maintenance"; zalando/postgres-operator, issue 2988.
    var instances: Node? = database.spec["instances"] ?? database.spec["numberOfInstances"]
    // MariaDB, MOCO and each set of Crunchy's operator have one replica by default.
    if isMariaDB || isMOCO { instances = database.spec["replicas"] }
    if let only = sets.first { instances = only["replicas"] }
    // So has CloudNativePG, but without storage, this is only a part of a Cluster.
    let hasDefault =
      isMariaDB || database.kind == "Cluster" && database.spec["storage"].given != nil
      || isMOCO && database.spec["podTemplate"].given != nil
    if instances == nil, !hasDefault, sets.isEmpty { return .notApplicable }
    let standby = database.spec["standby"]
    let isStandby =
      standby.given != nil && standby["enabled"]?.bool != false
      || database.spec["replicationSourceSecretName"].given != nil
    if isStandby || instances?.int == 0
      || ["shutdown", "pause", "offline"].contains(where: { database.spec[$0]?.bool == true })
      || database.annotations["cnpg.io/hibernation"] == "on"
    {
      return .notApplicable
    }
    if database.spec["replica"]["enabled"]?.bool == true { return .notApplicable }
    if let instances {
      guard let count = instances.int else { return .notAssessed(missing: .finalValues) }
      // workloads/operated-quorums reports that these two need each other.
      if count == 2, database.kind == "InnoDBCluster" { return .notApplicable }
      if count > 1 { return onSeveralNodes(database, cluster) }
      if instances.forbidsMorePods { return .notApplicable }
    }
    if isMariaDB {
      return alone(database, of: "MariaDB", at: instances, fix: fixForMariaDB, cluster)
    }
    if isMOCO || database.kind == "InnoDBCluster" {
      return alone(database, of: "MySQL", at: instances, fix: fixForMySQL, cluster)
    }
    let budget =
      "Once the standby has caught up on another node, remove enablePDB: false, so that a drain waits for a switchover."
    let claim = database.spec["storage"]["pvcTemplate"]
    let isStatic = claim["selector"].given != nil || claim["storageClassName"]?.text == ""
    let fix = fixForPostgres.adding(
      isStatic
        ? "Its volumes are provisioned statically, so create a second PersistentVolume first." : nil
    ).adding(database.spec["enablePDB"]?.bool == false ? budget : nil)
    return alone(database, of: "PostgreSQL", at: instances, fix: fix, cluster)
  }

  private static func alone(
    _ database: Object, of product: String, at place: Node?, fix: Fix, _ cluster: Cluster
  ) -> Verdict {
    if cluster.isForDevelopment(database) { return .notApplicable }
    let unpinning =
      "Also remove the kubernetes.io/hostname selector, so that the instances can run on different nodes. This restarts the database."
    return .fails(
      "has only one \(product) instance", at: place?.location,
      fix: fix.adding(onlyNode(of: database) == nil ? nil : unpinning)
    ).mitigated(
      by: cluster.traffic.sideRole(ofDatabase: database)?.reason ?? cluster.limitOfOneNode)
  }

  private static func onSeveralNodes(_ database: Object, _ cluster: Cluster) -> Verdict {
    guard let node = onlyNode(of: database) else { return .passes }
    if cluster.isForDevelopment(database) { return .notApplicable }
    return .fails(
      "has no standby on another node, because all instances must run on \(node.text ?? "")",
      at: node.location, fix: fixForPinnedInstances, whateverValue: true
    ).mitigated(
      by: cluster.traffic.sideRole(ofDatabase: database)?.reason ?? cluster.limitOfOneNode)
  }

  /// The node that CloudNativePG, MariaDB, Oracle's operator or MOCO selects for all instances.
  private static func onlyNode(of database: Object) -> Node? {
    let (spec, label) = (database.spec, "kubernetes.io/hostname")
    let parents: [Node?] = [spec["affinity"], spec, spec["podSpec"], spec["podTemplate"]["spec"]]
    return parents.compactMap { parent in
      parent["nodeSelector"][label].given
        ?? PodTemplate.requiredNodeLabel(label, by: parent["affinity"])
    }.first
  }

  /// `ResetImmutableFields` in kube-arangodb's `deployment_spec.go` undoes a change of `spec.mode`.
  private static func instances(ofArangoDB database: Object, _ cluster: Cluster) -> Verdict {
    let mode = database.spec["mode"]
    // In a cluster, each collection has a replication factor of its own.
    guard mode?.text == "Single" else { return .notApplicable }
    return alone(database, of: "ArangoDB", at: mode, fix: fixForArangoDB, cluster)
  }

  private static func operatedDatabases(_ cluster: Cluster) -> [Object] {
    let kinds = [
      ("PostgresCluster", "postgres-operator.crunchydata.com"),
      ("PerconaPGCluster", "pgv2.percona.com"), ("MariaDB", "k8s.mariadb.com"),
      ("MySQLCluster", "moco.cybozu.com"), ("InnoDBCluster", "mysql.oracle.com"),
      ("ArangoDeployment", "database.arangodb.com"),
    ]
    // Percona's operator makes a PostgresCluster of each of its own.
    return cluster.postgresClusters
      + kinds.flatMap { cluster.objects($0, group: $1) }.filter { database in
        !database.metadata["ownerReferences"].items.contains {
          $0["kind"]?.text == "PerconaPGCluster"
        }
      }
  }

  private static let fixForPostgres: Fix = """
    Run at least two instances. The operator copies the data to the standby, which needs a \
    volume of the same size on another node. Make sure that affinity rules and NetworkPolicies \
    let the standby run there and reach the primary. With only one node, keep one instance and its \
    backups, and waive the finding.
    """

  private static let fixForPinnedInstances: Fix = """
    Stop pinning the instances by kubernetes.io/hostname; this change restarts them. Local volumes \
    cannot move, so add an instance on another node before you remove an old standby. Only then \
    require pod anti-affinity.
    """

  private static let fixForMySQL: Fix = """
    Run three instances on different nodes; two cannot fail over. The operator copies the data to \
    the new instances, which need volumes of the same size.
    """

  private static let fixForArangoDB: Fix = """
    An existing ArangoDeployment cannot change its mode. Create a second one with mode: Cluster, stop the \
    writes, and move the data with arangodump and arangorestore --replication-factor 2. Then point \
    the clients to it.
    """

  private static let fixForMariaDB: Fix = """
    Stop all writes, back up the data, and restore it into a new MariaDB with replication (two or \
    more replicas) or Galera (three replicas). Then point the clients to the new primary Service.
    """
}
