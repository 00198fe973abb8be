import Inventory
import Kubernetes
import Text
import YAML

extension Workloads {
  static let servedMetrics = Rule(
    "workloads/served-metrics",
    title: "The metrics that autoscalers use are served",
    problem: "Metric for the autoscaler is not available",
    severity: .high,
    why: "An autoscaler cannot scale on custom or external metrics if no adapter serves them.",
    fix: """
      If KEDA is installed, replace the autoscaler with a ScaledObject, because a second adapter \
      for external metrics would stop KEDA from scaling. Otherwise, install an adapter, such as \
      prometheus-adapter.
      """,
    examples: """
      -- HorizontalPodAutoscaler --
      spec.maxReplicas: 5
      spec.metrics:
      - ↓{type: Pods, pods: {metric: {name: requests}}}
      # passes, complete
      -- Deployment --
      -- HorizontalPodAutoscaler --
      spec.maxReplicas: 5
      spec.metrics:
      - {type: External, external: {metric: {name: queue}}}
      -- APIService v1beta1.external.metrics.k8s.io --
      # fails, complete
      -- Deployment --
      """,
    further: """
      # fails, complete: KEDA serves only ScaledObjects
      -- Deployment --
      -- HorizontalPodAutoscaler --
      spec.maxReplicas: 5
      spec.metrics:
      - ↓{type: External, external: {metric: {name: queue}}}
      -- APIService v1beta1.external.metrics.k8s.io --
      spec: {service: {name: keda-metrics-apiserver, namespace: keda}}
      # not assessed
      -- Deployment --
      # not applicable: resource metrics do not need an adapter
      -- Deployment --
      -- HorizontalPodAutoscaler --
      spec.maxReplicas: 5
      spec.metrics:
      - type: Resource
        resource: {name: cpu, target: {type: Utilization, averageUtilization: 70}}
      """,
    judging: subjects
  ) { autoscaler, cluster in
    var faults = Faults()
    for metric in autoscaler.adapterMetrics {
      let api = metric["type"]?.text == "External" ? "external" : "custom"
      let servers = cluster.objects("APIService").filter {
        $0.name.hasSuffix(".\(api).metrics.k8s.io")
      }
      // KEDA answers only for the metrics of a ScaledObject (keda `pkg/provider/provider.go`).
      let labels = metric["external"]["metric"]["selector"]["matchLabels"]
      let isOfKeda = labels["scaledobject.keda.sh/name"] != nil
      let isServed = servers.contains {
        isOfKeda || $0.spec["service"]["name"]?.text?.holds("keda") != true
      }
      if isServed { continue }
      guard cluster.isWhole else { return .notAssessed(missing: .wholeCluster) }
      if let unknown = cluster.unrenderedChart(where: { $0.holds("-adapter") }) { return unknown }
      let reason = servers.isEmpty ? "no APIService serves it" : "KEDA serves only ScaledObjects"
      faults.add(
        Verdict.fails(
          "needs metrics from \(api).metrics.k8s.io, but \(reason)", at: metric.location), as: api,
        cause: api)
    }
    return faults.verdict ?? .passes
  }

  private static func subjects(_ cluster: Cluster) -> [Object] {
    cluster.autoscalers.filter { object in
      object.metadata["ownerReferences"].items.isEmpty && !object.adapterMetrics.isEmpty
    }
  }
}

extension Object {
  /// The metrics of an autoscaler that an adapter must serve.
  fileprivate var adapterMetrics: [Node] {
    spec["metrics"].items.filter {
      ["Pods", "Object", "External"].contains($0["type"]?.text ?? "")
    }
  }
}
