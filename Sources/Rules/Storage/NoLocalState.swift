import Inventory
import Kubernetes
import Text
import YAML

extension Storage {
  static let noLocalState = Rule(
    "storage/no-local-state",
    title: "Databases store their data on persistent volumes",
    problem: "Database uses ephemeral or node-local storage",
    severity: .high, urgency: .irreversible,
    why: """
      A database that stores its data in its pod or on its node starts up empty when the pod moves \
      to another node, for example during a drain. If it is pinned to its node, it is down until \
      that node returns.
      """,
    fix: """
      Stop its clients, and back up the data while the pod still runs. Then mount a PersistentVolumeClaim where the image \
      keeps its data (for PostgreSQL, above the directory in PGDATA), and restore the data. Its \
      StorageClass must not be node-local. In a StatefulSet, add volumeClaimTemplates; this \
      requires recreating the StatefulSet. In a Deployment, also set strategy: {type: Recreate}. \
      \(Fix.patchForRecreate) Set fsGroup if the pod does not start as root.
      """,
    aliases: ["SEC013"],
    needs: [.manifests],
    traits: [.availability],
    examples: """
      # passes
      -- Deployment db --
      spec.template.spec:
        containers: [{name: db, image: "docker.io/library/postgres:17.2"}]
        volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
      # fails
      -- Deployment db --
      spec.template.spec:
        containers: [{name: db, image: "docker.io/library/postgres:17.2"}]
        volumes: [↓{name: data, emptyDir: {}}]
      # fails, mitigated: each replica has a database of its own
      -- Deployment ↓web --
      spec.replicas: 2
      spec.template.spec.containers:
      - {name: web, image: "registry.example/web:1.0", ports: [{containerPort: 8080}]}
      - {name: db, image: "docker.io/library/postgres:17.6"}
      # fails, mitigated: Redis may be a cache, although it saves its data
      -- Deployment --
      spec.template.spec.containers: [{name: a, image: "redis:8", args: [↓--appendonly, "yes"]}]
      # fails, mitigated: the index is downloaded at each start
      -- Deployment --
      spec.template.spec.volumes: [↓{name: data, emptyDir: {}}]
      spec.template.spec.initContainers:
      - {name: load, env: [{name: INDEX_ARTIFACT_URL}], volumeMounts: [{name: data, mountPath: /data}]}
      spec.template.spec.containers:
      - {name: db, image: "solr:9.9.0", volumeMounts: [{name: data, mountPath: /var/solr/data}]}
      """,
    further: """
      # passes: a tunnel to a database
      -- Deployment --
      spec.template.spec.containers: [{name: a, image: "acme/ssh-client:1", ports: [{containerPort: 5432}]}]
      # fails: 27017 is the port of MongoDB
      -- Deployment ↓db --
      spec.template.spec.containers:
      - name: db
        image: registry.example/user-db:0.3
        ports: [{containerPort: 27017}]
      # passes: not a database
      -- Deployment --
      spec.template.spec:
        containers: [{name: db, image: "registry.example/web:1.4"}]
        volumes: [{name: data, emptyDir: {}}]
      # fails
      -- StatefulSet ledger --
      spec.template.spec:
        containers: [{name: db, image: "registry.example/ledger:1.4"}]
        volumes:
        - ↓name: data
          emptyDir: {}
      # passes: its data is in another database
      -- StatefulSet metastore --
      spec.template.spec:
        containers:
        - name: hive
          image: registry.example/hive:3.1
          env: [{name: DATABASE_HOST, value: postgres}]
        volumes: [{name: metastore-data, emptyDir: {}}]
      # passes: its data goes to an object store
      -- StatefulSet loki --
      spec.template.spec:
        containers: [{name: loki, image: "docker.io/grafana/loki:3.5.0"}]
        volumes: [{name: storage, emptyDir: {}}, {name: config, configMap: {name: loki}}]
      -- ConfigMap loki --
      data: {loki.yaml: "schema_config: {configs: [{object_store: s3}]}"}
      # passes
      -- StatefulSet ledger --
      spec.template.spec:
        containers:
        - name: db
          image: registry.example/ledger:1.4
          env: [{name: BUCKET_NAME, value: ledger}]
        volumes: [{name: data, emptyDir: {}}]
      # passes: a cache
      -- StatefulSet redis --
      spec.template.spec:
        containers: [{name: db, image: "docker.io/library/redis:8.2"}]
        volumes: [{name: data, emptyDir: {}}]
      # passes
      -- StatefulSet db --
      spec.volumeClaimTemplates: [{metadata: {name: data}, spec: {}}]
      spec.template.spec:
        containers: [{name: db, image: "docker.io/library/postgres:17.2"}]
        volumes: [{name: tmp, emptyDir: {}}]
      # fails
      -- StatefulSet --
      spec.template.spec.volumes:
      - ↓name: catalog-data
        emptyDir: {}
      # passes: the files are copies
      -- StatefulSet --
      spec.template.spec.volumes: [{name: dags-data, emptyDir: {}}]
      # passes: the router of MongoDB holds no data
      -- Deployment --
      spec.template.spec.containers: [{name: a, image: "mongo:8", command: [mongos]}]
      # passes: as a gateway, MinIO keeps its data in another store
      -- Deployment --
      spec.template.spec.containers: [{name: a, image: "minio/minio:1", args: [gateway, azure]}]
      # passes
      -- StatefulSet --
      spec.template.spec.volumes: [{name: charm-data, emptyDir: {}}]
      # not applicable: an arbiter has no data
      -- StatefulSet --
      spec.replicas: 1
      spec.template.spec.containers:
      - name: a
        image: registry.example/mongodb:8.0
        env: [{name: MONGODB_REPLICA_SET_MODE, value: arbiter}]
      # not applicable: a querier of Loki has only a cache
      -- StatefulSet --
      spec.template.spec:
        containers: [{name: a, image: "grafana/loki:3.5.0", args: [-target=querier]}]
        volumes: [{name: data, emptyDir: {}}]
      # not applicable: the folder is a cache of the bucket
      -- StatefulSet --
      spec.template.spec:
        containers: [{name: store, image: "quay.io/thanos/thanos:v0.39.2", args: [store]}]
        volumes: [{name: data, emptyDir: {}}]
      # passes: people attach to a shell for the client
      -- Deployment --
      spec.template.spec.containers: [{name: psql, image: "postgres:18", command: [bash], stdin: true}]
      # passes: a proxy of RethinkDB has no data
      -- Deployment --
      spec.template.spec.containers: [{name: a, image: "helm-rethinkdb:2", env: [{name: PROXY, value: "true"}]}]
      # fails: to other programs, the variable means something else
      -- Deployment ↓web --
      spec.template.spec.containers: [{name: a, image: "docker-mysql:8", env: [{name: PROXY, value: "true"}]}]
      """,
    judging: \.longRunningReplicated
  ) { workload, cluster in
    if workload.hasPersistentVolumes { return .passes }
    if cluster.isForDevelopment(workload.object) { return .notApplicable }
    // StackRox loads this database from its image at each start.
    if workload.template.running.contains(where: { $0.image?.baseName.holds("scanner-db") == true })
    {
      return .notApplicable
    }
    // All members of a MongoDB replica set have such a name.
    if workload.followsPrimary, !(workload.runs(["mongo"]) && workload.declaredReplicas ?? 1 > 2) {
      return .notApplicable
    }
    // thanos.io, "Store" and "Compactor": their folders are caches of the bucket.
    if workload.runs(["thanos"]),
      workload.template.running.contains(where: {
        $0.plainCommand.prefix(2).contains { $0 == "store" || $0 == "compact" }
      })
    {
      return .notApplicable
    }
    if cluster.isArbiter(workload) || workload.runs(["loki"]) && workload.isStatelessPart {
      return .notApplicable
    }
    // People use the clients of a database in such pods.
    let running = workload.template.running.filter {
      !$0.rests && $0.node["command"].items.first?.text?.lastPiece("/") != "tail"
        && !cluster.onlyForwards($0, of: workload)
    }
    let local = workload.template.volumes.first {
      $0["hostPath"].given != nil && $0.holdsData
    }
    let storage =
      local == nil
      ? "without a persistent volume" : "on a hostPath volume, which ties its data to one node"
    if let verdict = local.flatMap({ onOnlyNode($0, of: running, in: cluster) }) { return verdict }
    if let image = running.compactMap(\.image).first(where: \.isDatabase) {
      return .fails(
        "runs \(image.baseName) \(storage)", at: placeOfData(workload),
        fix: workload.carriesDatabase
          ? fixBesideClient
          : fixesForLocalState[image.baseName]
            ?? fixForVolume(of: workload, running: image.baseName),
        leading: second
      ).covering(running.filter { $0.image?.isDatabase == true }.parts).mitigated(
        by: isScratch(workload, in: cluster)
          ? "each replica has its own database, apparently for temporary data"
          : isLoadedAtStart(workload) ? "an init container seems to download its data" : nil)
    }
    if let container = running.first(where: \.servesDatabase) {
      return .fails(
        "runs a database in \([container].named) \(storage)",
        at: placeOfData(workload), fix: fixForVolume(of: workload, running: container.name),
        leading: second
      ).covering([container].parts)
    }
    if let option = running.compactMap(persistence(ofRedis:)).first, local == nil,
      !cluster.evictsAnyKey(workload)
    {
      return .fails(
        "saves its Redis data (\(option.text)), but has no persistent volume",
        at: option.node.location,
        fix: fixForRedis
      ).mitigated(by: "it may only be a cache")
    }
    guard workload.kind == "StatefulSet",
      !workload.template.containers.contains(where: {
        runsCache($0) || usesDatabase(cluster.variables(of: $0, in: workload))
      }),
      let volume = workload.template.volumes.first(where: isLocalData),
      !cluster.usesObjectStore(workload)
    else { return .passes }
    let name = volume["name"]?.text ?? ""
    let isOfOperator = ["Prometheus", "Alertmanager"].contains(
      workload.object.controller["kind"]?.text)
    return .fails(
      "uses an emptyDir for its volume \(name)", at: volume.location,
      fix: isOfOperator
        ? "Set spec.storage.volumeClaimTemplate in the Prometheus or Alertmanager object. The existing data is lost."
        : nil, leading: second
    )
    .mitigated(by: isOfOperator ? "it holds only monitoring data" : nil)
    .mitigated(
      by: workload.runs(["act_runner", "gitlab-runner", "actions-runner"])
        ? "a CI runner keeps only its cache and registration there" : nil)
  }

  /// Whether each of several replicas has a database beside its application.
  private static func isScratch(_ workload: Workload, in cluster: Cluster) -> Bool {
    workload.kind == "Deployment" && workload.carriesDatabase && cluster.keepsSeveral(workload)
  }

  /// Whether an init container gets the URL of an artifact or a dump, and shares the data volume.
  private static func isLoadedAtStart(_ workload: Workload) -> Bool {
    let data: [String?] = (workload.databaseContainer?.volumeMounts ?? []).filter {
      $0["mountPath"]?.text?.hasSuffix("data") == true
    }.map { $0["name"]?.text }
    return workload.template.containers.contains { container in
      !container.runsAlong && container.volumeMounts.contains { data.contains($0["name"]?.text) }
        && container.environment.contains {
          ["ARTIFACT_URL", "DUMP_URL"].contains(where: ($0["name"]?.text ?? "").hasSuffix)
        }
    }
  }

  /// The volume with the data, if a name tells which one this is.
  private static func placeOfData(_ workload: Workload) -> Location? {
    workload.template.volumes.first {
      $0.isEmptyDir && ($0["name"]?.text?.holds("data") == true || isLocalData($0))
        || $0["hostPath"].given != nil && $0.holdsData
    }?.location
  }

  /// The number of replicas matters only once there is data to keep.
  private static let second = ["workloads/replicas", "workloads/standby-replicas"]

  private static func runsCache(_ container: Container) -> Bool {
    container.image?.isCache == true
  }

  /// Whether a variable names the address of a database: `DATABASE_HOST`, `PG_URL`.
  private static func usesDatabase(_ variables: Variables) -> Bool {
    let kinds: Set<Substring> = ["DATABASE", "DB", "PG", "POSTGRES", "POSTGRESQL", "MYSQL", "JDBC"]
    let parts: Set<Substring> = [
      "HOST", "HOSTNAME", "URL", "URI", "ADDR", "ADDRESS", "SERVER", "DSN",
    ]
    return variables.own.contains { variable in
      let words = variable.name.uppercased().pieces("_")
      return words.contains(where: kinds.contains) && words.contains(where: parts.contains)
    }
  }

  private static func isLocalData(_ volume: Node) -> Bool {
    let name = volume["name"]?.text ?? ""
    let holdsData = name.hasSuffix("data") || name.hasSuffix("storage") || name.hasSuffix("db")
    // Juju copies its agent into charm-data at each start.
    let copies = ["dags", "cache", "tmp", "temp", "logs", "config", "plugins", "charm"]
    return holdsData && volume.isEmptyDir
      && !name.pieces("-").contains { copies.contains(String($0)) }
      && volume["emptyDir"]["medium"]?.text != "Memory"
  }
}

extension Workload {
  /// Whether it is a replica, which gets its data from the primary again.
  var followsPrimary: Bool {
    ["replica", "replicas", "secondary", "slave"].contains(where: name.hasSuffix)
  }
}

extension Cluster {
  var longRunningReplicated: [Workload] {
    workloads.filter { $0.isReplicated && $0.isLongRunning && !isParked($0) }
  }
}
