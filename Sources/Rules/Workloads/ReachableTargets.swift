import Inventory
import Kubernetes
import YAML

extension Workloads {
  static let reachableTargets = Rule(
    "workloads/reachable-targets",
    title: "Autoscalers have a target that pods can reach",
    problem: "Autoscaler does not respond to load",
    severity: .high,
    why: """
      An autoscaler adds pods when their average usage exceeds the target. If pods can never reach \
      the target, the workload never scales up. If they always exceed it, the workload stays at \
      its maximum.
      """,
    fix: """
      Set a target below the pods' limit. averageUtilization is a percentage of the request; \
      averageValue is an amount, such as 700m or 400Mi.
      """,
    examples: """
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        resources: {requests: {cpu: 500m}, limits: {cpu: 500m}}
      # passes
      -- HorizontalPodAutoscaler --
      spec.metrics: [{type: Resource, resource: {name: cpu, target: {averageUtilization: 70}}}]
      # fails
      -- HorizontalPodAutoscaler --
      spec.metrics: [{type: Resource, resource: {name: cpu, target: {averageValue: ↓"70"}}}]
      """,
    further: """
      # fails
      -- HorizontalPodAutoscaler --
      spec.metrics: [{type: Resource, resource: {name: cpu, target: {averageUtilization: ↓150}}}]
      # fails
      -- HorizontalPodAutoscaler --
      spec.metrics: [{type: Resource, resource: {name: memory, target: {averageValue: ↓400m}}}]
      # fails
      -- HorizontalPodAutoscaler --
      spec.behavior.scaleUp.selectPolicy: ↓Disabled
      # fails
      -- HorizontalPodAutoscaler --
      spec.maxReplicas: 9
      spec.metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: ↓7}}}]
      # fails
      -- input.yaml --
      apiVersion: autoscaling/v1
      kind: HorizontalPodAutoscaler
      metadata: {name: web, namespace: shop}
      spec:
        scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
        maxReplicas: 5
        targetCPUUtilizationPercentage: ↓150
      # fails
      -- HorizontalPodAutoscaler --
      spec.metrics:
      - type: ContainerResource
        containerResource: {name: cpu, container: web, target: {averageUtilization: ↓150}}
      """,
    judging: \.autoscalers
  ) { autoscaler, cluster in
    let spec = autoscaler.spec
    if let most = spec["maxReplicas"]?.int, most == autoscaler.leastScaled { return .notApplicable }
    if let policy = spec["behavior"]["scaleUp"]["selectPolicy"], policy.text == "Disabled" {
      return .fails(
        "has scaling up disabled", at: policy.location,
        fix: "Remove selectPolicy from behavior.scaleUp.")
    }
    let running = cluster.target(of: autoscaler)?.template.running ?? []
    func sum(_ amounts: [Quantity?]) -> Quantity? {
      amounts.isEmpty || amounts.contains(nil) ? nil : amounts.compactMap { $0 }.reduce(.zero, +)
    }
    var failures: [Verdict] = []
    // autoscaling/v1 has the target for CPU in the spec itself, and other metrics in an annotation.
    let ofCPU =
      autoscaler.annotations["autoscaling.alpha.kubernetes.io/metrics"] == nil
      ? spec["targetCPUUtilizationPercentage"].given : nil
    let sources: [Node?] =
      ofCPU == nil
      ? spec["metrics"].items.map { $0["resource"].given ?? $0["containerResource"] } : [nil]
    for source in sources {
      guard let name = ofCPU == nil ? source["name"]?.text : "cpu" else { continue }
      let target = source["target"]
      let utilization = ofCPU ?? target["averageUtilization"]
      let only = source["container"]?.text
      let containers = running.filter { only == nil || only == $0.name }
      let limit = sum(containers.map { $0.limit(name) })
      if let node = target["averageValue"], let amount = Quantity(node),
        target["averageUtilization"].given == nil
      {
        if name == "memory", amount.units < 1 << 20 {
          return .fails(
            "targets \(node.text ?? "") bytes of memory, so it stays at maxReplicas",
            at: node.location)
        }
        if limit.map({ amount >= $0 }) ?? (name == "cpu" && amount.units >= 50) {
          failures.append(
            .fails(
              "scales up only when a pod uses \(node.text ?? "") \(name == "cpu" ? "CPUs" : "of memory"), which is out of reach",
              at: node.location))
        }
      } else if let node = utilization, let share = node.int,
        (1..<10).contains(share)
      {
        return .fails(
          "targets only \(share)% of the \(name) request, so it scales up even when pods are idle",
          at: node.location,
          fix:
            "Set the target to the percentage of the request that pods should use, such as 70."
        )
      } else if let node = utilization, let share = node.int, let limit,
        limit > .zero,
        // The autoscaler takes the request of the pod, if it has one (`calculatePodLevelRequests`).
        only != nil || cluster.target(of: autoscaler)?.hasPodLevel("requests", name) != true,
        let request = sum(containers.map { $0.request(name) ?? $0.limit(name) }),
        request * share >= limit * 100
      {
        failures.append(
          .fails(
            "cannot scale up on \(name): its target is \(share)% of the request (\(request)), but the limit is \(limit)",
            at: node.location))
      }
    }
    // One metric that works is enough.
    return failures.count == sources.count ? failures.first ?? .passes : .passing(on: [ofCPU])
  }
}
