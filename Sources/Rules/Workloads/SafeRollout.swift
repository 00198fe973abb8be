import Inventory
import Kubernetes
import YAML

extension Workloads {
  static let safeRollout = Rule(
    "workloads/safe-rollout",
    title: "Rolling updates keep replicas available",
    problem: "Rolling update can stop all replicas",
    severity: .medium,
    why: """
      Recreate, or a maxUnavailable as high as the number of replicas, stops all pods before new \
      ones are ready. Every rollout then causes an outage. If the new version is broken, the \
      outage lasts until you roll back.
      """,
    fix: """
      First check that the old and new versions can run at the same time. Then use a rolling \
      update with maxUnavailable: 0 (or 25%) and maxSurge: 1 or more. If host ports or \
      required anti-affinity leave no node for an extra pod, use maxUnavailable: 1 and maxSurge: \
      0, which needs at least two replicas.
      """,
    aliases: ["deployment-strategy", "no-rolling-update-strategy", "C-0305", "WRK018"],
    needs: [.manifests, .controllers],
    traits: [.availability],
    examples: """
      # passes
      -- Deployment --
      spec.replicas: 2
      # fails
      -- Deployment --
      spec.replicas: 3
      spec.strategy.type: ↓Recreate
      """,
    further: """
      # passes
      -- Deployment --
      spec.replicas: 2
      spec.strategy.rollingUpdate: {maxUnavailable: 60%, maxSurge: 0}
      # fails
      -- Deployment --
      spec.replicas: 2
      spec.strategy.rollingUpdate.maxUnavailable: ↓2
      # fails
      -- Deployment --
      spec.replicas: 3
      spec.strategy.rollingUpdate:
        maxUnavailable: ↓0
        maxSurge: 0
      # fails
      -- DaemonSet --
      spec.updateStrategy: {rollingUpdate: {maxUnavailable: ↓100%}}
      # not applicable: workloads/replicas covers single replicas
      -- Deployment --
      spec.replicas: 1
      spec.strategy: {type: Recreate}
      # not applicable: Longhorn's managers have to be replaced together
      -- DaemonSet --
      spec.updateStrategy.rollingUpdate: {maxUnavailable: 100%}
      spec.template.spec.containers: [{name: a, image: "longhornio/longhorn-manager:v1.10.0"}]
      # fails: every rollout is an outage
      -- Service --
      spec.ports: [{port: 80}]
      -- Deployment --
      spec.replicas: 1
      spec.strategy.rollingUpdate.maxUnavailable: ↓1
      # not applicable: without a surge, two pods are not meant to run at the same time
      -- Service --
      spec.ports: [{port: 80}]
      -- Deployment --
      spec.replicas: 1
      spec.strategy.rollingUpdate: {maxUnavailable: 1, maxSurge: 0}
      """,
    judging: \.workloads, where: concerns
  ) { workload, cluster in
    if workload.isDaemon {
      let node = workload.spec["updateStrategy"]["rollingUpdate"]["maxUnavailable"]
      guard case .percent(100...) = IntOrPercent(node) else { return .passing(on: [node]) }
      // longhorn-manager, `upgrade/upgrade.go`: a new manager waits until all old ones are gone.
      if workload.runs(["longhorn-manager"]) { return .notApplicable }
      return .fails(
        "can stop its pods on all nodes at once (maxUnavailable: 100%)", at: node?.location,
        fix: Fix(
          "Set updateStrategy.rollingUpdate.maxUnavailable to 1 or 10%.",
          .write("spec.updateStrategy.rollingUpdate.maxUnavailable", as: "1")))
    }
    guard let strategy = cluster.strategy(of: workload) else { return .notApplicable }
    if let type = strategy.node["type"], type.string == "Recreate" {
      return .fails("stops all pods before it starts new ones (Recreate)", at: type.location)
    }
    let rolling = strategy.limits
    guard let node = rolling["maxUnavailable"], let unavailable = IntOrPercent(node),
      let replicas = cluster.leastReplicas(of: workload)
    else { return .passing(on: [rolling["maxUnavailable"]]) }
    // kubernetes `ResolveFenceposts`: maxUnavailable is rounded down, maxSurge up.
    let stopped = unavailable.roundedDown(of: replicas)
    let surge = IntOrPercent(rolling["maxSurge"])?.roundedUp(of: replicas)
    if replicas == 1, stopped >= 1 {
      return .fails(
        "stops its only pod before the new one is ready (maxUnavailable: \(unavailable))",
        at: node.location
      ).mitigated(by: cluster.traffic.sideRole(of: workload)?.reason)
    }
    if stopped >= replicas {
      return .fails(
        "can stop all \(replicas) replicas at once (maxUnavailable: \(unavailable))",
        at: node.location)
    }
    if strategy.kind == "Deployment", isZero(unavailable), surge == 0 {
      return .fails(
        "sets both maxUnavailable and maxSurge to 0, which the API server rejects",
        at: node.location)
    }
    return .passes
  }

  private static func concerns(_ workload: Workload, in cluster: Cluster) -> Bool {
    workload.isDaemon
      || cluster.strategy(of: workload) != nil
        && (cluster.keepsSeveral(workload) || stopsNeedlessly(workload, in: cluster))
  }

  /// Whether an update stops the only pod of a service, although a second one may run beside it.
  private static func stopsNeedlessly(_ workload: Workload, in cluster: Cluster) -> Bool {
    guard workload.stopsFirst, !workload.neverOverlaps, cluster.leastReplicas(of: workload) == 1,
      !workload.keepsData, !workload.isMeantToBeAlone
    else { return false }
    let surge = cluster.strategy(of: workload)?.limits["maxSurge"]?.text ?? ""
    let hasHostPort = workload.template.running.contains(where: \.hasHostPort)
    if surge == "0" || surge == "0%" || hasHostPort { return false }
    if workload.template.spec["hostNetwork"]?.bool == true { return false }
    return !workload.template.volumes.contains(where: \.holdsData)
      && mustBeReplicated(workload, cluster)
  }

  private static func isZero(_ value: IntOrPercent) -> Bool {
    switch value {
    case .count(let count): count == 0
    case .percent(let percent): percent == 0
    }
  }
}
