import Inventory
import Kubernetes
import Text
import YAML

extension Input {
  static let currentChartValues = Rule(
    "input/current-chart-values",
    title: "Chart values have the keys that the chart's version expects",
    problem: "Chart value is outdated",
    severity: .high, urgency: .broken,
    why: """
      Helm accepts any values. If a new version of a chart moves a key, the old one is ignored and \
      the default applies: an internal Service becomes a load balancer, or backups lose their target.
      """,
    fix: Fix(byMessage: "Move or remove the value, as the chart's upgrade notes describe."),
    examples: """
      # passes
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: traefik}
      spec:
        source:
          repoURL: https://traefik.github.io/charts
          chart: traefik
          targetRevision: 40.0.0
          helm: {valuesObject: {service: {spec: {type: ClusterIP}}}}
      # fails
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: traefik}
      spec:
        source:
          repoURL: https://traefik.github.io/charts
          chart: traefik
          targetRevision: 40.0.0
          helm: {valuesObject: {service: {type: ↓ClusterIP}}}
      # fails, mitigated: an upgraded cluster keeps its old setting
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: longhorn}
      spec:
        source:
          repoURL: https://charts.longhorn.io
          chart: longhorn
          targetRevision: 1.8.0
          helm: {valuesObject: {defaultSettings: {backupTarget: ↓"s3://backups@eu/"}}}
      """,
    further: """
      # not applicable: this version reads the old key
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: traefik}
      spec:
        source:
          repoURL: https://traefik.github.io/charts
          chart: traefik
          targetRevision: "~> 39.1"
          helm: {valuesObject: {service: {type: ClusterIP}}}
      # passes: it repeats the default
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: traefik}
      spec:
        source:
          repoURL: https://traefik.github.io/charts
          chart: traefik
          targetRevision: 40.0.0
          helm: {valuesObject: {service: {type: LoadBalancer, externalIPs: []}}}
      # fails
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: loki}
      spec:
        source:
          repoURL: https://grafana-community.github.io/helm-charts
          chart: loki
          targetRevision: 6.55.0
          helm: {valuesObject: {loki: {compactor: {shared_store: ↓s3}}}}
      """,
    judging: \.chartsWithValues
  ) { release, _ in
    func isFrom(_ chart: String, of maker: String, since version: String) -> Bool {
      release.chart == chart && release.repository?.contains(maker) == true
        && release.isAtLeast(version)
    }
    let values = release.values
    // traefik/traefik-helm-chart, `templates/_service.tpl`
    if isFrom("traefik", of: "traefik", since: "40") {
      if values["service"].isOff { return .passes }
      let type = values[path: "service.spec.type"].text ?? values["service"]["type"].text
      // The API server accepts these only for a load balancer.
      let isBalancer = type == nil || type == "LoadBalancer"
      let keys =
        ["type", "externalIPs"]
        + (isBalancer ? ["loadBalancerSourceRanges", "loadBalancerClass"] : [])
      return movedValue(keys, from: "service", to: "service.spec", since: "40", in: release)
    }
    // longhorn/longhorn, `chart/templates/default-resource.yaml`
    if isFrom("longhorn", of: "longhorn", since: "1.8") {
      return movedValue(
        ["backupTarget", "backupTargetCredentialSecret"], from: "defaultSettings",
        to: "defaultBackupStore", since: "1.8", in: release
      ).mitigated(by: "an upgraded cluster keeps its old setting")
    }
    return isFrom("loki", of: "grafana", since: "6")
      ? removedSettingOfLoki(release) : .notApplicable
  }

  private static func movedValue(
    _ keys: [String], from old: String, to new: String, since version: String,
    in release: ChartRelease
  ) -> Verdict {
    let ignored = keys.compactMap { key -> (key: String, node: Node)? in
      guard let node = release.values[old][key].node.given,
        release.values[path: new][key].node == nil,
        !node.items.isEmpty || !["", "LoadBalancer"].contains(node.text ?? "")
      else { return nil }
      return (key, node)
    }
    guard let first = ignored.first else { return .passes }
    guard release.showsAllValues(beginningWith: [old, new]) else {
      return .notAssessed(missing: .finalValues)
    }
    return .fails(
      "sets \(old).\(first.key), which the chart ignores since version \(version)",
      at: first.node.location,
      fix: Fix(
        "Move \(ignored.map(\.key).list("and")) from \(old) to \(new). This changes the running release, so first check that nothing relies on the default."
      ))
  }

  /// grafana/loki, `docs/sources/setup/upgrade/_index.md`, 3.0.0.
  private static func removedSettingOfLoki(_ release: ChartRelease) -> Verdict {
    let loki = release.values["loki"]
    let paths = [
      "storage_config.tsdb_shipper.shared_store", "storage_config.boltdb_shipper.shared_store",
      "compactor.shared_store", "limits_config.enforce_metric_name",
    ]
    for path in paths + paths.map({ "structuredConfig." + $0 }) {
      guard let node = loki[path: path].node.given else { continue }
      // These choose another release of Loki, or another configuration.
      let others = ["image.tag", "config", "existingSecretForConfig", "configObjectName"]
      let deciding =
        others + [path] + (path.hasPrefix("structuredConfig") ? [] : ["structuredConfig"])
      guard release.showsAllValues(beginningWith: deciding.map { "loki." + $0 }),
        others.allSatisfy({ loki[path: $0].node == nil }),
        path.hasPrefix("structuredConfig") || loki["structuredConfig"].entries.isEmpty
      else { return .notAssessed(missing: .other("the rendered chart")) }
      return .fails(
        "sets loki.\(path), which stops Loki 3 from starting", at: node.location,
        fix: """
          Remove shared_store and enforce_metric_name. Each entry of schemaConfig names its store in \
          object_store; with retention, also set compactor.delete_request_store. Read the upgrade \
          guide of Loki 3.0 for other removed settings.
          """)
    }
    return .passes
  }
}
