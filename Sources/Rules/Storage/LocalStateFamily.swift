import Engine
import Inventory
import Kubernetes
import Text
import YAML

// How to move the data of each kind of database to a volume.
extension Storage {
  static let fixesForLocalState = [
    "postgres": fixForPostgres, "postgis": fixForPostgres, "pgvector": fixForPostgres,
    "rabbitmq": fixForRabbitMQ,
  ]

  /// nil where the rule's own fix says more: about PostgreSQL, and about other kinds of workloads.
  static func fixForVolume(of workload: Workload, running name: String) -> Fix? {
    let patch = Fix.patchForRecreate
    let steps = [
      "StatefulSet": "Recreate the StatefulSet with volumeClaimTemplates.",
      "Deployment": UpdateStrategy(workload.object)?.isRecreate == true
        ? "Add a PersistentVolumeClaim."
        : "Add a PersistentVolumeClaim, and set strategy: {type: Recreate}. \(patch)",
    ]
    guard let step = steps[workload.kind], !["postgres", "timescale"].contains(where: name.holds)
    else { return nil }
    let isLocal = workload.template.volumes.contains {
      $0["hostPath"].given != nil && $0.holdsData
    }
    return Fix(
      "Stop its clients, and back up the data while the pod still runs. \(step) Mount the volume at each path where the server keeps data, and restore the data. The StorageClass must not be node-local. Set fsGroup if the pod does not start as root."
    ).adding(
      isLocal
        ? "Remove the hostPath volume for the data, and any nodeSelector that is only for it." : nil
    )
  }

  /// The option with which Redis is told to write its data to disk.
  static func persistence(ofRedis container: Container) -> (text: String, node: Node)? {
    guard ["redis", "valkey"].contains(container.image?.baseName) else { return nil }
    let words = container.words
    return zip(words, words.dropFirst()).first { option, value in
      option.text == "--appendonly" && value.text == "yes"
        || option.text == "--save" && value.text.first?.isNumber == true
    }?.0
  }

  static let fixForRedis: Fix = """
    If the data has to outlive the pod, mount a PersistentVolumeClaim at /data; in a Deployment, \
    also set strategy: {type: Recreate}. \(Fix.patchForRecreate) The change replaces the \
    pod, so let its queues drain or copy the data first. If it is only a cache, use --save "" and --appendonly no.
    """

  /// The failure of a database whose data is on the hostPath volume, if its pod has no other node to move to.
  static func onOnlyNode(_ volume: Node, of containers: [Container], in cluster: Cluster)
    -> Verdict?
  {
    let databases = containers.filter { $0.image?.isDatabase == true || $0.servesDatabase }
    let areOnIt = databases.allSatisfy { database in
      database.volumeMounts.contains { mount in
        mount["name"]?.text == volume["name"]?.text
          && ["/var/lib/", "/data", "/bitnami"].contains(
            where: (mount["mountPath"]?.text ?? "").hasPrefix)
      }
    }
    guard areOnIt, !databases.isEmpty, let limit = cluster.limitOfOneNode else { return nil }
    return .fails(
      "runs a database on a hostPath volume, which ties its data to one node", at: volume.location,
      fix: fixForOnlyNode
    ).covering(databases.parts).mitigated(by: limit)
  }

  private static let fixForOnlyNode: Fix = """
    Back up the data to another machine. Before you add a node, pin the pod to this one with \
    nodeAffinity, or move the data to a PersistentVolumeClaim.
    """

  static let fixBesideClient: Fix = """
    If the data has to outlive the pod, back it up, move the database to a StatefulSet with \
    volumeClaimTemplates, a password and a Service, and restore the data. Then point the client at \
    that Service instead of localhost. If the data is temporary, waive the finding.
    """

  /// docker-library/postgres, `Dockerfile-debian.template`
  private static let fixForPostgres: Fix = """
    Stop its clients, and back up the data while the pod still runs. Run the database as a StatefulSet with \
    volumeClaimTemplates, using a StorageClass that provisions volumes and is not node-local. Then \
    restore the data. Delete the old workload before the clients start again, or its Service \
    reaches both databases; a StatefulSet has to be deleted and recreated anyway. For \
    PostgreSQL 18 and later, mount the volume at /var/lib/postgresql. Before 18, mount it at \
    /var/lib/postgresql/data and set PGDATA to a subdirectory. Set fsGroup if the pod does not \
    start as root.
    """

  private static let fixForRabbitMQ: Fix = """
    Export the definitions and let the queues drain. Then run RabbitMQ as a StatefulSet with \
    volumeClaimTemplates, import the definitions, and delete the old workload. In a Deployment, a volume is not enough: the \
    data directory is named after the pod. To survive drains, run three members with the RabbitMQ \
    Cluster Operator instead.
    """
}
