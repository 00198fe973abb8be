import Engine
import Inventory
import Kubernetes
import Text
import YAML

// Which program has to run for an alert to have data.
extension Observability {
  struct Exporter: Sendable {
    let name: String
    /// How the names of its metrics begin.
    let metrics: [String]
    /// What the names of its images and containers contain.
    let signs: [StaticString]
  }

  private static let exporters = [
    Exporter(
      name: "the node exporter",
      metrics: ["node_filesystem_", "node_memory_Mem", "node_cpu_seconds_"],
      signs: ["node-exporter", "node_exporter", "nodeexporter"]),
    Exporter(
      name: "kube-state-metrics",
      metrics: [
        "kube_pod_status_", "kube_pod_container_", "kube_node_status_", "kube_deployment_",
      ],
      signs: ["kube-state-metrics"]),
    Exporter(name: "the blackbox exporter", metrics: ["probe_success"], signs: ["blackbox"]),
    Exporter(
      name: "a PostgreSQL exporter", metrics: ["pg_up"], signs: ["postgres", "pg-", "pg_"]),
    Exporter(name: "a MySQL exporter", metrics: ["mysql_up"], signs: ["mysql", "mariadb"]),
    Exporter(name: "a Redis exporter", metrics: ["redis_up"], signs: ["redis", "valkey"]),
  ]

  /// Those that do not run in a whole cluster, and whose metrics no rule records.
  static func absentExporters(in cluster: Cluster) -> [Exporter] {
    guard cluster.isWhole, cluster.scrapesOnlyOwnPods else { return [] }
    // Charts, operators and Services for programs on the hosts name them too.
    let names =
      cluster.allContainers.map { $0.container.name + ($0.container.image?.repository ?? "") }
      + cluster.services.map(\.name) + cluster.releases.compactMap(\.chart)
      + cluster.objects.filter { $0.group.holds(".") && $0.kind != "PrometheusRule" }.map {
        $0.kind.lowercased()
      }
    let text = Set(names).joined(separator: " ")
    if text.holds("prometheus-stack") { return [] }
    let records = cluster.ruleObjects.flatMap(\.prometheusRules).compactMap { $0["record"]?.text }
    return exporters.filter { exporter in
      !exporter.signs.contains(where: text.holds)
        && !records.contains { !$0.holds(":") && exporter.metrics.contains(where: $0.hasPrefix) }
    }
  }

  /// The failure of the first alert on one of them. With `or` or `absent`, an alert works without it.
  static func missingExporter(of object: Object, among absent: [Exporter]) -> Verdict? {
    if absent.isEmpty { return nil }
    for rule in object.prometheusRules {
      guard let alert = rule["alert"]?.text, let node = rule["expr"] else { continue }
      let tokens = Query(node.text ?? "").tokens
      if tokens.contains(where: { ["or", "unless"].contains($0) || $0.hasPrefix("absent") }) {
        continue
      }
      for exporter in absent {
        guard let metric = tokens.first(where: { exporter.metrics.contains(where: $0.hasPrefix) }),
          !metric.holds(":")
        else { continue }
        return .fails(
          "has the alert \(alert) on \(metric), but \(exporter.name) does not run in the cluster",
          at: node.location,
          fix: Fix(
            "Install \(exporter.name), and have Prometheus scrape it. If there is nothing for it to watch, remove the alert."
          ))
      }
    }
    return nil
  }
}

extension Cluster {
  /// Whether the operator runs Prometheus, and nothing brings it metrics from elsewhere.
  fileprivate var scrapesOnlyOwnPods: Bool {
    let servers = objects("Prometheus")
    let inlets = [
      "additionalScrapeConfigs", "remoteRead", "enableRemoteWriteReceiver", "enableOTLPReceiver",
      "enableFeatures",
    ]
    return !servers.isEmpty
      && !servers.contains { server in inlets.contains { server.spec[$0].given != nil } }
      && ["ScrapeConfig", "Probe", "ThanosRuler"].allSatisfy { objects($0).isEmpty }
      && firstWorkload(running: ["alloy", "grafana/agent"]) == nil
      // Such a Service stands for a program outside the cluster.
      && !services.contains {
        $0.object.spec["selector"].given == nil
          && !["default", "kube-system"].contains($0.object.namespace)
      }
  }
}
