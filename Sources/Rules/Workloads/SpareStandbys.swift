import Inventory
import Kubernetes
import Text
import YAML

extension Workloads {
  static let spareStandbys = Rule(
    "workloads/spare-standbys",
    title: "PostgreSQL has more standbys than each commit waits for",
    problem: "Writes stop when one instance is down",
    severity: .medium,
    why: """
      With synchronous replication, CloudNativePG by default makes every commit wait for its \
      standbys. If all of them are required, writes stop whenever one instance is drained, is \
      updated or fails.
      """,
    fix: """
      Add an instance on another node. If write availability matters more than keeping the last \
      transactions before a failover, set dataDurability: preferred instead (CloudNativePG 1.25 or \
      later).
      """,
    traits: [.availability],
    examples: """
      # passes
      apiVersion: postgresql.cnpg.io/v1
      kind: Cluster
      metadata: {name: planted, namespace: shop}
      spec: {instances: 3, postgresql: {synchronous: {method: any, number: 1}}}
      # fails
      apiVersion: postgresql.cnpg.io/v1
      kind: Cluster
      metadata: {name: planted, namespace: shop}
      spec: {instances: 2, postgresql: {synchronous: {method: any, number: ↓1}}}
      """,
    judging: \.postgresClusters
  ) { database, _ in
    let synchronous = database.spec["postgresql"]["synchronous"]
    // The lists can name standbys outside the cluster.
    guard let written = synchronous["number"], let number = written.int, number > 0,
      let instances = database.spec["instances"]?.int, instances > 1,
      ["standbyNamesPre", "standbyNamesPost"].allSatisfy({ synchronous[$0].items.isEmpty })
    else { return .notApplicable }
    if number < instances - 1 || synchronous["dataDurability"]?.text == "preferred" {
      return .passes
    }
    return Verdict.fails(
      "waits for \(counted(number, "standby")) on each commit, but has only \(instances) instances",
      at: written.location
    ).relying(on: [synchronous["dataDurability"]])
  }
}
