import Inventory
import Kubernetes

extension Observability {
  static let selectedMonitors = Rule(
    "observability/selected-monitors",
    title: "Prometheus uses every ServiceMonitor and PodMonitor",
    problem: "No Prometheus uses the monitor",
    severity: .medium,
    why: """
      Prometheus ignores monitors that its selectors do not match. Their metrics are not \
      collected, so alerts on those metrics never fire.
      """,
    fix: """
      Label the monitor to match serviceMonitorSelector or podMonitorSelector. For monitors in \
      other namespaces, the corresponding namespace selector must also match their namespace.
      """,
    examples: """
      -- Prometheus --
      spec.serviceMonitorSelector: {matchLabels: {release: main}}
      # passes
      -- ServiceMonitor --
      metadata.labels: {release: main}
      # fails, complete
      -- ServiceMonitor --
      metadata.labels: ↓{app: web}
      """,
    further: """
      # fails: the chart selects the label of its release
      -- no Prometheus --
      -- stack.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: kube-prometheus-stack, namespace: kube-prometheus-stack}
      spec:
        chart: {spec: {chart: kube-prometheus-stack, version: 79.0.0, sourceRef: {kind: HelmRepository, name: charts}}}
      -- ServiceMonitor --
      metadata.labels: ↓{app: web}
      # passes
      -- no Prometheus --
      -- stack.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: kube-prometheus-stack, namespace: kube-prometheus-stack}
      spec:
        chart: {spec: {chart: kube-prometheus-stack, version: 79.0.0, sourceRef: {kind: HelmRepository, name: charts}}}
        values: {prometheus: {prometheusSpec: {serviceMonitorSelectorNilUsesHelmValues: false}}}
      -- ServiceMonitor --
      metadata.labels: {app: web}
      """,
    judging: \.selectableMonitors
  ) { monitor, cluster in
    let field = monitor.kind == "PodMonitor" ? "podMonitor" : "serviceMonitor"
    let stacks = cluster.scrapingStacks
    let loaders = cluster.objects("Prometheus") + cluster.objects("PrometheusAgent")
    let verdict =
      loaders.isEmpty
      ? selection(of: monitor, byCharts: stacks, field, in: cluster)
      : selection(of: monitor, by: loaders, field, in: cluster)
    guard case .fails = verdict else { return verdict }
    // These read monitors too.
    let hasOthers =
      !(cluster.objects("VMAgent") + cluster.objects("OpenTelemetryCollector")).isEmpty
      || cluster.firstWorkload(running: ["alloy"]) != nil
    if hasOthers { return .notApplicable }
    return cluster.isWhole || loaders.isEmpty ? verdict : .notAssessed(missing: .wholeCluster)
  }
}

extension Cluster {
  fileprivate var selectableMonitors: [Object] {
    objects("Prometheus").isEmpty && scrapingStacks.isEmpty ? [] : monitorObjects
  }

  var scrapingStacks: [ChartRelease] {
    prometheusStacks(without: "Prometheus").filter { !$0.values["prometheus"].isOff }
  }
}
