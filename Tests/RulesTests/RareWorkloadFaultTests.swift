import Testing
import Text

/// Rare faults in workloads, budgets, quotas and images, each beside its harmless variant.
@Suite struct RareWorkloadFaultTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    disruption/allows-drains
    -- StatefulSet --
    spec.replicas: ⟨3¦2⟩
    spec.template.spec.containers:
    - {name: a, image: "zookeeper:3.9"}
    -- PodDisruptionBudget --
    spec.minAvailable: 2

    disruption/matches-something
    -- Deployment --
    -- PodDisruptionBudget --
    spec: {maxUnavailable: 1⟨, selector: {}¦⟩}

    disruption/valid-budget
    -- PodDisruptionBudget --
    spec.maxUnavailable: ⟨1¦0.5⟩

    images/valid-references
    -- Pod --
    spec.containers: [{name: a, image: "shop/a⟨__¦..⟩b:1"}]

    images/valid-references
    -- Pod --
    spec.containers:
    - {name: a, image: "a@sha256:⟨f¦F⟩3c9d71b3c9d71b3c9d71b3c9d71b3c9d71b3c9d71b3c9d71b3c9d71b3c9d71b"}

    quotas/claims-within-limit-ranges
    -- PersistentVolumeClaim --
    spec.resources.requests.storage: ⟨2Gi¦1Gi⟩
    -- LimitRange --
    spec.limits: [{type: PersistentVolumeClaim, min: {storage: 2Gi}}]

    quotas/fits-a-node
    -- DaemonSet --
    spec.template.spec.containers:
    - {name: a, image: "a:1", resources: {requests: {cpu: 100⟨m¦⟩}}}
    -- Node --
    status.allocatable: {cpu: "4", memory: 16Gi}

    quotas/pods-within-limit-ranges
    -- Deployment --
    spec.template.spec.containers:
    - {name: a, image: "a:1", resources: {requests: {cpu: ⟨200m¦50m⟩}}}
    -- LimitRange --
    spec.limits: [{type: Pod, min: {cpu: 100m}}]

    workloads/autoscaled-by-requests
    -- Deployment --
    spec.template.spec.containers:
    - {name: a, image: "a:1"⟨, resources: {requests: {cpu: 1}}¦⟩}
    -- input.yaml --
    apiVersion: autoscaling/v1
    kind: HorizontalPodAutoscaler
    metadata: {name: web, namespace: shop}
    spec: {scaleTargetRef: {kind: Deployment, name: web}, maxReplicas: 4}

    workloads/autoscaler-floor
    -- Deployment --
    -- Service --
    spec.ports: [{port: 80}]
    -- Ingress --
    spec.defaultBackend: {service: {name: web, port: {number: 80}}}
    -- input.yaml --
    apiVersion: keda.sh/v1alpha1
    kind: ScaledObject
    metadata: {name: web, namespace: shop, annotations: {autoscaling.keda.sh/paused-replicas: "⟨2¦0⟩"}}
    spec: {scaleTargetRef: {name: web}, minReplicaCount: 2}

    workloads/autoscaler-range
    -- input.yaml --
    apiVersion: keda.sh/v1alpha1
    kind: ScaledObject
    metadata: {name: web, namespace: shop}
    spec: {scaleTargetRef: {name: web}, minReplicaCount: 3, maxReplicaCount: ⟨5¦2⟩}

    workloads/joined-replicas
    -- StatefulSet --
    spec.replicas: 3
    spec.template.spec.containers:
    - {name: a, image: "mariadb:11", env: [{name: MARIADB_⟨MASTER_HOST¦DATABASE⟩, value: master}]}
    -- Service --
    spec.ports: [{port: 80}]

    workloads/matching-nodes
    -- Deployment --
    spec.template.spec.nodeName: w-⟨1¦3⟩
    -- Node w-{1..2} --
    spec.taints: [{key: gpu, effect: NoSchedule}]

    workloads/matching-nodes
    -- Deployment --
    -- Node w-{1..2} --
    spec.taints: [{key: gpu, effect: NoSchedule}]
    -- Namespace --
    metadata.annotations: {⟨scheduler.alpha.kubernetes.io/defaultTolerations¦note⟩: '[{"key": "gpu"}]'}

    workloads/matching-selector
    -- Deployment --
    spec.selector: ⟨{matchLabels: {app: web}}¦{app: web}⟩

    workloads/matching-selector
    -- Deployment --
    spec.selector: {matchLabels: {⟨app: web¦⟩}}

    workloads/measured-containers
    -- Deployment --
    -- input.yaml --
    apiVersion: keda.sh/v1alpha1
    kind: ScaledObject
    metadata: {name: web, namespace: shop}
    spec: {scaleTargetRef: {name: web}, triggers: [{type: cpu, metadata: {containerName: ⟨web¦app⟩}}]}

    workloads/one-autoscaler
    -- Deployment --
    -- Deployment api --
    -- HorizontalPodAutoscaler --
    -- HorizontalPodAutoscaler api --
    spec.scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: ⟨api¦web⟩}

    workloads/reachable-targets
    -- Deployment --
    spec.template.spec.containers:
    - {name: a, image: "a:1", resources: {limits: {memory: 1Gi}}}
    -- HorizontalPodAutoscaler --
    spec.metrics: [{resource: {name: memory, target: {averageValue: ⟨700Mi¦2Gi⟩}}}]

    workloads/satisfiable-spread
    -- Deployment --
    spec.template.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution:
    - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}
    -- Node w-{1..3} --
    metadata.labels: {kubernetes.io/hostname: w-#}
    -- HorizontalPodAutoscaler --
    spec.maxReplicas: ⟨3¦5⟩

    workloads/satisfiable-spread
    -- Rollout --
    spec.replicas: ⟨1¦3⟩
    spec.strategy.canary.trafficRouting: {nginx: {stableIngress: web}}
    spec.template.metadata.labels: {app: web}
    spec.template.spec.containers:
    - {name: a, image: "a:1"}
    spec.template.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution:
    - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}
    -- Node w-{1..3} --
    metadata.labels: {kubernetes.io/hostname: w-#}

    workloads/vertical-autoscalers
    -- Deployment --
    -- VerticalPodAutoscaler --
    spec.targetRef: {kind: Deployment, name: web}
    spec.resourcePolicy.containerPolicies: [{containerName: "*", controlledResources: [⟨memory¦cpu⟩]}]
    -- HorizontalPodAutoscaler --
    spec.minReplicas: 2

    workloads/vertical-autoscalers
    -- Deployment --
    -- VerticalPodAutoscaler --
    spec.targetRef: {kind: Deployment, name: web}
    -- input.yaml --
    apiVersion: keda.sh/v1alpha1
    kind: ScaledObject
    metadata: {name: web, namespace: shop}
    spec: {scaleTargetRef: {name: web}, minReplicaCount: 2, triggers: [{type: cpu, metricType: ⟨AverageValue¦Utilization⟩}]}

    workloads/vertical-autoscalers
    -- Deployment --
    -- VerticalPodAutoscaler --
    spec.targetRef: {kind: Deployment, name: web}
    -- Deployment vpa-updater --
    spec.template.spec.containers:
    - {name: a, image: "vpa-updater:1", args: [--min-replicas=⟨1¦2⟩]}
    """
}
