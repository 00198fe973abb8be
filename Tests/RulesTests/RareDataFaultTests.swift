import Testing
import Text

/// Rare faults in storage and monitoring, each beside its harmless variant.
@Suite struct RareDataFaultTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    observability/alerts-delivered
    -- input.yaml --
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: stack, namespace: shop}
    spec:
      chart: {spec: {chart: kube-prometheus-stack}}
      values:
        alertmanager:
          config:
            route: {receiver: team}
            receivers: [{name: team, webhook_configs: [{url: "http://a"}]}⟨, {name: "null"}¦⟩]

    observability/quiet-alerts
    -- PrometheusRule --
    spec.groups:
    - name: a
      rules: [{alert: Full, expr: node_filesystem_avail_bytes / node_filesystem_size_bytes < ⟨0.1¦10⟩}]

    observability/scrape-timeouts
    -- Prometheus --
    spec.scrapeInterval: ⟨1m¦15s⟩
    -- ServiceMonitor --
    spec.endpoints: [{port: web, scrapeTimeout: 20s}]

    observability/sent-alerts
    -- input.yaml --
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: stack, namespace: shop}
    spec:
      chart: {spec: {chart: kube-prometheus-stack}}
      values:
        alertmanager: {alertmanagerSpec: {replicas: ⟨2¦0⟩}}

    observability/sent-alerts
    -- Prometheus --
    spec.ruleSelector: {}
    spec.alerting.alertmanagers: [{name: alertmanager-operated, port: web}]
    -- PrometheusRule --
    spec.groups: [{name: a, rules: [{alert: Down, expr: up == 0}]}]
    -- Alertmanager --
    spec.replicas: ⟨2¦0⟩

    observability/sent-alerts
    -- Prometheus --
    spec.ruleSelector: {}
    spec.alerting.alertmanagers: [{name: alertmanager-operated, port: web}]
    -- PrometheusRule --
    spec.groups: [{name: a, rules: [{alert: Down, expr: up == 0}]}]
    -- Alertmanager --
    -- NetworkPolicy --
    spec: {podSelector: {}, ingress: [{ports: [{port: ⟨9093¦9090⟩}]}]}

    observability/valid-rules
    -- PrometheusRule --
    spec.groups: [{name: a, rules: [{alert: Down, expr: 'up{job="a⟨"¦⟩} == 0'}]}]

    observability/valid-rules
    -- PrometheusRule --
    spec.groups: [{name: a, rules: [{alert: Down, expr: 'sum(up)⟨¦)⟩ == 0'}]}]

    observability/valid-rules
    -- PrometheusRule --
    spec.groups: [{name: a, rules: [{alert: Down, expr: 'rate(errors[5m⟨]¦⟩) > 1'}]}]

    observability/valid-rules
    -- PrometheusRule --
    spec.groups: [{name: a, rules: [{alert: Down, expr: 'up == 0 ⟨and¦&&⟩ ready == 0'}]}]

    observability/valid-rules
    -- PrometheusRule --
    spec.groups: [{name: a, rules: [{alert: Down, expr: 'errors ⟨>=¦=>⟩ 1'}]}]

    observability/valid-rules
    -- PrometheusRule --
    spec.groups: [{name: a, rules: [{alert: Down, expr: 'up{job⟨=¦==⟩"a"} == 0'}]}]

    observability/valid-rules
    -- PrometheusRule --
    spec.groups: [{name: a, rules: [{alert: Down, expr: 'errors >⟨ 1¦⟩'}]}]

    storage/claim-sizes
    -- StatefulSet --
    spec.volumeClaimTemplates: [{metadata: {name: a}, spec: {resources: {requests: {storage: 1Gi}}}}]
    -- kustomization.yaml --
    resources: [input.yaml]
    patches: [{path: fast.yaml}]
    -- fast.yaml --
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: web, namespace: shop}
    spec: {⟨replicas: 2¦volumeClaimTemplates: [{metadata: {name: a}, spec: {storageClassName: fast}}]⟩}

    storage/mounted-data-directories
    -- StatefulSet --
    spec.template.spec.volumes: [{name: a, persistentVolumeClaim: {claimName: web}}]
    spec.template.spec.containers:
    - {name: a, image: "couchdb:3", volumeMounts: [{name: a, mountPath: ⟨/opt/couchdb/data¦/data⟩}]}

    storage/persistent-registry
    -- Deployment --
    spec.template.spec.volumes: [{name: a, persistentVolumeClaim: {claimName: web}}]
    spec.template.spec.containers:
    - name: a
      image: registry:3
      env: [{name: REGISTRY_STORAGE_FILESYSTEM_ROOTDIRECTORY, value: ⟨/data¦/images⟩}]
      volumeMounts: [{name: a, mountPath: /data}]

    storage/possible-access-modes
    -- PersistentVolumeClaim --
    spec: {storageClassName: standard, accessModes: [ReadWriteMany]}
    -- StorageClass --
    provisioner: rancher.io/local-path
    -- ConfigMap local-path-config --
    data: {config.json: '{⟨"sharedFileSystemPath": "/nfs"¦"nodePathMap": []⟩}'}

    storage/redundant-ceph mitigated
    -- input.yaml --
    apiVersion: ceph.rook.io/v1
    kind: CephCluster
    metadata: {name: a, namespace: shop}
    spec: {mon: {count: 1, allowMultiplePerNode: ⟨true¦false⟩}}

    storage/shared-volumes
    -- Deployment --
    spec.replicas: 2
    spec.template.spec.volumes: [{name: a, gcePersistentDisk: {pdName: a, readOnly: ⟨true¦false⟩}}]

    storage/shared-volumes
    -- Deployment web-{1..2} --
    spec.strategy.type: Recreate
    spec.template.spec.volumes: [{name: a, persistentVolumeClaim: {claimName: web}}]
    -- PersistentVolumeClaim --
    spec: {storageClassName: standard, accessModes: [ReadWrite⟨Many¦Once⟩]}
    -- StorageClass --
    provisioner: ebs.csi.aws.com

    storage/shared-volumes
    -- Rollout --
    spec.replicas: 3
    spec.strategy.canary: {}
    spec.template.spec.containers:
    - {name: a, image: "a:1"}
    spec.template.spec.volumes: [{name: a, persistentVolumeClaim: {claimName: web}}]
    -- PersistentVolumeClaim --
    spec.accessModes: [ReadWrite⟨Many¦Once⟩]
    """
}
