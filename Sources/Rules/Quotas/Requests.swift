import Inventory
import Kubernetes
import Text
import YAML

extension Quotas {
  static let requests = Rule(
    "quotas/requests",
    title: "Containers have CPU and memory requests",
    problem: "No CPU or memory request",
    severity: .medium, urgency: .other,
    why: """
      Without requests, the scheduler places pods on nodes that are already full, where they are \
      the first to be evicted.
      """,
    fix: """
      Set resources.requests.cpu and resources.requests.memory to the container's typical usage. \
      Check it in your monitoring or with kubectl top pod --containers.
      """,
    aliases: [
      "container-resources", "unset-cpu-requirements", "unset-memory-requirements",
      "cpuRequestsMissing", "memoryRequestsMissing", "C-0268", "C-0269", "KSV-0015", "KSV-0016",
      "CKV_K8S_10", "CKV_K8S_12", "POP-106", "resource-requirements", "RequestsCPU",
      "RequestsMemory", "WRK005", "require-pod-requests-limits",
      "resource_requests_limits_in_daemonset", "resource_requests_limits_in_deployment",
      "resource_requests_limits_in_statefulset", "access-control-requests",
      "resource_requests_limits_in_*", "require-qos-burstable", "require-qos-guaranteed/burstable",
    ],
    needs: [.manifests],
    traits: [.runningPods, .design],
    examples: """
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        resources: {requests: {cpu: 100m, memory: 128Mi}}
      # fails
      -- Deployment ↓web --
      # fails, mitigated: the pods get requests when they are created
      -- Deployment ↓web --
      spec.template.spec.containers: [{name: web}]
      -- VerticalPodAutoscaler --
      spec.targetRef: {kind: Deployment, name: web}
      """,
    further: """
      # passes
      -- Deployment --
      -- LimitRange bounds --
      spec.limits:
      - {type: Container, defaultRequest: {cpu: 50m, memory: 64Mi}}
      # passes: the request defaults to the limit
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        resources: {limits: {cpu: 100m, memory: 128Mi}}
      # passes: the requests are set for the whole pod
      -- Deployment --
      spec.template.spec.resources: {requests: {cpu: 100m, memory: 128Mi}}
      # passes: quotas/valid-quantities reports the value
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        resources: {requests: {cpu: 100m, memory: 128MB}}
      # fails
      -- Deployment ↓web --
      spec.template.spec.containers:
      - name: web
        resources: {requests: {cpu: 100m}}
      # fails
      -- Deployment --
      spec.template.spec.containers: [{name: web, resources: {requests: {cpu: ↓0, memory: 128Mi}}}]
      """,
    judging: \.workloads
  ) { workload, cluster in
    let cpu = containersWithout("requests", "cpu", in: workload, cluster)
    let memory = containersWithout("requests", "memory", in: workload, cluster)
    if cpu.isEmpty && memory.isEmpty {
      return (zero("requests", "memory", in: workload) ?? zero("requests", "cpu", in: workload))?
        .mitigated(by: cluster.setByAutoscaler(workload)) ?? .passes
    }
    if let ignored = workload.template.spec["resources"]["requests"]?.location,
      !keepsPodLevel(of: workload, cluster)
    {
      return .fails(
        "sets resources for the whole pod, which has no effect by default before Kubernetes 1.34",
        at: ignored, fix: "Move resources into the containers.")
    }
    if cpu.map(\.name) == memory.map(\.name) {
      return .fails(
        "has no CPU or memory request in \(cpu.named)", related: cpu.added(to: workload)
      ).covering(cpu.parts).mitigated(by: cluster.setByAutoscaler(workload))
    }
    let parts = [("CPU", cpu), ("memory", memory)].filter { !$0.1.isEmpty }
      .map { "no \($0.0) request in \($0.1.named)" }
    let fixForOne = Fix(
      cpu.isEmpty
        ? "Set resources.requests.memory to the container's typical usage."
        : "Set resources.requests.cpu to the container's typical usage."
    ).adding("Check it in your monitoring or with kubectl top pod --containers.")
    return .fails("has " + parts.joined(separator: " and "), fix: parts.count > 1 ? nil : fixForOne)
      .covering((cpu + memory).parts)
      .mitigated(by: cluster.setByAutoscaler(workload))
  }

  /// The failure of a request or limit of 0, which the scheduler and the kubelet treat as none.
  static func zero(_ list: String, _ resource: String, in workload: Workload) -> Verdict? {
    if workload.hasPodLevel(list, resource) { return nil }
    var faults = Faults()
    for container in workload.template.running {
      guard let node = container.resources[list][resource], Quantity(node) == .zero else {
        continue
      }
      faults.add(
        "sets the \(resource.asResourceName) \(list.dropLast()) of \(container.mention) to 0, which means none",
        in: container.name, at: node.location)
    }
    return faults.verdict
  }
}
