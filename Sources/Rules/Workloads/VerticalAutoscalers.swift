import Inventory
import Kubernetes
import YAML

extension Workloads {
  static let verticalAutoscalers = Rule(
    "workloads/vertical-autoscalers",
    title: "VerticalPodAutoscalers can work",
    problem: "VerticalPodAutoscaler cannot work",
    severity: .low,
    why: """
      A VerticalPodAutoscaler has no effect on a single replica, and it conflicts with a \
      HorizontalPodAutoscaler on CPU or memory. By default it does not restart the only pod of a \
      workload to apply new requests.
      """,
    fix: """
      Set updateMode to "Off" to get only recommendations. Otherwise run at least two replicas, \
      and scale the workload on metrics other than CPU and memory.
      """,
    aliases: ["verify-vpa-target", "check-vpa-configuration"],
    examples: """
      # passes
      -- Deployment --
      spec.replicas: 2
      -- VerticalPodAutoscaler --
      spec.targetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
      spec.updatePolicy: {updateMode: Auto}
      # passes
      -- Deployment --
      spec.replicas: 1
      -- VerticalPodAutoscaler --
      spec.targetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
      spec.updatePolicy: {updateMode: "Off"}
      # fails
      -- Deployment --
      spec.replicas: 1
      -- VerticalPodAutoscaler --
      spec.targetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
      spec.updatePolicy: {updateMode: ↓Auto}
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        resources: {requests: {cpu: 100m}}
      -- VerticalPodAutoscaler --
      spec.targetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
      spec.updatePolicy: {updateMode: ↓Recreate}
      -- HorizontalPodAutoscaler --
      spec.maxReplicas: 5
      spec.metrics:
      - type: Resource
        resource: {name: cpu, target: {type: Utilization, averageUtilization: 70}}
      # fails, complete
      -- Deployment --
      -- VerticalPodAutoscaler --
      spec.targetRef: {apiVersion: apps/v1, kind: Deployment, name: ↓shop}
      spec.updatePolicy: {updateMode: Auto}
      # not applicable
      -- Deployment --
      # passes: it is scaled to zero
      -- Deployment --
      spec.replicas: 0
      -- VerticalPodAutoscaler --
      spec.targetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
      """,
    judging: subjects
  ) { object, cluster in
    let target = object.spec["targetRef"]
    guard let kind = target["kind"]?.text, let name = target["name"], let text = name.text,
      ["Deployment", "StatefulSet", "DaemonSet", "ReplicaSet"].contains(kind)
    else { return .notApplicable }
    guard let found = cluster.referenced(kind, text, from: object).flatMap(Workload.init) else {
      return cluster.isWhole
        ? .fails(
          "targets \(kind)/\(text), which does not exist", at: name.location,
          fix: "Correct targetRef, or delete the VerticalPodAutoscaler.")
        : .notAssessed(missing: .wholeCluster)
    }
    let policy = object.spec["updatePolicy"]
    let mode = policy["updateMode"]
    // YAML 1.1 reads an unquoted Off as a boolean, which the API server rejects.
    if mode?.text == "Off" || mode?.bool == false || mode?.text == "Initial" { return .passes }
    let needed = policy["minReplicas"]?.int ?? 2
    if let least = cluster.leastReplicas(of: found), (1..<max(1, needed)).contains(least) {
      return .fails(
        "restarts pods only with \(needed) or more replicas, but \(found.title) has \(least)",
        at: mode?.location)
    }
    if let rival = cluster.autoscaler(of: found), rival.scalesOnResources {
      return .fails(
        "changes the requests that \(rival.kind) \(rival.name) needs to compute utilization",
        at: mode?.location,
        related: [Related("other autoscaler", at: rival.location)])
    }
    return .passes
  }

  private static func subjects(_ cluster: Cluster) -> [Object] {
    cluster.objects("VerticalPodAutoscaler")
  }
}

extension Object {
  /// Whether an autoscaler scales on CPU or memory usage.
  fileprivate var scalesOnResources: Bool {
    if kind != "HorizontalPodAutoscaler" { return false }
    if apiVersion == "autoscaling/v1" || spec["metrics"].items.isEmpty { return true }
    return spec["metrics"].items.contains {
      ["Resource", "ContainerResource"].contains($0["type"]?.text ?? "")
    }
  }
}
