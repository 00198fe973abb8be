import Inventory
import Kubernetes
import YAML

extension Network {
  static let noDatabaseNodePorts = Rule(
    "network/no-database-node-ports",
    title: "Databases are not exposed on node ports",
    problem: "Database is exposed on every node",
    severity: .medium,
    why: """
      A NodePort is open to any client that can reach a node, including the internet if a node has \
      a public address. Redis and Memcached require no password by default.
      """,
    fix: """
      If only pods use the database, set type: ClusterIP, and remove nodePort and \
      externalTrafficPolicy. Otherwise, use a firewall in front of the nodes to restrict the port \
      to the database's clients, and waive the finding.
      """,
    examples: """
      # fails
      -- Service --
      spec.type: ↓NodePort
      spec.ports: [{port: 6379}]
      # passes
      -- Service --
      spec.ports: [{port: 6379}]
      """,
    further: """
      # not applicable: network/no-node-ports covers other programs
      -- Service --
      spec.type: NodePort
      spec.ports: [{port: 80}]
      # fails: the operator makes the Service
      apiVersion: postgresql.cnpg.io/v1
      kind: Cluster
      metadata: {name: db}
      spec:
        managed:
          services:
            additional:
            - selectorType: rw
              serviceTemplate: {metadata: {name: db-public}, spec: {type: ↓NodePort}}
      """,
    judging: \.exposingServices
  ) { service, cluster in
    let ports = service.ports.filter {
      !hasOtherProgram(at: $0["port"]?.int ?? 0, of: service, in: cluster)
    }
    guard
      let name = ports.lazy.compactMap({
        databasePorts[$0["port"]?.int ?? 0] ?? databasePorts[$0["targetPort"]?.int ?? 0]
      }).first ?? (service.getsPortOfPostgres ? "PostgreSQL" : nil)
    else { return .notApplicable }
    if service.type != "NodePort" { return .passing(on: [service.object.spec["type"]]) }
    return .fails(
      "exposes \(name) on a NodePort", at: service.object.spec["type"]?.location,
      leading: ["network/no-node-ports"])
  }
}
