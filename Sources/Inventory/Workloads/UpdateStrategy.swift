public import Kubernetes
import Text
public import YAML

/// How a Deployment, an OpenShift DeploymentConfig or an Argo Rollout replaces its pods.
public struct UpdateStrategy: Sendable {
  /// The kind of the object that has the strategy.
  public let kind: String
  /// `spec.strategy`
  public let node: Node?

  /// nil for other kinds, and for a custom strategy.
  public init?(_ object: Object) {
    (kind, node) = (object.kind, object.spec["strategy"])
    guard kind == "Deployment" || kind == "DeploymentConfig" || kind == "Rollout",
      node["type"]?.text != "Custom"
    else { return nil }
  }

  public var isRecreate: Bool { node["type"]?.text == "Recreate" }

  /// The mapping with maxSurge and maxUnavailable; nil if the strategy ignores them.
  public var limits: Node? {
    if kind == "Rollout" { return routesTraffic ? nil : node["canary"] }
    return node[kind == "Deployment" ? "rollingUpdate" : "rollingParams"]
  }

  /// Whether traffic moves to new pods before any old pod stops (argo-rollouts,
  /// `CalculateReplicaCountsForTrafficRoutedCanary`).
  public var routesTraffic: Bool {
    kind == "Rollout" && (node["blueGreen"] ?? node["canary"]["trafficRouting"])?.isNull == false
  }

  /// The number of additional pods that an update needs at least.
  ///
  /// kubernetes `ResolveFenceposts`: both limits are 25% by default. maxSurge is rounded up and
  /// maxUnavailable down, and if both are zero, one pod may be unavailable.
  public func extraPods(for replicas: Int) -> Int {
    if isRecreate || replicas < 1 { return 0 }
    if routesTraffic { return node["canary"]["dynamicStableScale"]?.bool == true ? 1 : replicas }
    let surge = IntOrPercent(limits["maxSurge"]) ?? .percent(25)
    let unavailable = IntOrPercent(limits["maxUnavailable"]) ?? .percent(25)
    return surge.roundedUp(of: replicas) > 0 && unavailable.roundedDown(of: replicas) < 1 ? 1 : 0
  }
}

extension Cluster {
  /// The strategy by which the pods of the workload are replaced.
  public func strategy(of workload: Workload) -> UpdateStrategy? {
    UpdateStrategy(controller(of: workload))
  }
}
