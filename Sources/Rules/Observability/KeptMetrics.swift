import Inventory
import Kubernetes
import Text
import YAML

extension Observability {
  static let keptMetrics = Rule(
    "observability/kept-metrics",
    title: "Metrics and logs are stored on persistent volumes",
    problem: "Metrics or logs are lost on restart",
    severity: .medium,
    why: """
      Prometheus, Alertmanager and Loki lose all data in an emptyDir when their pod is recreated. \
      This includes alert silences and the history that you need after an incident.
      """,
    fix: """
      In spec.storage, add a volumeClaimTemplate, and remove emptyDir and ephemeral. Set \
      securityContext.fsGroup so that the application can write to the volume. The operator then \
      replaces all replicas at once, and their existing data is lost. Prometheus can also write to \
      a remote store, and two or more Alertmanager replicas share their state.
      """,
    examples: """
      # passes
      apiVersion: monitoring.coreos.com/v1
      kind: Prometheus
      metadata: {name: k8s}
      spec: {storage: {volumeClaimTemplate: {spec: {}}}}
      # fails
      apiVersion: monitoring.coreos.com/v1
      kind: Prometheus
      metadata: {name: ↓k8s}
      spec: {replicas: 2}
      """,
    further: """
      # passes
      apiVersion: monitoring.coreos.com/v1
      kind: Prometheus
      metadata: {name: k8s}
      spec: {remoteWrite: [{url: "https://metrics.example"}]}
      # fails
      -- Deployment monitoring/↓prometheus --
      spec.template.spec.containers:
      - name: prometheus
        image: quay.io/prometheus/prometheus:v3.5.0
      # not applicable
      -- Deployment --
      # not applicable: this part of Loki stores nothing
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: grafana/loki:3.5.0
        args: [-target=distributor]
      # not applicable: the same in two words
      -- Deployment --
      spec.template.spec.containers: [{name: a, image: "grafana/loki:3.5.0", args: [--target, read]}]
      # passes: Loki writes to a bucket
      -- StatefulSet loki --
      spec.template.spec.containers:
      - {name: a, image: "grafana/loki:3.5.0", env: [{name: S3_BUCKET, value: logs}]}
      # fails: it receives samples, but sends none
      -- Deployment ↓prometheus --
      spec.template.spec.containers:
      - {name: a, image: "prom/prometheus:v3.5.0", args: [--web.enable-remote-write-receiver]}
      # passes: it writes to a remote store
      -- ConfigMap prometheus --
      data: {prometheus.yml: "remote_write:\\n- url: https://metrics.example"}
      -- Deployment prometheus --
      spec.template.spec.volumes: [{name: a, configMap: {name: prometheus}}]
      spec.template.spec.containers: [{name: a, image: "prom/prometheus:v3.5.0"}]
      # fails: the claim is deleted with the pod
      -- input.yaml --
      apiVersion: monitoring.coreos.com/v1
      kind: Prometheus
      metadata: {name: ↓main}
      spec: {storage: {ephemeral: {volumeClaimTemplate: {}}}}
      """,
    judging: \.metricStores
  ) { store, _ in
    if store.isPersistent { return .passes }
    if store.object.template == nil {
      return .fails(
        "stores its data in \(store.object.spec["storage"]["ephemeral"].given == nil ? "an emptyDir" : "an ephemeral volume")"
      )
    }
    return .fails(
      "has no persistent volume for its data",
      fix: """
        Mount a PersistentVolumeClaim where the application stores its data (--storage.tsdb.path \
        for Prometheus), or write to a remote store. With a volume, set fsGroup to the \
        application's group (65534 for Prometheus), and a Deployment's strategy to Recreate. \
        \(Fix.patchForRecreate)
        """)
  }
}

/// Something that stores metrics, alerts or logs.
struct MetricStore: ObjectSubject {
  let object: Object
  /// Whether its data is on a persistent volume or in a remote store.
  let isPersistent: Bool
}

extension Cluster {
  fileprivate var metricStores: [MetricStore] {
    let group = "monitoring.coreos.com"
    let operated = (objects("Prometheus", group: group) + objects("Alertmanager", group: group))
      .filter { $0.spec["replicas"]?.int != 0 }
      .map { object in
        let spec = object.spec
        let isRemote =
          !spec["remoteWrite"].items.isEmpty || spec["thanos"]["objectStorageConfig"].given != nil
        // The replicas of an Alertmanager share their state.
        let isShared = object.kind == "Alertmanager" && spec["replicas"]?.int ?? 1 > 1
        let storage = spec["storage"]
        let isVolume =
          !storage.entries.isEmpty && storage["emptyDir"].given == nil
          && storage["ephemeral"].given == nil
        return MetricStore(object: object, isPersistent: isRemote || isVolume || isShared)
      }
    let plain = workloads.filter {
      $0.isReplicated && !isParked($0) && $0.object.manager == nil
        && $0.runs(["prometheus", "loki", "victoria-metrics"]) && !$0.isStatelessPart
    }
    return operated
      + plain.map { workload in
        let arguments = workload.template.containers.flatMap(\.arguments).compactMap(\.text)
        let isRemote =
          arguments.contains {
            $0.holds("agent") || $0.holds("--objstore.config")
              || $0.holds("remote") && !$0.holds("receiver")
          }
          || hasRemoteWrite(workload)
          || workload.runs(["loki"]) && usesObjectStore(workload)
        let isVolume =
          workload.hasPersistentVolumes
          || workload.template.volumes.contains {
            $0["hostPath"].given != nil
          }
        return MetricStore(object: workload.object, isPersistent: isRemote || isVolume)
      }
  }

  /// Whether it mounts a configuration of Prometheus that names a remote store.
  private func hasRemoteWrite(_ workload: Workload) -> Bool {
    mountedTexts(of: workload).contains { $0.pieces("\n").contains("remote_write:") }
  }
}
