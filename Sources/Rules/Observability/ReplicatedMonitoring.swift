import Inventory
import Kubernetes
import Text
import YAML

extension Observability {
  static let replicatedMonitoring = Rule(
    "observability/replicated-monitoring",
    title: "Prometheus and Alertmanager are replicated",
    problem: "Monitoring has one replica",
    severity: .low,
    why: "If the node running the only Prometheus or Alertmanager fails, you are not alerted.",
    fix: "Run at least two replicas, on different nodes.",
    examples: """
      # passes
      apiVersion: monitoring.coreos.com/v1
      kind: Prometheus
      metadata: {name: main}
      spec: {replicas: 2}
      # fails
      apiVersion: monitoring.coreos.com/v1
      kind: Alertmanager
      metadata: {name: main}
      spec: {replicas: ↓1}
      """,
    further: """
      # fails
      -- StatefulSet monitoring/prometheus --
      spec.replicas: ↓1
      spec.template.spec.containers: [{name: prometheus, image: \
      "quay.io/prometheus/prometheus:v3.5.0"}]
      # passes
      -- StatefulSet monitoring/prometheus --
      spec.replicas: 2
      spec.template.spec.containers: [{name: prometheus, image: \
      "quay.io/prometheus/prometheus:v3.5.0"}]
      # passes
      apiVersion: operator.victoriametrics.com/v1beta1
      kind: VMAlertmanager
      metadata: {name: main}
      spec: {replicaCount: 3}
      # fails
      apiVersion: operator.victoriametrics.com/v1beta1
      kind: VMAlertmanager
      metadata: {name: main}
      spec: {replicaCount: ↓1}
      """,
    judging: \.monitors
  ) { monitor, _ in
    let written = monitor.writtenReplicas
    if monitor.replicas ?? 1 > 1 || monitor.replicas == 0 { return .passes }
    if written.map(\.forbidsMorePods) ?? false { return .notApplicable }
    let isPlain = ["Deployment", "StatefulSet"].contains(monitor.object.kind)
    let receives = monitor.object.spec["enableRemoteWriteReceiver"]?.bool == true
    let sends = !monitor.object.spec["remoteWrite"].items.isEmpty
    return .fails(
      "has only one replica", at: written?.location,
      fix: isPlain ? fixWithoutOperator : receives ? fixForReceivers : sends ? fixForSenders : nil)
  }

  private static let fixWithoutOperator: Fix = """
    Do not just raise replicas: two pods cannot share a data directory. Run a StatefulSet \
    with volumeClaimTemplates and two replicas on different nodes. Alertmanagers also need \
    --cluster.peer. Alerts and remote writes have to be sent to each replica.
    """

  private static let fixForSenders: Fix = """
    First make the remote store deduplicate by the label prometheus_replica, or it counts every \
    series twice. Then run two replicas on different nodes.
    """

  private static let fixForReceivers: Fix = """
    First configure remote-write clients to send to every replica; behind one Service, each \
    replica would receive only some samples. Then run two replicas on different nodes.
    """
}

/// A Prometheus or Alertmanager, with or without an operator.
struct Monitor: ObjectSubject {
  let object: Object

  var writtenReplicas: Node? {
    object.spec[object.kind == "VMAlertmanager" ? "replicaCount" : "replicas"]
  }
  var replicas: Int? { writtenReplicas?.int }
}

extension Cluster {
  fileprivate var monitors: [Monitor] {
    let operated = objects("Prometheus") + objects("Alertmanager") + objects("VMAlertmanager")
    let group = "monitoring.coreos.com"
    let plain = workloads.filter(\.isMonitor)
    return operated.filter { $0.group == group || $0.kind == "VMAlertmanager" }.map(Monitor.init)
      + plain.map { Monitor(object: $0.object) }
  }
}
