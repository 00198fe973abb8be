import Inventory
import Kubernetes
import Text
import YAML

extension Backup {
  static let separateArchives = Rule(
    "backup/separate-archives",
    title: "A restored database does not archive to the location it is restored from",
    problem: "Database archives to the location it is restored from",
    severity: .high,
    why: """
      CloudNativePG refuses to write into an archive that already contains WAL files. When the \
      Cluster is recreated, for example after you lose the Kubernetes cluster, it fails with \
      "Expected empty archive".
      """,
    fix: """
      Before you recreate the Cluster, give its archive a new serverName, and keep the old one in \
      externalClusters. If you change the serverName of a running Cluster, take a base backup at once, and \
      restore from that name.
      """,
    examples: """
      # passes
      -- db.yaml --
      apiVersion: postgresql.cnpg.io/v1
      kind: Cluster
      metadata: {name: db, namespace: shop}
      spec:
        instances: 2
        bootstrap: {recovery: {source: old}}
        backup: {barmanObjectStore: {destinationPath: "s3://backups"}}
        externalClusters:
        - {name: old, barmanObjectStore: {destinationPath: "s3://backups"}}
      # fails
      -- db.yaml --
      apiVersion: postgresql.cnpg.io/v1
      kind: Cluster
      metadata: {name: db, namespace: shop}
      spec:
        instances: 2
        bootstrap: {recovery: {source: ↓old}}
        backup: {barmanObjectStore: {destinationPath: "s3://backups"}}
        externalClusters:
        - {name: old, barmanObjectStore: {destinationPath: "s3://backups/", serverName: db}}
      """,
    further: """
      # fails: with the plugin, both use the name of the Cluster
      -- db.yaml --
      apiVersion: postgresql.cnpg.io/v1
      kind: Cluster
      metadata: {name: db, namespace: shop}
      spec:
        instances: 2
        bootstrap: {recovery: {source: ↓old}}
        plugins: [{name: barman-cloud.cloudnative-pg.io, isWALArchiver: true, parameters: {barmanObjectName: s3}}]
        externalClusters:
        - {name: old, plugin: {name: barman-cloud.cloudnative-pg.io, parameters: {barmanObjectName: s3}}}
      # not applicable: the check is turned off
      -- db.yaml --
      apiVersion: postgresql.cnpg.io/v1
      kind: Cluster
      metadata: {name: db, namespace: shop, annotations: {cnpg.io/skipEmptyWalArchiveCheck: enabled}}
      spec:
        instances: 2
        bootstrap: {recovery: {source: db}}
        backup: {barmanObjectStore: {destinationPath: "s3://backups"}}
        externalClusters:
        - {name: db, barmanObjectStore: {destinationPath: "s3://backups"}}
      """,
    judging: \.postgresClusters
  ) { database, cluster in
    // cloudnative-pg.io, "Recovery", "Restoring into a cluster with a backup section".
    let spec = database.spec
    let skip = database.annotations.node["cnpg.io/skipEmptyWalArchiveCheck"]
    guard let source = spec["bootstrap"]["recovery"]["source"], let name = source.text,
      let origin = spec["externalClusters"].items.first(where: { $0["name"]?.text == name }),
      skip?.text != "enabled",
      spec["replica"].given == nil || spec["replica"]["enabled"]?.bool == false,
      !database.isFromCluster
    else { return .notApplicable }
    let archiver = spec["plugins"].items.first {
      $0["isWALArchiver"]?.bool == true && $0["enabled"]?.bool != false
    }
    let written = spec["backup"]["barmanObjectStore"] ?? archiver["parameters"]
    let read = origin["barmanObjectStore"] ?? origin["plugin"]["parameters"]
    let usual = origin["barmanObjectStore"] == nil ? database.name : name
    guard let place = archive(written, server: database.name),
      place == archive(read, server: usual)
    else { return .passes }
    let comment =
      spec.entries.first { $0.key == "bootstrap" }?.keyLocation.reason ?? source.location.reason
    return .fails(
      "archives to the location it is restored from, so it cannot be recreated",
      at: source.location,
      related: written.map { [Related("where it archives", at: $0.location)] } ?? []
    ).relying(on: [written["serverName"], read["serverName"], skip])
      .mitigated(by: cluster.isForDevelopment(database) ? "it is not in production" : nil)
      .mitigated(
        by: comment?.holds("serverName") == true
          ? "a comment documents the new serverName that a rebuild needs" : nil)
  }

  /// The store and the folder in it; `server` is the folder where none is named.
  private static func archive(_ store: Node?, server: String) -> [String]? {
    guard let path = (store["destinationPath"] ?? store["barmanObjectName"])?.text else {
      return nil
    }
    return path.pieces("/").map(String.init)
      + [store["endpointURL"]?.text ?? "", store["serverName"].given?.text ?? server]
  }
}
