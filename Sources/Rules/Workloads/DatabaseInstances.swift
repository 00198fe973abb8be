import Inventory
import Kubernetes
import Text
import YAML

extension Workloads {
  static let databaseInstances = Rule(
    "workloads/database-instances",
    title: "Operator-managed PostgreSQL clusters have a standby instance",
    problem: "Database has no standby",
    severity: .high,
    why: """
      Without a standby, the operator cannot fail over: the database is down as long as its node \
      is down. The PodDisruptionBudget that the operator creates by default also blocks the drain \
      of that node.
      """,
    fix: """
      Run at least two instances. The operator copies the data to the standby, which needs a volume of \
      the same size on another node.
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
      """,
    judging: \.postgresClusters
  ) { database, cluster in
    // cloudnative-pg.io, "Kubernetes Upgrade and Maintenance"; zalando/postgres-operator, issue 2988.
    guard let instances = database.spec["instances"] ?? database.spec["numberOfInstances"],
      instances.int != 0, database.spec["replica"]["enabled"]?.bool != true,
      database.spec["standby"].given == nil
    else { return .notApplicable }
    guard let count = instances.int else { return .notAssessed(missing: .finalValues) }
    if count > 1 { return .passes }
    if isMeantToBeAlone(instances) || cluster.isForDevelopment(database) { return .notApplicable }
    return .fails("has only one PostgreSQL instance", at: instances.location)
      .mitigated(by: cluster.traffic.sideRole(ofDatabase: database)?.reason)
  }
}
