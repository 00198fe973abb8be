import Inventory
import Kubernetes
import YAML

extension Workloads {
  static let autoscalerFloor = Rule(
    "workloads/autoscaler-floor",
    title: "Autoscalers keep at least two replicas",
    problem: "Autoscaler can scale down to one replica",
    severity: .medium,
    why: """
      With minReplicas 1, the default, the autoscaler scales down to a single pod when load is \
      low. A crash or a node failure is then an outage, whatever spec.replicas says.
      """,
    fix: Fix(
      """
      Set minReplicas to 2 or more, and keep maxReplicas above it. First check that the application \
      can run more than once at the same time.
      """, .write("spec.minReplicas", as: "2")),
    aliases: [
      "horizontalpodautoscaler-replicas", "hpa-minimum-three-replicas", "hpaMinAvailability",
    ],
    traits: [.availability],
    examples: """
      # passes
      -- HorizontalPodAutoscaler --
      spec.minReplicas: 2
      spec.maxReplicas: 5
      # fails
      -- HorizontalPodAutoscaler --
      spec.minReplicas: ↓1
      spec.maxReplicas: 5
      # fails
      -- HorizontalPodAutoscaler ↓web --
      spec.maxReplicas: 5
      # not applicable: it scales to zero on purpose
      -- HorizontalPodAutoscaler --
      spec.minReplicas: 0
      spec.maxReplicas: 5
      # not applicable: a comment forbids a second pod
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: web}
      spec:
        maxReplicas: 1 # do not scale up
      # fails: KEDA scales down to one pod of a Service
      -- Deployment --
      -- Service --
      spec.ports: [{port: 80}]
      -- input.yaml --
      apiVersion: keda.sh/v1alpha1
      kind: ScaledObject
      metadata: {name: web, namespace: shop}
      spec:
        scaleTargetRef: {name: web}
        minReplicaCount: ↓1
        triggers: [{type: cpu, metricType: Utilization, metadata: {value: "70"}}]
      # not applicable: it scales to zero on purpose
      -- Deployment --
      -- Service --
      spec.ports: [{port: 80}]
      -- input.yaml --
      apiVersion: keda.sh/v1alpha1
      kind: ScaledObject
      metadata: {name: web, namespace: shop}
      spec: {scaleTargetRef: {name: web}, triggers: [{type: prometheus}]}
      # not applicable: a worker can wait for its next pod
      -- Deployment --
      -- input.yaml --
      apiVersion: keda.sh/v1alpha1
      kind: ScaledObject
      metadata: {name: web, namespace: shop}
      spec: {scaleTargetRef: {name: web}, minReplicaCount: 1, triggers: [{type: kafka}]}
      # not applicable
      -- Deployment --
      # not applicable: it leaves a workload without replicas alone
      -- Deployment --
      spec.replicas: 0
      -- HorizontalPodAutoscaler --
      spec.minReplicas: 1
      """,
    judging: \.everyAutoscaler
  ) { autoscaler, cluster in
    let limits = ["minReplicas", "maxReplicas", "minReplicaCount", "maxReplicaCount"]
    let ones = limits.compactMap { autoscaler.spec[$0] }.filter { $0.int == 1 }
    if ones.contains(where: isMeantToBeAlone) { return .notApplicable }
    if autoscaler.kind == "ScaledObject" { return floor(ofKEDA: autoscaler, in: cluster) }
    if cluster.target(of: autoscaler).map(cluster.isParked) == true { return .notApplicable }
    guard let written = autoscaler.spec["minReplicas"], !written.isNull else {
      return .fails("can scale down to one replica, because minReplicas is not set")
    }
    guard let least = written.int, least > 0 else { return .notApplicable }
    if least >= 2 { return .passes }
    return .fails("can scale down to one replica (minReplicas: \(least))", at: written.location)
  }
  private static func floor(ofKEDA scaler: Object, in cluster: Cluster) -> Verdict {
    let least = scaler.leastScaled
    if least < 1 { return .notApplicable }
    guard let target = cluster.target(of: scaler) else { return .notAssessed(missing: .manifests) }
    if !cluster.traffic.isServed(target) { return .notApplicable }
    if least > 1 { return .passes }
    let place = scaler.spec["idleReplicaCount"] ?? scaler.spec["minReplicaCount"]
    return .fails(
      "can scale down to one replica", at: place?.location,
      fix: Fix(
        """
        Set minReplicaCount to 2 or more, and keep maxReplicaCount above it. First check that the \
        application can run more than once at the same time.
        """, .write("spec.minReplicaCount", as: "2")))
  }
}
