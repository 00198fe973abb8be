import Rules
import Testing

/// Verdicts and fixes take account of the software that the input installs, and of its version.
@Suite struct InstalledSoftwareTests {
  private func input(chart: String, namespace: String = "ops") -> String {
    """
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: a, namespace: shop}
    spec:
      replicas: 200
      selector: {matchLabels: {app: a}}
      template:
        metadata: {labels: {app: a}}
        spec:
          runtimeClassName: nvidia
          containers: [{name: a}]
    ---
    apiVersion: v1
    kind: Node
    metadata: {name: w}
    status: {allocatable: {cpu: "4", memory: 8Gi}}
    ---
    apiVersion: autoscaling/v2
    kind: HorizontalPodAutoscaler
    metadata: {name: a, namespace: shop}
    spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: b}, metrics: [{type: Pods}]}
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: a, namespace: shop}
    spec: {accessModes: [ReadWriteOnce]}
    ---
    apiVersion: monitoring.coreos.com/v1
    kind: PrometheusRule
    metadata: {name: a, namespace: shop}
    spec: {groups: [{name: a, rules: [{alert: Slow, expr: delay > 1}]}]}
    ---
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: x, namespace: \(namespace)}
    spec: {chart: {spec: {chart: \(chart)}}}
    """
  }

  @Test(arguments: [
    ("observability/logs-collected", "loki-stack"),
    ("observability/metrics-collected", "prometheus"),
    ("observability/node-health", "prometheus-node-exporter"),
    ("observability/metrics-server", "metrics-server"),
    ("observability/essential-alerts", "kube-prometheus-stack"),
    ("observability/dead-mans-switch", "kube-prometheus-stack"), ("backup/api-objects", "velero"),
    ("nodes/health-checks", "node-problem-detector"),
    ("pods/existing-runtime-classes", "gpu-operator"),
    ("workloads/served-metrics", "prometheus-adapter"),
    ("quotas/cluster-size", "cluster-autoscaler-chart"),
  ])
  func theSoftwareOfAChartIsNotAbsent(_ id: String, _ chart: String) throws {
    let text: String = id + "\n" + input(chart: "⟨\(chart)¦wiki⟩")
    try Variants.expectOnlySecondToFail(text[...])
  }

  @Test func aChartMayMountAClaim() throws {
    let text: String = "storage/used-claims\n" + input(chart: "wiki", namespace: "⟨shop¦ops⟩")
    try Variants.expectOnlySecondToFail(text[...])
  }

  @Test(arguments: [
    ("Deployment", "StatefulSet", false), ("StatefulSet", "new workload", false),
    ("StatefulSet", "orphan", true),
  ])
  func selectorsAreChangedAsTheKindAllows(_ input: String, _ words: String, _ isSaid: Bool) throws {
    let text = """
      apiVersion: apps/v1
      kind: \(input)
      metadata: {name: a, namespace: shop}
      spec:
        selector: {matchLabels: {app: a}}
        template:
          metadata: {labels: {app: a}}
          spec:
            containers: [{name: a}]
      ---
      apiVersion: apps/v1
      kind: \(input)
      metadata: {name: b, namespace: shop}
      spec:
        selector: {matchLabels: {app: a}}
        template:
          metadata: {labels: {app: a}}
          spec:
            containers: [{name: a}]
      """
    let failure = try Judged.failure("objects/own-selectors", text)
    let fix = try #require(failure.fix)
    #expect(fix.text.contains(words) == isSaid)
  }

  @Test(arguments: [("v1.32.1", "nodes/pods", false), ("v1.33.1", "nodes/pods. Then", true)])
  func theKubeletPermissionFitsTheVersion(_ input: String, _ words: String, _ isSaid: Bool) throws {
    let text = """
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: {name: a}
      rules: [{apiGroups: [""], resources: [nodes/proxy], verbs: [get]}]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: a}
      roleRef: {kind: ClusterRole, name: a}
      subjects: [{kind: ServiceAccount, name: a, namespace: shop}]
      ---
      apiVersion: v1
      kind: Node
      metadata: {name: w}
      status: {nodeInfo: {kubeletVersion: \(input)}}
      """
    let failure = try Judged.failure("rbac/no-node-proxy", text)
    let fix = try #require(failure.fix)
    #expect(fix.text.contains(words) == isSaid)
  }

  @Test(arguments: [("v0.25.3", "0.26", true), ("v2.4.0", "0.26", false)])
  func onlyOldFluxIsToldTheVersion(_ input: String, _ words: String, _ isSaid: Bool) throws {
    let text = """
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: a, labels: {app.kubernetes.io/version: \(input)}}
      roleRef: {kind: ClusterRole, name: cluster-admin}
      subjects: [{kind: ServiceAccount, name: helm-controller, namespace: flux-system}]
      """
    let failure = try Judged.failure("rbac/limited-deployers", text)
    let fix = try #require(failure.fix)
    #expect(fix.text.contains(words) == isSaid)
  }

  @Test(arguments: [
    ("0.23.2", "plugin", false), ("0.24.0", "barmanObjectStore", false), ("*", "1.26", true),
  ])
  func theBackupMethodFitsTheOperator(_ input: String, _ words: String, _ isSaid: Bool) throws {
    let text = """
      apiVersion: postgresql.cnpg.io/v1
      kind: Cluster
      metadata: {name: a, namespace: shop}
      spec: {instances: 3}
      ---
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: x, namespace: ops}
      spec: {chart: {spec: {chart: cloudnative-pg, version: "\(input)", sourceRef: {kind: HelmRepository}}}}
      """
    let failure = try Judged.failure("backup/database-backups", text)
    let fix = try #require(failure.fix)
    #expect(fix.text.contains(words) == isSaid)
  }

  @Test(arguments: [
    ("NodePort", "nodes/metrics", true), ("NodePort", "login", false),
    ("LoadBalancer", "login", true),
  ])
  func prometheusKeepsItsToken(_ input: String, _ words: String, _ isSaid: Bool) throws {
    let text = """
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: {name: a}
      rules: [{apiGroups: [""], resources: [nodes/proxy], verbs: [get]}]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: a}
      roleRef: {kind: ClusterRole, name: a}
      subjects: [{kind: ServiceAccount, name: a, namespace: shop}]
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: a, namespace: shop}
      spec:
        selector: {matchLabels: {app: a}}
        template:
          metadata: {labels: {app: a}}
          spec:
            serviceAccountName: a
            automountServiceAccountToken: true
            containers: [{name: a, image: prom/prometheus}]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: a, namespace: shop}
      spec: {type: \(input), selector: {app: a}, ports: [{port: 9090}]}
      """
    let failure = try Judged.failure("network/no-attack-paths", text)
    let fix = try #require(failure.fix)
    #expect(fix.text.contains(words) == isSaid)
  }
}
