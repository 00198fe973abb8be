import Inventory
import Kubernetes
import Text
import YAML

extension Storage {
  static let mountedDataDirectories = Rule(
    "storage/mounted-data-directories",
    title: "Databases write to the directory where their volume is mounted",
    problem: "Database does not write to its volume",
    severity: .high, urgency: .volatile,
    why: """
      The database works, but its data is lost when the container is replaced. Mounting the parent \
      directory does not help: the official images declare their data directory as a volume, so \
      the container runtime mounts a temporary volume there.
      """,
    fix: """
      Dump the database first, because it will restart without its data. Then mount the \
      volume at the directory that the database writes to, and restore the dump. Keep the mount's \
      subPath, or add one such as data. Set fsGroup if the pod does not start as root.
      """,
    needs: [.manifests],
    examples: """
      # passes
      -- StatefulSet --
      spec.volumeClaimTemplates: [{metadata: {name: data}}]
      spec.template.spec.containers:
      - name: db
        image: mariadb:11.8
        volumeMounts: [{name: data, mountPath: /var/lib/mysql}]
      # fails
      -- StatefulSet --
      spec.volumeClaimTemplates: [{metadata: {name: data}}]
      spec.template.spec.containers:
      - name: db
        image: mariadb:11.8
        volumeMounts: [{name: data, mountPath: ↓/var/lib/mariadb}]
      """,
    further: """
      # fails: another build of PostgreSQL
      -- Deployment --
      spec.template.spec:
        containers:
        - name: db
          image: registry.example/shop-postgres:16
          ports: [{containerPort: 5432}]
          volumeMounts: [{name: logs, mountPath: ↓/var/log/postgresql}]
        volumes: [{name: logs, persistentVolumeClaim: {claimName: logs}}]
      # fails: a typo in the directory of Red Hat's image
      -- StatefulSet --
      spec.template.spec.volumes: [{name: a, persistentVolumeClaim: {claimName: a}}]
      spec.template.spec.containers:
      - {name: db, image: "registry.redhat.io/rhel9/postgresql:16", volumeMounts: [{name: a, mountPath: ↓/var/lib/pgql/data}]}
      # fails: the volume of the image hides the claim
      -- StatefulSet --
      spec.volumeClaimTemplates: [{metadata: {name: data}}]
      spec.template.spec.containers:
      - name: db
        image: postgres:17
        volumeMounts: [{name: data, mountPath: ↓/var/lib/postgresql}]
      # passes: PostgreSQL 18 has other directories
      -- StatefulSet --
      spec.volumeClaimTemplates: [{metadata: {name: data}}]
      spec.template.spec.containers:
      - name: db
        image: postgres:18.1
        volumeMounts: [{name: data, mountPath: /var/lib/postgresql}]
      # passes
      -- StatefulSet --
      spec.volumeClaimTemplates: [{metadata: {name: data}}]
      spec.template.spec.containers:
      - name: db
        image: postgres:17
        env: [{name: PGDATA, value: /var/lib/postgresql/pgdata}]
        volumeMounts: [{name: data, mountPath: /var/lib/postgresql}]
      # not assessed: the Secret may set PGDATA
      -- StatefulSet --
      spec.volumeClaimTemplates: [{metadata: {name: data}}]
      spec.template.spec.containers:
      - name: db
        image: postgres:17
        envFrom: [{secretRef: {name: db}}]
        volumeMounts: [{name: data, mountPath: /data}]
      # not assessed: an argument names the directory
      -- StatefulSet --
      spec.volumeClaimTemplates: [{metadata: {name: data}}]
      spec.template.spec.containers:
      - name: db
        image: mongo:8
        args: [--dbpath=/mongo]
        volumeMounts: [{name: data, mountPath: /mongo}]
      # fails: nothing mounts the claim
      -- StatefulSet --
      spec.template.spec.containers: [{name: db, image: "redis:8"}]
      spec.volumeClaimTemplates: [{metadata: {name: ↓data}}]
      # fails
      -- StatefulSet --
      spec.template.spec.containers:
      - name: web
        image: mysql:8.4
        volumeMounts: [{name: data, mountPath: /var/lib/mysql, readOnly: ↓true}]
      spec.volumeClaimTemplates: [{metadata: {name: data}}]
      # fails
      -- StatefulSet --
      spec.template.spec.containers:
      - name: web
        image: registry.example/postgres-ha:17
        env: [{name: PGDATA, value: ↓/pgdata}]
        volumeMounts: [{name: data, mountPath: /data}]
      spec.volumeClaimTemplates: [{metadata: {name: data}}]
      # fails: the images of Bitnami have other directories than the official ones
      -- StatefulSet --
      spec.volumeClaimTemplates: [{metadata: {name: data}}]
      spec.template.spec.containers:
      - {name: db, image: "bitnami/mysql:8.4", volumeMounts: [{name: data, mountPath: ↓/var/lib/mysql}]}
      # not applicable
      -- StatefulSet --
      spec.volumeClaimTemplates: [{metadata: {name: data}}]
      spec.template.spec.containers:
      - {name: db, image: "bitnami/mysql:8.4", volumeMounts: [{name: data, mountPath: /bitnami/mysql}]}
      # not applicable: a flag may move the data
      -- StatefulSet --
      spec.volumeClaimTemplates: [{metadata: {name: data}}]
      spec.template.spec.containers:
      - name: db
        image: bitnami/mongodb:8.0
        env: [{name: MONGODB_EXTRA_FLAGS, value: --dbpath=/data/db}]
        volumeMounts: [{name: data, mountPath: /data/db}]
      # fails: version 2 has another directory
      -- StatefulSet --
      spec.volumeClaimTemplates: [{metadata: {name: data}}]
      spec.template.spec.containers:
      - {name: db, image: "influxdb:2.7", volumeMounts: [{name: data, mountPath: ↓/var/lib/influxdb}]}
      # fails: only the image of Bitnami writes there
      -- StatefulSet --
      spec.volumeClaimTemplates: [{metadata: {name: data}}]
      spec.template.spec.containers:
      - {name: db, image: "quay.io/coreos/etcd:v3.5.5", volumeMounts: [{name: data, mountPath: ↓/bitnami/etcd}]}
      # not applicable: a variable moves the data
      -- StatefulSet --
      spec.volumeClaimTemplates: [{metadata: {name: data}}]
      spec.template.spec.containers:
      - name: db
        image: "qdrant/qdrant:v1.16.2"
        env: [{name: QDRANT__STORAGE__STORAGE_PATH, value: /data}]
        volumeMounts: [{name: data, mountPath: /data}]
      # not applicable: it is the working directory of the image
      -- StatefulSet --
      spec.volumeClaimTemplates: [{metadata: {name: data}}]
      spec.template.spec.containers:
      - {name: db, image: "quay.io/coreos/etcd:v3.6.4", volumeMounts: [{name: data, mountPath: /var/lib/etcd}]}
      # fails: Red Hat's image has a directory of its own
      -- StatefulSet --
      spec.volumeClaimTemplates: [{metadata: {name: data}}]
      spec.template.spec.containers:
      - {name: db, image: "registry.redhat.io/rhel9/postgresql-15:1", volumeMounts: [{name: data, mountPath: ↓/var/lib/postgresql/data}]}
      # passes
      -- StatefulSet --
      spec.volumeClaimTemplates: [{metadata: {name: data}}]
      spec.template.spec.containers:
      - {name: db, image: "quay.io/sclorg/mariadb-105-c9s:1", volumeMounts: [{name: data, mountPath: /var/lib/mysql}]}
      """,
    judging: \.runningContainers
  ) { subject, cluster in
    let (container, workload) = (subject.container, subject.workload)
    if let unused = unmountedClaim(of: subject), !cluster.isForDevelopment(workload.object) {
      // In the volume of a web server, the files of the database could be downloaded.
      if workload.template.running.flatMap(\.volumeMounts).contains(where: {
        $0["name"]?.text == unused.text
      }) {
        return .fails(
          "has no persistent volume; only another container mounts the volume \(unused.text ?? "")",
          at: unused.location,
          fix:
            "Dump the database first, because it will restart without its data. Then mount a new claim at its data directory, and restore the dump."
        )
      }
      return .fails(
        "does not mount its volume \(unused.text ?? "")", at: unused.location, fix: fixWithoutMount)
    }
    if let verdict = volume(ofCollection: subject, in: cluster) { return verdict }
    if let failure = unusableVolume(of: subject, in: cluster) { return failure }
    if let failure = unusedVolume(of: subject, in: cluster) { return failure }
    // With a command, the image may run a client.
    guard let image = container.image, let declared = declaredVolume(of: image),
      workload.isReplicated,
      container.node["command"].given == nil || container.startsDatabaseServer,
      !container.rests,
      !cluster.isForDevelopment(workload.object)
    else { return .notApplicable }
    let lasting = workload.lastingVolumes.map(\.text)
    let paths = container.volumeMounts.filter { lasting.contains($0["name"]?.text) }.compactMap {
      $0["mountPath"]
    }
    // storage/no-local-state covers those without a volume.
    guard let first = paths.first else { return .notApplicable }
    let variables = cluster.variables(of: container, in: workload)
    let variable = image.baseName == "postgres" ? variables["PGDATA"] : nil
    let directory = variable?.value?.text ?? declared
    let isKept = paths.compactMap(\.text).contains { mount in
      directory.isInside(mount) && (mount.isInside(declared) || !directory.isInside(declared))
        // From 18 on, PostgreSQL writes to a folder that is named after its version.
        || directory == "/var/lib/postgresql" && mount.isInside(directory)
          && mount.contains(where: \.isNumber)
    }
    if isKept { return .passes }
    let isVariableKnown =
      variable == nil
      ? image.baseName != "postgres" || !variables.isPartial
      : variable?.value != nil && !hasPlaceholder(directory)
    guard isVariableKnown, !mayConfigureDirectory(container) else {
      return .notAssessed(missing: .other("the database's data directory"))
    }
    return .fails(
      "needs its volume at \(directory.isInside(declared) ? declared : directory), but mounts it at \(first.text ?? "")",
      at: first.location,
      fix: image.baseName == "postgres" ? fixWithDataVariable : nil)
  }

  /// The failure of any build of a database whose settings keep it from its volume.
  private static func unusableVolume(of subject: WorkloadContainer, in cluster: Cluster) -> Verdict?
  {
    let (container, workload) = (subject.container, subject.workload)
    guard workload.isReplicated,
      container.name == (workload.databaseContainer ?? workload.mainContainer)?.name,
      let image = container.image,
      image.isDatabase || image.baseName.hasPrefix("postgres-") && !workload.isExporter
        || image.baseName.hasSuffix("-postgres") && container.servesDatabase,
      container.node["command"].given == nil
    else { return nil }
    let lasting = workload.lastingVolumes.map(\.text)
    let mounts = container.volumeMounts.filter { lasting.contains($0["name"]?.text) }
    guard let first = mounts.first else { return nil }
    if mounts.allSatisfy({ $0["readOnly"]?.bool == true }),
      first["mountPath"]?.text?.isInside("/var/lib") == true
    {
      return .fails(
        "mounts its volume read-only", at: first["readOnly"]?.location,
        fix: "Remove readOnly from the volumeMount.")
    }
    if declaredVolume(of: image) == nil, !cluster.isForDevelopment(workload.object),
      mounts.allSatisfy({ $0["mountPath"]?.text?.isInside("/var/log") == true })
    {
      return .fails(
        "has a volume only for its logs, and none for its data", at: first["mountPath"]?.location,
        fix: fixWithoutMount)
    }
    let variables = cluster.variables(of: container, in: workload)
    let isOfBitnami = missesVolumeOfBitnami(container, mounts, variables)
    let directory = isOfBitnami ? "/bitnami/\(image.baseName)" : "/var/lib/pgsql/data"
    if isOfBitnami || missesVolumeOfRedHat(container, mounts),
      !cluster.isForDevelopment(workload.object)
    {
      return .fails(
        "needs its volume at \(directory), but mounts it at \(first["mountPath"]?.text ?? "")",
        at: first["mountPath"]?.location)
    }
    guard declaredVolume(of: image) == nil, let node = variables["PGDATA"]?.value,
      let path = node.text, path.hasPrefix("/"),
      !lasting.contains(container.mount(of: path)["name"]?.text)
    else { return nil }
    return .fails(
      "writes to \(path), but its volume is at \(first["mountPath"]?.text ?? "")",
      at: node.location,
      fix:
        "Dump the database first. Then set PGDATA to a subdirectory of the volume, and restore the dump."
    )
  }

  /// The name of a claim in the pod of a database that mounts none of them.
  private static func unmountedClaim(of subject: WorkloadContainer) -> Node? {
    let workload = subject.workload
    guard let image = subject.container.image,
      image.isDatabase || ["redis", "valkey"].contains(image.baseName),
      workload.isReplicated, !workload.isPartial, !subject.container.rests
    else { return nil }
    let names = workload.lastingVolumes
    // With a command, it may be a client beside the server.
    let isServer =
      image.isDatabase && subject.container.name == workload.databaseContainer?.name
      && subject.container.startsDatabaseServer
    let used = (isServer ? [subject.container] : workload.template.containers).flatMap {
      $0.volumeMounts + $0.node["volumeDevices"].items
    }
    let isUsed = used.contains { mount in
      mount["name"].isUnknown || names.contains { $0.isUnknown || $0.text == mount["name"]?.text }
    }
    return isUsed ? nil : names.first
  }

  private static let fixWithoutMount: Fix = """
    Dump the database first, because it will restart without its data. Then add a volumeMount for its \
    data directory, with a subPath such as data, and restore the dump. A Deployment also needs \
    strategy: {type: Recreate, rollingUpdate: null}.
    """

  private static let fixWithDataVariable: Fix = """
    Dump the database first, because it will restart without its data. Then mount the volume at \
    the directory that the database writes to, make sure that PGDATA points to a subdirectory of it, and \
    restore the dump.
    """
}
