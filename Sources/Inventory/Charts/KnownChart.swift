import Flags
import Kubernetes
import Text
import YAML

/// A chart of which it is known what it runs.
struct KnownChart: Sendable {
  /// The name of the chart.
  let name: String
  /// A part of the addresses from which the chart comes; empty where its name is enough.
  let source: String
  /// The image of its main program, unless the values name another.
  let image: String
  /// Where the values have that image.
  let path: [String]
  /// The tag that a version of the chart has for the image, if it is known.
  let tag: @Sendable (Version) -> String?

  static func of(_ release: ChartRelease) -> KnownChart? {
    guard let chart = release.chart else { return nil }
    let repository = release.repository ?? ""
    if release.isFromBitnami {
      return bitnami(chart, release)
    }
    return all.first {
      $0.name == chart && ($0.source.isEmpty || repository.contains($0.source))
    }
  }

  /// Whether the chart runs no pod with the image at this path, although copies of its default values
  /// have one there.
  static func ignores(_ path: String, in release: ChartRelease) -> Bool {
    switch (release.chart, path.prefix { $0 != "." }) {
    // kyverno/kyverno#10760 removed the last of these CronJobs.
    case ("kyverno", "cleanupJobs"):
      release.exactVersion.map { ($0.major, $0.minor) >= (3, 3) } ?? false
    // A sidecar that labels the master for its Service (`templates/sentinel/statefulset.yaml`).
    case ("redis", "kubectl"), ("valkey", "kubectl"):
      !release.hasUnknownValues && release.values["sentinel"]["enabled"].node?.bool != true
    // Only the Jobs that label the namespace and delete the definitions use it.
    case ("velero", "kubectl"):
      release.exactVersion?.major ?? 0 >= 12 && release.values["cleanUpCRDs"].text != "true"
        && release.values["namespace"]["labels"].entries.isEmpty
    case ("argo-cd", "redis"): release.values["redis-ha"]["enabled"].text == "true"
    // Only `helm test` runs these.
    case ("cloudnative-pg", "test"), (_, "testFramework"): true
    default: false
    }
  }

  /// The image of the first of Kyverno's cleanup Jobs that still takes it from Bitnami (history of
  /// `charts/kyverno/values.yaml`).
  static func cleanupImage(of release: ChartRelease) -> ValueImage? {
    guard release.chart == "kyverno", release.showsAllValues, let version = release.exactVersion,
      let place = release.version?.location,
      !release.isOlder(than: "3.1.4"), release.isOlder(than: "3.4.5") || "\(version)" == "3.5.0"
    else { return nil }
    var jobs = [
      "policyReportsCleanup", "webhooksCleanup", "cleanupJobs.admissionReports",
      "cleanupJobs.clusterAdmissionReports",
    ]
    if !release.isOlder(than: "3.2.4") {
      jobs += ["cleanupJobs.ephemeralReports", "cleanupJobs.clusterEphemeralReports"]
      if release.isOlder(than: "3.2.7") { jobs.append("cleanupJobs.updateRequests") }
    }
    let unchanged = jobs.first { path in
      let job = release.values[path: path]
      return !ignores(path, in: release) && !job.isOff
        && ["registry", "repository", "tag"].allSatisfy { job["image"][$0].node == nil }
    }
    guard let unchanged, release.global[path: "image.registry"].node.given == nil
    else { return nil }
    let tag = version.minor < 3 ? "1.28.5" : version.minor == 3 ? "1.30.2" : "1.32.3"
    return ValueImage(
      text: "docker.io/bitnami/kubectl:" + tag, place: place, path: unchanged)
  }

  /// A chart of Bitnami that was published before its images moved to another project, as the history
  /// of bitnami/charts has it; its image has the name of the chart.
  private static func bitnami(_ chart: String, _ release: ChartRelease) -> KnownChart? {
    guard !release.hasUnknownValues, let last = lastOfBitnami[chart],
      let major = release.highestVersion?.major, major <= last
    else { return nil }
    if chart == "postgresql-ha" {
      return KnownChart(
        name: chart, source: "", image: "docker.io/bitnami/postgresql-repmgr",
        path: ["postgresql", "image"]
      ) { _ in nil }
    }
    return KnownChart(
      name: chart, source: "", image: "docker.io/bitnami/\(chart)", path: ["image"]
    ) { _ in nil }
  }

  /// The last major version whose releases are all from before 2025-08-28.
  private static let lastOfBitnami = [
    "airflow": 24, "apache": 10, "apisix": 5, "appsmith": 6, "argo-cd": 10, "cassandra": 11,
    "clickhouse": 8, "concourse": 4, "consul": 10, "discourse": 16, "drupal": 22, "ejbca": 18,
    "elasticsearch": 21, "etcd": 11, "external-dns": 8, "flink": 1, "fluent-bit": 2, "fluentd": 6,
    "ghost": 24, "gitea": 2, "grafana": 11, "haproxy": 1, "influxdb": 6, "jaeger": 5, "jenkins": 12,
    "kafka": 31, "keycloak": 24, "kibana": 11, "kong": 14, "kube-state-metrics": 4,
    "kubernetes-event-exporter": 2, "logstash": 6, "mariadb": 22, "mariadb-galera": 15,
    "mastodon": 13, "matomo": 10, "memcached": 7, "metrics-server": 6, "minio": 16, "mlflow": 4,
    "mongodb": 16, "mongodb-sharded": 8, "moodle": 27, "multus-cni": 1, "mysql": 13, "nats": 8,
    "nessie": 1, "nginx": 21, "nginx-ingress-controller": 11, "node-exporter": 3, "oauth2-proxy": 7,
    "odoo": 27, "opensearch": 1, "phpmyadmin": 19, "pinniped": 1, "postgresql": 16,
    "postgresql-ha": 15, "rabbitmq": 15,
    "redis": 22, "redis-cluster": 12, "redmine": 33, "schema-registry": 25, "scylladb": 4,
    "seaweedfs": 5, "solr": 8, "sonarqube": 7, "spark": 9, "superset": 4, "thanos": 16,
    "tomcat": 12, "valkey": 3, "valkey-cluster": 2, "wildfly": 24, "wordpress": 26, "zookeeper": 12,
  ]

  /// The image as the release runs it, without a tag where none is known; nil where the values name
  /// an image of their own.
  func image(of release: ChartRelease) -> String? {
    let values = release.values
    let own = path.reduce(values) { $0[$1] }
    guard var image = imageName(in: values) else { return nil }
    // Some charts have, or had, other names for these values.
    func others(_ keys: [String: String]) -> [Node] {
      (keys[name] ?? "").pieces(" ").compactMap { values[path: String($0)].node.given }
    }
    let names = others([
      "postgresql-ha": "postgresqlImage", "istiod": "global.hub hub image pilot.hub pilot.image",
    ])
    let hubs = ["docker.io/istio", "gcr.io/istio-release", "registry.istio.io/release"]
    guard names.allSatisfy({ $0.text == "pilot" || hubs.contains($0.text ?? "") }) else {
      return nil
    }
    if let hub = names.compactMap(\.text).last(where: hubs.contains) { image = hub + "/pilot" }
    if release.hasUnknownValues { return image }
    // Argo CD has a tag for each of its parts too, and Argo Workflows one for all its images.
    let parts = [values["controller"]["image"], own, values["images"]]
    let tags =
      parts.compactMap { $0["tag"].node.given }
      + others(["istiod": "tag global.tag", "gatekeeper": "image.release"])
    let tag = tags.first?.text ?? self.tag(of: release)
    return tag.map { "\(image):\($0)" } ?? image
  }

  /// Copies of the default values repeat the name, and a mirror has the same program; nil for another image.
  private func imageName(in values: ChartValues) -> String? {
    func text(_ part: ChartValues) -> String? { part.node.given?.string }
    let own = path.reduce(values) { $0[$1] }
    // The charts of Cilium and Envoy Gateway have a second place for their image.
    guard text(own) == nil, text(own["override"]) == nil,
      text(values[path: "deployment.envoyGateway.image.repository"]) == nil
    else { return nil }
    let registry = ValueImage.registry(
      own, global: values["global"]["imageRegistry"].node?.string ?? "")
    let written = text(own["repository"]) ?? (registry == nil ? nil : text(own["image"]))
    if registry == nil, written == nil { return image }
    let usual = image.drop { $0 != "/" }
    let repository = written ?? String(usual.dropFirst())
    let name =
      ValueImage.isWhole(repository)
      ? repository : "\(registry?[...] ?? image.prefix { $0 != "/" })/\(repository)"
    let isPinned = text(own["digest"]) != nil && own["tag"].node.given == nil
    let isPlain = name.allSatisfy { $0.isLetter || $0.isNumber || "./:_-${}".contains($0) }
    return name.hasSuffix(usual) && isPlain && !name.holds("//") && !isPinned ? name : nil
  }

  /// Whether an image in the values is that of the main program.
  func isMain(_ image: ValueImage) -> Bool {
    image.path == path.dropLast().joined(separator: ".")
      && ImageReference(image.text).baseName == self.image.lastPiece("/")
  }

  /// The tag for the version of the chart, or for the end of its range; without a patch if that is open.
  private func tag(of release: ChartRelease) -> String? {
    if let version = release.exactVersion { return tag(version) }
    guard let tag = release.highestVersion.flatMap(tag), let newest = Version(tag),
      newest.minor != VersionRange.any
    else { return nil }
    return newest.patch == VersionRange.any
      ? String(tag.dropLast(tag.lastPiece(".").count + 1)) : tag
  }

  /// The version, if it is no range.
  static func exact(_ text: String) -> Version? {
    Version(text).flatMap { $0.patch == nil || text.holds(" ") ? nil : $0 }
  }

  /// The tag for a version of a chart. `firsts` has the first version for each release of the program, in
  /// ascending order: `10.3=2.5 10.10=2.6 11.0=`, where nothing after the sign means that it is unknown.
  private static func release(of version: Version, firsts: String) -> String? {
    let first = firsts.pieces(" ").last { pair in
      Version(String(pair.prefix { $0 != "=" })).map { $0 <= version } ?? false
    }
    guard let first, !first.hasSuffix("=") else { return nil }
    return "v\(first.lastPiece("="))"
  }

  private static let all = [
    // kubernetes/ingress-nginx README, "Supported Versions table", and `Chart.yaml` of older tags.
    KnownChart(
      name: "ingress-nginx", source: "", image: "registry.k8s.io/ingress-nginx/controller",
      path: ["controller", "image"]
    ) { version in
      guard version.major == 4, let patch = version.patch else { return nil }
      if version.minor >= 10 { return "v1.\(version.minor).\(patch)" }
      if version.minor == 0 { return patch < 10 ? "v1.0" : "v1.1" }
      return "v1.\(version.minor < 9 ? version.minor + 1 : 9)"
    },
    // cert-manager/cert-manager `deploy/charts/cert-manager`: both versions are that of the release.
    KnownChart(
      name: "cert-manager", source: "jetstack", image: "quay.io/jetstack/cert-manager-controller",
      path: ["image"]
    ) { "v\($0)" },
    // kedacore/charts, history of `keda/Chart.yaml`: the patches differ.
    KnownChart(
      name: "keda", source: "kedacore", image: "ghcr.io/kedacore/keda", path: ["image", "keda"]
    ) { "\($0.release)" },
    // cilium/cilium `install/kubernetes/cilium/Chart.yaml`
    KnownChart(
      name: "cilium", source: "cilium.io", image: "quay.io/cilium/cilium", path: ["image"]
    ) { "v\($0)" },
    // longhorn/longhorn `chart/Chart.yaml`
    KnownChart(
      name: "longhorn", source: "longhorn.io", image: "docker.io/longhornio/longhorn-manager",
      path: ["image", "longhorn", "manager"]
    ) { "v\($0)" },
    // traefik/traefik-helm-chart `traefik/Changelog.md`: the first version of the chart for each release.
    KnownChart(name: "traefik", source: "traefik.", image: "docker.io/traefik", path: ["image"]) {
      release(
        of: $0,
        firsts: """
          10.3=2.5 10.10=2.6 10.20=2.7 10.24=2.8 11.1=2.9 22.3=2.10 26.1=2.11 28.0=3.0 30.0=3.1 \
          33.0=3.2 34.0=3.3 35.4=3.4 37.0=3.5 37.3=3.6 40.0=
          """)
    },
    // argoproj/argo-helm, history of `charts/argo-cd/Chart.yaml` and of that of `argo-workflows`.
    KnownChart(
      name: "argo-cd", source: "argoproj", image: "quay.io/argoproj/argocd",
      path: ["global", "image"]
    ) {
      release(
        of: $0,
        firsts: """
          3.0=2.0 3.13=2.1 3.29=2.2 4.0=2.3 4.9=2.4 5.8=2.5 5.20=2.6 5.30=2.7 5.43=2.8 5.51=2.9 \
          5.55=2.10 6.8=2.11 7.4=2.12 7.7=2.13 7.8=2.14 8.0=3.0 8.3=3.1 9.1=3.2 9.4=
          """)
    },
    KnownChart(
      name: "argo-workflows", source: "argoproj", image: "quay.io/argoproj/workflow-controller",
      path: ["controller", "image"]
    ) { release(of: $0, firsts: "0.14=3.3 0.18=3.4 0.35=3.5 0.43=3.6 0.45.21=3.7 1.0=") },
    // kyverno/kyverno `charts/kyverno/Chart.yaml`: 3.3 has 1.13.
    KnownChart(
      name: "kyverno", source: "kyverno", image: "ghcr.io/kyverno/kyverno",
      path: ["admissionController", "container", "image"]
    ) {
      release(
        of: $0,
        firsts:
          "3.0=1.10 3.1=1.11 3.2=1.12 3.3=1.13 3.4=1.14 3.5=1.15 3.6=1.16 3.7=1.17 3.8=1.18 3.9=")
    },
    // cloudnative-pg/charts, history of `charts/cloudnative-pg/Chart.yaml`.
    KnownChart(
      name: "cloudnative-pg", source: "cloudnative-pg",
      image: "ghcr.io/cloudnative-pg/cloudnative-pg", path: ["image"]
    ) {
      release(
        of: $0,
        firsts: """
          0.13=1.15 0.14=1.16 0.15=1.17 0.16=1.18 0.17=1.19 0.18=1.20 0.19=1.21 0.20=1.22 \
          0.21=1.23 0.22=1.24 0.23=1.25 0.24=1.26 0.26=1.27 0.27=1.28 0.28=1.29 0.29=
          """)
    },
    // external-secrets/external-secrets `deploy/charts`: both versions are that of the release.
    KnownChart(
      name: "external-secrets", source: "external-secrets",
      image: "ghcr.io/external-secrets/external-secrets", path: ["image"]
    ) { "v\($0)" },
    // envoyproxy/gateway `charts/gateway-helm`: likewise, but 0.0.0 follows the branch.
    KnownChart(
      name: "gateway-helm", source: "envoyproxy", image: "docker.io/envoyproxy/gateway",
      path: ["global", "images", "envoyGateway", "image"]
    ) { $0.major == 0 && $0.minor == 0 ? nil : "v\($0)" },
    // Istio, Rook and Gatekeeper give their charts the version of the release.
    KnownChart(
      name: "istiod", source: "istio", image: "docker.io/istio/pilot", path: ["pilot"]
    ) { "\($0)" },
    KnownChart(
      name: "rook-ceph", source: "charts.rook.io", image: "docker.io/rook/ceph", path: ["image"]
    ) { "v\($0)" },
    KnownChart(
      name: "gatekeeper", source: "open-policy-agent",
      image: "docker.io/openpolicyagent/gatekeeper", path: ["image"]
    ) { "v\($0)" },
    // grafana/helm-charts `charts/promtail`: the versions differ.
    KnownChart(
      name: "promtail", source: "grafana", image: "docker.io/grafana/promtail", path: ["image"]
    ) { _ in nil },
    // minio/minio `helm/minio` and minio/operator `helm/tenant`: the versions differ.
    KnownChart(name: "minio", source: "min.io", image: "quay.io/minio/minio", path: ["image"]) {
      _ in nil
    },
    KnownChart(
      name: "tenant", source: "min.io", image: "quay.io/minio/minio", path: ["tenant", "image"]
    ) { _ in nil },
    // kubernetes/dashboard `charts/kubernetes-dashboard`: the versions differ.
    KnownChart(
      name: "kubernetes-dashboard", source: "", image: "docker.io/kubernetesui/dashboard",
      path: ["image"]
    ) { _ in nil },
  ]
}

extension ChartRelease {
  /// Whether the chart comes from a repository of Bitnami.
  public var isFromBitnami: Bool {
    ["charts.bitnami.com/", "/bitnamicharts"].contains(where: (repository ?? "").holds)
  }
}
