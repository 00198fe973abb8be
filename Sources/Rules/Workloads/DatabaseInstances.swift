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
      is down. The PodDisruptionBudget that some operators create by default also blocks the \
      drain of that node.
      """,
    fix: """
      Run at least two instances. The operator copies the data to the standby, which needs a \
      volume of the same size on another node. Affinities and NetworkPolicies must let it run \
      there and reach the primary.
      """,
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
      # fails, mitigated: the applications work without Grafana
      -- Deployment --
      -- Service --
      spec.ports: [{port: 80}]
      -- db.yaml --
      apiVersion: postgresql.cnpg.io/v1
      kind: Cluster
      metadata: {name: db, namespace: grafana}
      spec: {instances: ↓1}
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
      """,
    judging: operatedDatabases
  ) { database, cluster in
    let isMariaDB = database.kind == "MariaDB"
    let sets = database.spec["instances"].items
    if sets.count > 1 { return .passes }
    // cloudnative-pg.io, "Kubernetes Upgrade and Maintenance"; zalando/postgres-operator, issue 2988.
    var instances: Node? = database.spec["instances"] ?? database.spec["numberOfInstances"]
    // MariaDB and each set of Crunchy's operator have one replica by default.
    if isMariaDB { instances = database.spec["replicas"] }
    if let only = sets.first { instances = only["replicas"] }
    // So has CloudNativePG, but without storage, this is only a part of a Cluster.
    let hasDefault =
      isMariaDB || database.kind == "Cluster" && database.spec["storage"].given != nil
    if instances == nil, !hasDefault, sets.isEmpty { return .notApplicable }
    let standby = database.spec["standby"]
    let isStandby = standby.given != nil && standby["enabled"]?.bool != false
    if isStandby || instances?.int == 0 || database.spec["shutdown"]?.bool == true
      || database.annotations["cnpg.io/hibernation"] == "on"
    {
      return .notApplicable
    }
    if database.spec["replica"]["enabled"]?.bool == true { return .notApplicable }
    if let instances {
      guard let count = instances.int else { return .notAssessed(missing: .finalValues) }
      if count > 1 { return .passes }
      if isMeantToBeAlone(instances) { return .notApplicable }
    }
    if cluster.isForDevelopment(database) { return .notApplicable }
    let product = isMariaDB ? "MariaDB" : "PostgreSQL"
    return .fails(
      "has only one \(product) instance", at: instances?.location,
      fix: isMariaDB ? fixForMariaDB : nil
    ).mitigated(
      by: cluster.traffic.sideRole(ofDatabase: database)?.reason ?? cluster.limitOfOneNode)
  }

  private static func operatedDatabases(_ cluster: Cluster) -> [Object] {
    let crunchy = cluster.objects("PostgresCluster", group: "postgres-operator.crunchydata.com")
    return cluster.postgresClusters + crunchy + cluster.objects("MariaDB", group: "k8s.mariadb.com")
  }

  private static let fixForMariaDB: Fix = """
    Back up the data, and restore it into a MariaDB that enables replication and has at least two \
    replicas, or enables galera and has three. Then point the clients to the Service of its primary.
    """
}
