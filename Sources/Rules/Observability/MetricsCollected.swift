import Inventory
import Kubernetes
import Text
import YAML

extension Observability {
  static let metricsCollected = Rule(
    "observability/metrics-collected",
    title: "Cluster metrics are collected",
    problem: "No metrics are collected",
    severity: .medium,
    why: """
      Without metrics, full disks, expiring certificates and failing nodes are noticed only when \
      users are affected. After an incident, you have no data on what happened.
      """,
    fix: "Install Prometheus, VictoriaMetrics or a monitoring vendor's agent.",
    aliases: ["PROM008", "monitoring"],
    needs: [.manifests],
    examples: """
      # passes
      -- StatefulSet monitoring/prometheus --
      spec.template.spec.containers:
      - name: prometheus
        image: quay.io/prometheus/prometheus:v3.5.0
      # fails, complete
      -- ↓Deployment --
      """,
    further: """
      # passes
      {apiVersion: monitoring.coreos.com/v1, kind: Prometheus, metadata: {name: k8s}}
      -- Deployment --
      # not assessed
      -- Deployment --
      # fails, complete: this agent collects no metrics
      -- ↓Deployment --
      spec.template.spec.containers: [{name: agent, image: "portainer/agent:2.33.0"}]
      # fails, complete: the collector only takes what applications send
      -- ↓Deployment --
      -- traces.yaml --
      apiVersion: opentelemetry.io/v1beta1
      kind: OpenTelemetryCollector
      metadata: {name: traces}
      spec: {config: {receivers: {otlp: {}}}}
      """,
    judging: \.observedCluster
  ) { _, cluster in
    if kinds.contains(where: { kind in
      cluster.objects(kind).contains { $0.spec["replicas"]?.int != 0 }
    }) {
      return .passes
    }
    let isScraped = cluster.objects("OpenTelemetryCollector").contains { collector in
      let config = collector.spec["config"]
      return mayScrape(config?.text.map { [$0] } ?? config["receivers"].entries.map(\.key))
    }
    if isScraped { return .passes }
    // Their images are named agent too, as those of Datadog and Grafana are.
    let others: [StaticString] = ["portainer/", "buildkite/"]
    let collects = cluster.workloads.contains { workload in
      workload.runs(collectors) && !cluster.isParked(workload)
        && !others.contains(where: (workload.program?.repository ?? "").holds)
        && (workload.program?.baseName.hasPrefix("opentelemetry") != true
          || mayScrape(cluster.mountedTexts(of: workload).filter { $0.holds("receivers") }))
    }
    // The image of Azure Monitor is only called `images`.
    if collects || !cluster.objects("Deployment", named: "ama-metrics").isEmpty { return .passes }
    return cluster.isWhole
      ? cluster.unrenderedChart { collectors.contains($0) || monitoringCharts.contains($0) }
        ?? .fails("has no metrics collector such as Prometheus")
      : .notAssessed(missing: .wholeCluster)
  }

  /// Whether the configuration of an OpenTelemetry Collector is unknown, or has a receiver for the
  /// cluster. Many only pass on the traces of applications.
  private static func mayScrape(_ texts: [String]) -> Bool {
    let receivers: [StaticString] = [
      "prometheus", "kubelet", "hostmetrics", "host_metrics", "k8s_cluster", "receiver_creator",
      "containerinsight",
    ]
    return texts.isEmpty || texts.contains { receivers.contains(where: $0.holds) }
  }

  private static let kinds = [
    "Prometheus", "PrometheusAgent", "VMAgent", "VMSingle", "VMCluster", "DatadogAgent", "DynaKube",
    "PodMonitoring", "ClusterPodMonitoring", "GrafanaAgent",
    "AmazonCloudWatchAgent", "Alloy",
  ]

  /// Charts that can install a collector, an agent for the nodes, and alerting rules or a service for them.
  static let monitoringCharts = [
    "kube-prometheus-stack", "kube-prometheus", "prometheus", "rancher-monitoring",
    "victoria-metrics-k8s-stack", "k8s-monitoring", "datadog",
  ]

  private static let collectors: Set<String> = [
    "prometheus", "vmagent", "victoria-metrics", "vmsingle", "agent", "grafana-agent", "alloy",
    "opentelemetry-collector", "opentelemetry-collector-contrib", "opentelemetry-collector-k8s",
    "aws-otel-collector", "datadog-agent", "dynatrace-operator", "oneagent",
    "telegraf", "newrelic-infra-k8s", "nri-kubernetes", "cloudwatch-agent", "metricbeat",
    "elastic-agent", "zabbix-agent2", "netdata", "splunk-otel-collector", "instana-agent",
    "ama-logs", "prometheus-collector", "gke-metrics-agent", "thanos",
  ]
}
