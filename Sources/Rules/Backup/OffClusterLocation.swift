import Inventory
import Kubernetes
import Text
import YAML

extension Backup {
  static let offClusterLocation = Rule(
    "backup/off-cluster-location",
    title: "Backups are stored outside the cluster",
    problem: "Backups are stored in the cluster itself",
    severity: .high,
    why: "If the cluster is lost, any backup storage inside it is lost too.",
    fix: """
      Move all schedules to a new location outside the cluster. In Velero, follow up by setting \
      the old location to accessMode: ReadOnly. If the bucket is replicated externally, waive the \
      finding.
      """,
    aliases: ["kasten-3-2-1-backup"],
    examples: """
      # passes
      -- BackupStorageLocation --
      spec.config: {s3Url: "https://s3.example.com"}
      # fails
      -- BackupStorageLocation --
      spec.config: {s3Url: ↓"http://minio.velero.svc:9000"}
      # fails, mitigated: the archive of a database
      -- store.yaml --
      apiVersion: barmancloud.cnpg.io/v1
      kind: ObjectStore
      metadata: {name: archive}
      spec: {configuration: {endpointURL: ↓"http://minio.storage.svc:9000"}}
      """,
    further: """
      # passes: the default is S3
      -- BackupStorageLocation --
      spec.config: {region: eu-1}
      # fails
      -- BackupStorageLocation --
      spec.config: {s3Url: ↓"http://minio:9000"}
      # fails: a Service and its namespace
      -- BackupStorageLocation --
      spec.config: {s3Url: ↓"http://minio.storage:9000"}
      -- Service storage/minio --
      spec.selector: {app: minio}
      # fails: the address of a node
      -- BackupStorageLocation --
      spec.config: {s3Url: ↓"https://10.0.1.11:9000"}
      -- Node --
      status: {addresses: [{type: InternalIP, address: 10.0.1.11}]}
      # not assessed: the Service is an alias
      -- BackupStorageLocation --
      spec.config: {s3Url: "http://nas.storage.svc:9000"}
      -- nas.yaml --
      apiVersion: v1
      kind: Service
      metadata: {name: nas, namespace: storage}
      spec: {type: ExternalName, externalName: nas.example.com}
      # not assessed: no Service has this name
      -- BackupStorageLocation --
      spec.config: {s3Url: "http://truenas:9000"}
      """,
    judging: \.backupStores
  ) { place, cluster in
    guard let node = place.address, let text = node.text else { return .passes }
    guard let host = URLHost.of(text) else { return .notApplicable }
    func failure(_ words: String) -> Verdict {
      let isArchive = place.object.group.hasSuffix("cnpg.io")
      return .fails(
        "stores backups \(words)", at: node.location, fix: isArchive ? fixForOwnArchives : nil
      )
      .mitigated(by: isArchive ? "it still protects against the loss of the database" : nil)
    }
    let parts = host.pieces(".")
    let isService = parts.count >= 3 && parts[2] == "svc" || host.hasSuffix(".cluster.local")
    let isShortName =
      parts.count == 2
      && cluster.objects("Service", named: String(parts[0])).contains {
        $0.namespace == String(parts[1]) && !$0.spec["selector"].entries.isEmpty
      }
    if isService || isShortName || parts.count == 1 && IPAddress(host) == nil {
      let leadsOut = cluster.objects("Service", named: String(parts.first ?? "")).contains {
        $0.group.isEmpty && $0.spec["selector"].entries.isEmpty
          && (parts.count == 1 || $0.namespace == String(parts[1]))
      }
      if leadsOut { return .notAssessed(missing: .other("where the Service \(host) points")) }
      // The search domains of the nodes complete a name that no Service has.
      if parts.count == 1, cluster.objects("Service", named: String(host)).isEmpty,
        cluster.isWhole || !host.holds("minio"),
        !cluster.releases.contains(where: { (host + "-").hasPrefix($0.object.name + "-") })
      {
        return .notAssessed(missing: .other("where the name \(host) points"))
      }
      return failure("in the cluster itself, at \(host)")
    }
    if routesToOwnStore(String(host), in: cluster) {
      return failure("in the cluster itself, at \(host)")
    }
    if let address = IPAddress(host),
      let machine = cluster.traffic.machineAddresses.first(where: { $0.address == address })
    {
      return failure("on \(machine.host), one of the cluster's hosts (\(host))")
    }
    return .passes
  }

  /// Whether an Ingress leads from the host to a MinIO server of this cluster. A gateway stores nothing.
  private static func routesToOwnStore(_ host: String, in cluster: Cluster) -> Bool {
    guard cluster.isOneCluster, let store = cluster.firstWorkload(running: ["minio"]),
      store.hasPersistentVolumes
    else { return false }
    return cluster.services(of: store).flatMap(cluster.traffic.entrances).contains { entrance in
      entrance.spec["rules"].items.contains { $0["host"]?.text == host }
    }
  }

  private static let fixForOwnArchives: Fix = """
    Archive to a store outside the cluster, and take a new backup immediately: old backups cannot \
    be restored with the new store's WAL files. If the bucket is replicated externally, waive the \
    finding.
    """
}

/// Where a backup tool stores its backups, with the URL of the storage if it is set.
struct BackupLocation: ObjectSubject {
  let object: Object
  let address: Node?
}

extension Cluster {
  /// Velero's storage locations that are not read-only, and Kasten's profiles.
  var backupLocations: [BackupLocation] {
    let velero = objects("BackupStorageLocation", group: "velero.io").filter {
      $0.spec["accessMode"]?.text != "ReadOnly"
    }.map {
      BackupLocation(object: $0, address: $0.spec["config"]["s3Url"])
    }
    let kasten = objects("Profile", group: "config.kio.kasten.io").map {
      BackupLocation(
        object: $0, address: $0.spec["locationSpec"]["objectStore"]["endpoint"])
    }
    return velero + kasten
  }

  /// Without the archives that databases only read, to recover from them.
  fileprivate var backupStores: [BackupLocation] {
    func names(_ plugins: [Node?]) -> Set<String> {
      Set(plugins.compactMap { $0["parameters"]["barmanObjectName"]?.text })
    }
    let databases = objects("Cluster", group: "postgresql.cnpg.io")
    let sources = names(
      databases.flatMap { $0.spec["externalClusters"].items }.map { $0["plugin"] }
    )
    .subtracting(names(databases.flatMap { $0.spec["plugins"].items }))
    return backupLocations
      + databaseArchives.filter { $0.object.kind == "Cluster" || !sources.contains($0.object.name) }
  }

  /// The object stores of CloudNativePG that name their endpoint.
  var databaseArchives: [BackupLocation] {
    let owners =
      objects("Cluster", group: "postgresql.cnpg.io")
      + objects("ObjectStore", group: "barmancloud.cnpg.io")
    return owners.compactMap { owner in
      let store: Node? = owner.spec["configuration"] ?? owner.spec["backup"]["barmanObjectStore"]
      return store["endpointURL"].map { BackupLocation(object: owner, address: $0) }
    }
  }
}
