import Inventory
import Kubernetes
import Text
import YAML

extension Storage {
  /// The failure of several replicas that all can mount a claim, but cannot share the files on it.
  static func sharedFiles(_ workload: Workload, _ cluster: Cluster) -> Verdict? {
    guard workload.isReplicated, let replicas = cluster.mostReplicas(of: workload), replicas > 1
    else { return nil }
    for volume in workload.unreplacedVolumes {
      guard let reference = volume["persistentVolumeClaim"]["claimName"], let name = reference.text,
        let claim = cluster.referenced("PersistentVolumeClaim", name, from: workload.object)
      else { continue }
      let isShared = claim.spec["accessModes"].items.contains { $0.text == "ReadWriteMany" }
      let isLocal = cluster.isNodeLocal(claim)
      if isShared || isLocal || workload.kind == "StatefulSet",
        workload.template.running.contains(where: { serves(from: volume, $0) })
      {
        return .fails(
          "can run \(replicas) servers on the same files in PVC \(name), which can corrupt them",
          at: reference.location,
          fix:
            "Back up the data, and run one replica without an autoscaler. Then set up the server's own replication, with a volume for each replica, or waive workloads/replicas."
        )
      }
      // The locks of SQLite are not reliable between machines (sqlite.org/useovernet.html).
      if isShared, !isLocal, workload.template.onlyNode == nil, !requires("podAffinity", workload),
        hasSQLite(volume, of: workload, cluster)
      {
        return .fails(
          "can open one SQLite database in PVC \(name) from several nodes, which can corrupt it",
          at: reference.location,
          fix:
            "Move the data to a database server. Until then, run one replica with strategy Recreate, no autoscaler, and no PodDisruptionBudget that blocks its eviction."
        ).mitigated(by: cluster.limitOfOneNode)
      }
    }
    return nil
  }

  /// Whether a server with the image's own command has its default data directory on the volume. A
  /// script or a variable may give each pod its own, as RabbitMQ does by itself.
  private static func serves(from volume: Node, _ container: Container) -> Bool {
    guard ownsFiles(container), container.node["command"] == nil, let image = container.image,
      image.baseName != "rabbitmq",
      let directory = declaredVolume(of: image) ?? defaultDirectory(of: image),
      !(container.arguments + container.environment.compactMap { $0["value"] }).contains(where: {
        $0.text?.holds("/$") == true || $0.text?.holds("$(") == true
      })
    else { return false }
    return folders(of: volume, in: container).contains(directory)
  }

  private static func hasSQLite(_ volume: Node, of workload: Workload, _ cluster: Cluster) -> Bool {
    let mounted = workload.template.running.flatMap { folders(of: volume, in: $0) }
    return cluster.variables(of: workload).contains { variable in
      guard let text = variable.value?.text, text.namesSQLite,
        !["mode=ro", "immutable", "$"].contains(where: text.holds)
      else { return false }
      return mounted.contains { text.contains($0 + "/") }
    }
  }

  /// Where the container can write to the same files of the volume as its other replicas.
  private static func folders(of volume: Node, in container: Container) -> [String] {
    container.volumeMounts.filter {
      $0["name"]?.text == volume["name"]?.text && $0["readOnly"]?.bool != true
        && $0["subPathExpr"] == nil
    }.compactMap { $0["mountPath"]?.text?.plainPath }
  }
}
