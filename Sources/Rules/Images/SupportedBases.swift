import Inventory
import Kubernetes
import Text
import YAML

extension Images {
  static let supportedBases = Rule(
    "images/supported-bases",
    title: "Official images contain supported releases",
    problem: "Image contains an end-of-life release",
    severity: .medium, urgency: .dated,
    why: """
      An end-of-life release no longer receives security fixes, and its image is no longer \
      rebuilt. Known vulnerabilities stay unpatched.
      """,
    fix: """
      Upgrade to a supported release. For a database, take a backup and follow its upgrade guide: \
      a new major version may not start with the old data. Many databases, such as MongoDB, MySQL and \
      Elasticsearch, cannot skip major versions.
      """,
    aliases: ["SEC034"],
    needs: [.manifests],
    traits: [.runningPods, .ignoresComments],
    examples: """
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: node:24.11.0
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: ↓python:2.7
      """,
    further: """
      # fails: the tag stands for Debian 11
      -- Deployment --
      -- input.yaml --
      apiVersion: postgresql.cnpg.io/v1
      kind: Cluster
      metadata: {name: db, namespace: shop}
      spec: {imageName: ↓"ghcr.io/cloudnative-pg/postgresql:17.5"}
      # passes
      -- Deployment --
      -- input.yaml --
      apiVersion: postgresql.cnpg.io/v1
      kind: Cluster
      metadata: {name: db, namespace: shop}
      spec: {imageName: "ghcr.io/cloudnative-pg/postgresql:17.6-system-trixie"}
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: python:3.13-slim
      # passes: the tag 3 moves to the newest 3.x
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: python:3
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: ↓node:12-alpine
      # fails: 7.2 ended before 7.0
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: ↓mongo:7.2
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: mongo:7.0
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: ↓docker.io/library/centos:7
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: ↓debian:stretch-slim
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: ↓mirror.example/library/ubuntu:18.04
      # not applicable: this is not the official image
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: bitnamilegacy/node:12
      # not applicable
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: registry.example/shop/web:1.4
      # fails
      -- Deployment --
      spec.template.spec.containers: [{name: web, image: ↓"wordpress:php7.4-apache"}]
      # fails
      -- Deployment --
      spec.template.spec.containers: [{name: db, image: ↓"mariadb:10.4"}]
      # passes: the tag stands for 10.11
      -- Deployment --
      spec.template.spec.containers: [{name: db, image: "mariadb:10"}]
      # fails
      -- Deployment --
      -- db.yaml --
      apiVersion: postgresql.cnpg.io/v1
      kind: Cluster
      metadata: {name: db}
      spec: {instances: 3, imageName: ↓"ghcr.io/cloudnative-pg/postgresql:13.9"}
      # fails
      -- Deployment --
      spec.template.spec.containers: [{name: a, image: ↓"docker.elastic.co/elasticsearch/elasticsearch:6.8.9"}]
      # fails
      -- Deployment --
      -- search.yaml --
      apiVersion: elasticsearch.k8s.elastic.co/v1
      kind: Elasticsearch
      metadata: {name: search}
      spec: {version: ↓6.8.23}
      # fails: a copy of the official image
      -- Deployment --
      spec.template.spec.containers: [{name: db, image: ↓"registry.example/common/postgres:9.6-alpine"}]
      # fails
      -- Deployment --
      -- db.yaml --
      apiVersion: postgres-operator.crunchydata.com/v1beta1
      kind: PostgresCluster
      metadata: {name: db}
      spec: {postgresVersion: ↓12}
      """,
    judging: releasedImages
  ) { use, cluster in
    let image = use.value
    guard let product = image.officialName ?? rebuilds[image.repository] ?? mirrored(image) else {
      return .notApplicable
    }
    // WordPress, Drupal and Joomla have a variant for each release of PHP: `6.1-php7.4-apache`.
    let php = image.tag?.pieces("-").first { $0.hasPrefix("php") }?.dropFirst(3)
    guard let releases = OfficialReleases.ends[php == nil ? product : "php"] else {
      return .notApplicable
    }
    guard let tag = php.map(String.init) ?? image.tag else { return .passes }
    for (release, end) in releases where OfficialReleases.tag(tag, is: release) {
      guard let day = Timestamp(end), day < cluster.now else { continue }
      let what = php == nil ? "which" : "whose PHP"
      return .fails(
        "uses \(image.text), \(what) reached end of life in \(String(end).asMonth)",
        at: use.place,
        fix: use.apiObject?.group == "postgresql.cnpg.io"
          ? fixForOperator
          : use.apiObject?.kind == "PostgresCluster"
            ? fixForMajorVersion : fix(for: image, of: product, kind: use.apiObject?.kind))
    }
    // cloudnative-pg/postgres-containers, issues 495 and 504: tags without a distribution mean bullseye.
    if image.repository == "cloudnative-pg/postgresql", cluster.now.date >= "2026-09-10",
      tag.holds("bullseye") || tag.allSatisfy({ !$0.isLetter })
    {
      return .fails(
        "uses \(image.text), which is based on Debian 11 (end-of-life since August 2026)",
        at: use.place,
        fix: use.apiObject?.group == "postgresql.cnpg.io" ? fixForDistribution : fixForClients)
    }
    return .passes
  }

  /// Images of their makers whose tag begins with the version of an official one.
  private static let rebuilds = [
    "cloudnative-pg/postgresql": "postgres", "cloudnative-pg/postgis": "postgres",
    "postgis/postgis": "postgres", "elasticsearch/elasticsearch": "elasticsearch",
    "elasticsearch/elasticsearch-oss": "elasticsearch",
  ]

  /// A server in a registry of one's own, whose tag names a variant of the official image.
  private static func mirrored(_ image: ImageReference) -> String? {
    let variant = image.tag?.pieces("-").dropFirst().first ?? ""
    return ["postgres", "mysql", "mariadb", "mongo", "redis"].contains(image.baseName)
      && ["alpine", "stretch", "buster", "bullseye", "bookworm"].contains(where: variant.hasPrefix)
      ? image.baseName : nil
  }

  private static func fix(for image: ImageReference, of product: String, kind: String?) -> Fix? {
    // docker-library/postgres, issue 1370.
    if product == "postgres" {
      let fix: Fix = """
        For a server, stop all writes, dump the databases, start a supported release on an empty \
        volume, and restore the dump. For 18 and later, mount the volume at /var/lib/postgresql. \
        Keep the old volume until you have checked the data.
        """
      return fix.adding(
        kind == "StatefulSet"
          ? "To get the empty volume, rename the claim in volumeClaimTemplates and volumeMounts, and then delete and recreate the StatefulSet."
          : "For a client, just change the tag.")
    }
    guard image.isDatabase || image.isCache else {
      return fixForBases.adding(kind == "CronJob" ? "Run the CronJob once by hand." : nil)
    }
    switch product {
    // Redis reads every older format, but no newer one (`RDB_VERSION` in rdb.c).
    case "redis":
      return
        "Upgrade to a supported release. If it stores data, take a backup first: the old release may not read the new files."
    case "mysql", "mongo", "elasticsearch":
      return fixForServers.adding("Do not skip major versions.")
    // mariadb.com, "Upgrading Between Major MariaDB Versions".
    case "mariadb":
      return fixForServers.adding(
        "Shut the server down cleanly, and run mariadb-upgrade on the new release. With Galera, do not skip major versions."
      )
    // rabbitmq.com/docs/upgrade
    case "rabbitmq":
      return fixForServers.adding(
        "Upgrade one minor version at a time, from its latest patch, and enable all stable feature flags before each step."
      )
    default: return nil
    }
  }

  private static let fixForServers: Fix = """
    Upgrade to a supported release. For a server, take a backup and follow its upgrade guide: a new \
    major version may not start with the old data.
    """

  private static let fixForBases: Fix =
    "Upgrade to a supported release. Its packages change too, so test the container's commands."

  private static let fixForMajorVersion: Fix = """
    Take a backup, and follow the operator's procedure for a major upgrade. Changing only the \
    version does not convert the data.
    """

  /// cloudnative-pg.io, "PostgreSQL Upgrades".
  private static let fixForOperator: Fix = """
    Take a backup. With CloudNativePG 1.26 or newer, set imageName to a supported major version on the same \
    operating system; all instances stop while the operator upgrades the data. If that system is \
    end-of-life too, change it in a second step. With an older operator, stop all writes and import \
    the database into a new Cluster.
    """

  private static let fixForClients: Fix =
    "Use a tag that names a supported distribution, such as MAJOR.MINOR-system-trixie."
  /// wiki.postgresql.org, "Locale data changes"; cloudnative-pg.io, "Bootstrap".
  private static let fixForDistribution: Fix = """
    Take a backup, and set imageName to a tag such as MAJOR.MINOR-system-trixie with the same major \
    version. The operator then restarts each instance, which briefly interrupts writes. \
    If a database or column uses a collation other than the default C, the new system \
    libraries can corrupt its indexes: stop all writes and import the database into a new Cluster instead.
    """

  private static func releasedImages(_ cluster: Cluster) -> [Versioned<ImageReference>] {
    var found = cluster.imageUses.compactMap { use in use.container.image.map { Versioned(use, $0) }
    }
    // In a dump, the pods of these have the image too.
    for object in cluster.postgresClusters where !object.isFromCluster {
      guard let name = object.spec["imageName"], let text = name.text else { continue }
      found.append(
        Versioned(
          title: object.title, location: object.location, apiObject: object, place: name.location,
          value: ImageReference(text)))
    }
    // Elastic's operator makes the name of the image from the version.
    let operated =
      cluster.objects("Elasticsearch", group: "elasticsearch.k8s.elastic.co")
      + cluster.objects("PostgresCluster", group: "postgres-operator.crunchydata.com")
      + cluster.objects("MongoDBCommunity", group: "mongodbcommunity.mongodb.com")
    for object in operated where !object.isFromCluster {
      let (name, field) =
        object.kind == "PostgresCluster"
        ? ("postgres", "postgresVersion")
        : (object.kind == "Elasticsearch" ? "elasticsearch" : "mongo", "version")
      guard let version = object.spec[field], let text = version.text else { continue }
      found.append(
        Versioned(
          title: object.title, location: object.location, apiObject: object,
          place: version.location, value: ImageReference("\(name):\(text)")))
    }
    return found
  }

}
