import Inventory
import Kubernetes
import Text
import YAML

extension Workloads {
  static let autoscaledByRequests = Rule(
    "workloads/autoscaled-by-requests",
    title: "Workloads scaled by utilization have resource requests",
    problem: "No request for the scaled resource",
    severity: .high,
    why: """
      The autoscaler cannot compute utilization if any container in the pods lacks a resource \
      request, so it does not scale on that metric. It reports FailedGetResourceMetric.
      """,
    fix: "Set resources.requests for each scaled resource in every container in the pods.",
    aliases: ["WRK010"],
    traits: [.needsExample],
    examples: """
      -- HorizontalPodAutoscaler ↓web --
      spec.maxReplicas: 5
      spec.metrics:
      - type: Resource
        resource: {name: cpu, target: {type: Utilization, averageUtilization: 70}}
      -- Deployment --
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        resources: {requests: {cpu: 100m}}
      # fails
      # fails, mitigated: the pods get requests when they are created
      -- VerticalPodAutoscaler --
      spec.targetRef: {kind: Deployment, name: web}
      """,
    further: """
      # passes: the request defaults to the limit
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        resources: {limits: {cpu: 100m}}
      # passes: the LimitRange sets a default request
      -- LimitRange defaults --
      spec: {limits: [{type: Container, defaultRequest: {cpu: 50m}}]}
      # fails: KEDA makes a HorizontalPodAutoscaler of it
      -- no HorizontalPodAutoscaler web --
      -- Deployment --
      -- input.yaml --
      apiVersion: keda.sh/v1alpha1
      kind: ScaledObject
      metadata: {name: ↓web, namespace: shop}
      spec:
        scaleTargetRef: {name: web}
        triggers: [{type: cpu, metricType: Utilization, metadata: {value: "70"}}]
      # not applicable: AverageValue does not need a request
      -- HorizontalPodAutoscaler web --
      spec.maxReplicas: 5
      spec.metrics:
      - type: Resource
        resource: {name: memory, target: {type: AverageValue, averageValue: 1Gi}}
      # not assessed: a policy may add requests
      -- HorizontalPodAutoscaler web --
      spec.maxReplicas: 5
      -- policy.yaml --
      apiVersion: kyverno.io/v1
      kind: ClusterPolicy
      metadata: {name: defaults}
      spec:
        rules:
        - name: requests
          match: {any: [{resources: {kinds: [Pod]}}]}
          mutate: {patchStrategicMerge: {spec: {containers: [{resources: {+(requests): {cpu: 1}}}]}}}
      # fails: this autoscaler sets only memory
      -- VerticalPodAutoscaler --
      spec.targetRef: {kind: Deployment, name: web}
      spec.resourcePolicy.containerPolicies: [{containerName: "*", controlledResources: [memory]}]
      """,
    judging: \.everyAutoscaler
  ) { autoscaler, cluster in
    guard let workload = cluster.target(of: autoscaler) else { return .notApplicable }
    let resources = utilizationMetrics(of: autoscaler)
    if resources.isEmpty { return .notApplicable }
    let bounds = cluster.placement.limitRanges(of: workload)
    var faults = Faults()
    for (resource, only) in resources where !workload.hasPodLevel("requests", resource) {
      let bare = workload.template.running.filter { container in
        (only == nil || only == container.name) && !workload.template.isInjected(container)
          && workload.effectiveRequest(resource, of: container, bounds) == nil
          && !container.writes("requests", resource) && !container.writes("limits", resource)
      }
      if bare.isEmpty || cluster.placement.hasUnlistedDefault("requests", resource, for: workload) {
        continue
      }
      if cluster.mayMutate(["requests", "limits"], of: workload),
        cluster.mayMutate([resource[...]], of: workload)
      {
        faults.add(doubt: .notAssessed(missing: .finalValues))
        continue
      }
      let name = resource.asResourceName
      let have = bare.count == 1 ? "has" : "have"
      let failure = Verdict.fails(
        "scales on \(name) utilization, but \(bare.named) \(have) no \(name) request",
        related: bare.map { Related("container \($0.name)", at: $0.location) },
        fix: Set(resources.map(\.resource)) == ["cpu", "memory"]
          ? "Set resources.requests for CPU and memory in every container in the pods." : nil
      ).mitigated(
        by: cluster.inputs.isAutopilot
          ? "GKE Autopilot sets a default request"
          : cluster.setByAutoscaler(workload, resource: resource))
      for container in bare {
        faults.add(failure, as: resource, cause: "\(resource) \(container.name)")
      }
    }
    return faults.verdict ?? .passes
  }

  /// The resources on whose utilization the autoscaler scales, with the container of a
  /// ContainerResource metric.
  static func utilizationMetrics(of autoscaler: Object)
    -> [(resource: String, container: String?)]
  {
    if autoscaler.kind == "ScaledObject" {
      return autoscaler.spec["triggers"].items.compactMap { trigger in
        guard let type = trigger["type"]?.text, type == "cpu" || type == "memory",
          trigger["metricType"]?.text ?? trigger["metadata"]["type"]?.text == "Utilization"
        else { return nil }
        return (type, trigger["metadata"]["containerName"]?.text)
      }
    }
    if autoscaler.apiVersion == "autoscaling/v1" {
      // autoscaling/v1 has the other metrics in an annotation.
      let others = autoscaler.annotations["autoscaling.alpha.kubernetes.io/metrics"] != nil
      let isSet = autoscaler.spec["targetCPUUtilizationPercentage"]?.int != nil
      return isSet || !others ? [("cpu", nil)] : []
    }
    let metrics = autoscaler.spec["metrics"].items
    // kubernetes `SetDefaults_HorizontalPodAutoscaler`: 80 % of CPU when no metrics are set.
    if metrics.isEmpty { return [("cpu", nil)] }
    return metrics.compactMap { metric in
      let source = metric["resource"].given ?? metric["containerResource"]
      guard let source, let name = source["name"]?.text,
        source["target"]["averageUtilization"].given != nil
          || source["targetAverageUtilization"] != nil
      else { return nil }
      return (name, source["container"]?.text)
    }
  }
}
