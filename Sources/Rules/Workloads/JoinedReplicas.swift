import Inventory
import Kubernetes
import Text
import YAML

extension Workloads {
  static let joinedReplicas = Rule(
    "workloads/joined-replicas",
    title: "The replicas of a database are configured to replicate",
    problem: "Independent databases behind one Service",
    severity: .high, urgency: .broken,
    why: """
      Adding replicas does not set up database replication. Each pod has its own data and the \
      Service can route a connection to any pod, so clients may not see their own writes.
      """,
    fix: """
      Back up each pod separately, because their data differs. Then merge the data into one \
      database, and run it with an operator or a chart that sets up replication. Until then, a \
      single replica keeps the data consistent, but causes downtime during each drain.
      """,
    examples: """
      -- Service --
      # fails
      -- StatefulSet --
      spec.replicas: ↓3
      spec.template.spec.containers: [{name: db, image: "postgres:17.6"}]
      # fails, mitigated: a cache only misses more often
      -- Deployment --
      spec.replicas: ↓2
      spec.template.spec.containers:
      - {name: a, image: "redis:8.2", args: [--maxmemory-policy, allkeys-lru]}
      # passes
      -- StatefulSet --
      spec.replicas: 3
      spec.template.spec.containers: [{name: db, image: "mongo:8.0", args: [--replSet, shop]}]
      """,
    further: """
      # not applicable: a script may set it up
      -- StatefulSet --
      spec.replicas: 3
      spec.template.spec.containers: [{name: db, image: "mysql:8.4", command: [sh, /start.sh]}]
      # not applicable: clients choose among the pods, as for shards
      -- StatefulSet --
      spec.replicas: 3
      spec.template.spec.containers: [{name: a, image: "redis:8.2"}]
      -- Service --
      spec.clusterIP: None
      # passes: the image sets up a replica by its variables
      -- StatefulSet --
      spec.replicas: 2
      spec.template.spec.containers:
      - {name: db, image: "mariadb:11.4", env: [{name: MARIADB_MASTER_HOST, value: db-0}]}
      """,
    judging: \.workloads, where: hasStockReplicas
  ) { workload, cluster in
    guard let container = workload.template.containers.first else { return .notApplicable }
    let variables = cluster.variables(of: container, in: workload)
    let arguments: [String] = container.plainCommand.map { String($0) }
    // The images of MariaDB and Valkey take these settings from variables too.
    let readsVariables = ["mariadb", "valkey"].contains(container.image?.baseName)
    var words = zip(arguments, arguments.dropFirst() + [""]).filter { $1 != "no" }.map(\.0)
    if readsVariables || arguments.contains(where: { $0.holds("$(") }) {
      if variables.isPartial { return .notAssessed(missing: .finalValues) }
      // A database or its user may be called confluence or master.
      words += variables.all.flatMap { variable in
        ["DATABASE", "_DB", "USER", "PASSWORD"].contains(where: variable.name.hasSuffix)
          ? [variable.name] : [variable.name, variable.value?.text ?? ""]
      }
    }
    let signs: [StaticString] = [
      "repl", "slaveof", "cluster", "sentinel", "wsrep", "server-id", "server_id", "primary",
      "conf",
      "shardsvr", "master",
    ]
    if words.contains(where: { signs.contains(where: $0.lowercased().holds) }) { return .passes }
    return .fails(
      "runs \(workload.declaredReplicas ?? 0) \(workload.program?.baseName ?? "") pods with no replication between them",
      at: workload.spec["replicas"]?.location
    ).mitigated(by: workload.isCache ? "it seems to be a cache" : nil)
  }

  /// Whether one Service leads to several pods of an official image, which no file or script configures.
  private static func hasStockReplicas(_ workload: Workload, in cluster: Cluster) -> Bool {
    let template = workload.template
    guard workload.declaredReplicas ?? 0 > 1, workload.keepsData, workload.object.manager == nil,
      template.containers.count == 1, let container = template.containers.first,
      let image = container.image, container.node["lifecycle"]["postStart"] == nil
    else { return false }
    let official = ["postgres", "mysql", "mariadb", "mongo", "redis", "valkey/valkey"]
    let servers = ["postgres", "mysqld", "mariadbd", "mongod", "redis-server", "valkey-server"]
    // Only the shell knows which options its variables add.
    let command: [Substring] = container.plainCommand
    let isLiteral = !command.contains { $0.holds("$") || $0.holds("`") }
    let written: String = container.arguments.first?.text ?? "-"
    let program: String = isLiteral ? String(command.first ?? "-") : written
    let isStock =
      official.contains(where: image.resemblesOfficial)
      && (program.hasPrefix("-") || servers.contains(program))
    // Other volumes may have settings, or are one claim for all, which storage/shared-volumes reports.
    return isStock && template.volumes.allSatisfy { $0.isEmptyDir }
      && cluster.services(of: workload).contains { service in
        service.object.spec["clusterIP"]?.text != "None"
          && service.object.spec["selector"]["statefulset.kubernetes.io/pod-name"] == nil
      }
  }
}
