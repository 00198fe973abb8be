import Inventory
import Kubernetes
import Text
import YAML

// Where servers keep their data unless they are told otherwise.
extension Storage {
  /// The failure of a server that runs with the defaults of its image, and has its volumes elsewhere.
  static func unusedVolume(of subject: WorkloadContainer, in cluster: Cluster) -> Verdict? {
    let (container, workload) = (subject.container, subject.workload)
    guard let directory = container.image.flatMap(defaultDirectory), workload.isReplicated else {
      return nil
    }
    let names = lastingVolumes(of: workload).map(\.text)
    let lasting = container.volumeMounts.filter { names.contains($0["name"]?.text) }
    guard let first = lasting.first?["mountPath"],
      container.arguments.isEmpty, container.node["workingDir"].given == nil,
      // Any other volume may bring a configuration file.
      lasting.count == container.volumeMounts.count
    else { return nil }
    let paths = lasting.map { $0["mountPath"]?.text ?? "/" }
    let mayBeUsed = paths.contains { path in
      path.isInside(directory) || directory.isInside(path) || hasPlaceholder(path)
        || path.isInside("/etc")
        || ["/config", "/conf", "/local.d", ".etcd"].contains(where: path.hasSuffix)
    }
    let all = cluster.variables(of: container, in: workload)
    let mayBeMoved = all.all.contains { variable in
      ["DIR", "PATH", "BASE", "CONFIG", "FILE", "ARGS", "HOME"].contains(
        where: variable.name.uppercased().holds)
        || paths.contains { variable.value?.text?.contains($0) == true }
    }
    if mayBeUsed || mayBeMoved || all.isPartial { return nil }
    let isEtcd = container.image?.baseName == "etcd"
    return .fails(
      "writes to \(isEtcd ? "its working directory" : directory), but its volume is at \(first.text ?? "")",
      at: first.location,
      fix: isEtcd ? fixForEtcd : nil)
  }

  /// From the Dockerfiles of the projects' own images. etcd creates NAME.etcd in its working
  /// directory, which older images do not set.
  private static func defaultDirectory(of image: ImageReference) -> String? {
    // Other registries have other builds under the names of official images.
    switch Images.product(image) ?? (image.repository.holds("/") ? image.repository : "") {
    case "qdrant/qdrant", "qdrant/qdrant/qdrant": "/qdrant/storage"
    case "clickhouse", "clickhouse/clickhouse-server": "/var/lib/clickhouse"
    case "elasticsearch", "elasticsearch/elasticsearch": "/usr/share/elasticsearch/data"
    case "opensearchproject/opensearch": "/usr/share/opensearch/data"
    case "couchdb": "/opt/couchdb/data"
    case "rabbitmq": "/var/lib/rabbitmq"
    case "redis", "valkey/valkey": "/data"
    case "influxdb": image.tag?.hasPrefix("2") == true ? "/var/lib/influxdb2" : nil
    case "coreos/etcd", "etcd-development/etcd": "/var/lib/etcd"
    default: nil
    }
  }

  private static let fixForEtcd: Fix = """
    Save a snapshot with etcdctl first, because this change restarts etcd without its data. Then set \
    ETCD_DATA_DIR to a subdirectory of the volume, and restore the snapshot there.
    """
}
