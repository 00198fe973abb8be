import Inventory
import Kubernetes
import Text
import YAML

extension Backup {
  static let encryptedTransfer = Rule(
    "backup/encrypted-transfer",
    title: "Backups are transferred over verified TLS",
    problem: "Insecure backup transfer",
    severity: .medium, urgency: .open,
    why: """
      A backup contains data and often Secrets. Without TLS and a verified certificate, an \
      attacker on the network can read the backup and the storage credentials.
      """,
    fix: """
      If the storage has a certificate from a private CA, first make the tool trust it \
      (objectStorage.caCert in Velero). Then use an https:// URL, and remove insecureSkipTLSVerify \
      (skipSSLVerify in Kasten).
      """,
    examples: """
      # passes
      -- BackupStorageLocation --
      spec.config: {s3Url: "https://s3.example.com"}
      # fails
      -- BackupStorageLocation --
      spec.config: {s3Url: ↓"http://s3.example.com"}
      """,
    further: """
      # fails
      -- BackupStorageLocation --
      spec.config: {s3Url: "https://s3.example.com", insecureSkipTLSVerify: ↓"true"}
      # passes
      -- BackupStorageLocation --
      spec.config: {region: eu-1}
      # fails
      apiVersion: postgresql.cnpg.io/v1
      kind: Cluster
      metadata: {name: db}
      spec: {backup: {barmanObjectStore: {endpointURL: ↓"http://s3.example.com"}}}
      # not applicable: the backups do not leave the pod network
      apiVersion: postgresql.cnpg.io/v1
      kind: Cluster
      metadata: {name: db}
      spec: {backup: {barmanObjectStore: {endpointURL: "http://minio.storage.svc:9000"}}}
      """,
    judging: \.backupTransfers
  ) { place, _ in
    let config = place.object.spec["config"]
    let skips =
      config["insecureSkipTLSVerify"]
      ?? place.object.spec["locationSpec"]["objectStore"]["skipSSLVerify"]
    if let address = place.address, address.text?.hasPrefix("http://") == true {
      return .fails(
        "sends backups without TLS", at: address.location,
        fix: place.object.group.hasSuffix("cnpg.io") ? fixForArchives : nil)
    }
    guard let skips, skips.text == "true" else { return .passes }
    return .fails("does not verify the storage certificate", at: skips.location)
  }

  private static let fixForArchives: Fix = """
    Check that the storage serves TLS, then use an https:// endpointURL. For a private CA, set \
    endpointCA. Watch the ContinuousArchiving condition afterwards: WAL files that cannot be \
    archived fill the volume.
    """
}

extension Cluster {
  /// The backup locations, and the stores of CloudNativePG that have a public name.
  fileprivate var backupTransfers: [BackupLocation] {
    backupLocations
      + databaseArchives.filter { archive in
        guard let address = archive.address?.text, let host = URLHost.of(address) else {
          return false
        }
        // Two labels may be a Service and its namespace, and three with a port one of its pods.
        let labels = host.pieces(".")
        let isInternal =
          labels.contains("svc") || address.contains(host + ":")
          || ["local", "lan", "internal", "home", "arpa"].contains(labels.last)
        return labels.count >= 3 && !isInternal && IPAddress(host) == nil && !hasPlaceholder(host)
      }
  }
}
