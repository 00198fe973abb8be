public import Text
public import YAML

/// An object that makes pods, or a bare Pod.
///
/// A class, so that the rules' many lists of workloads share what was read of each once.
public final class Workload: Sendable {
  public let object: Object
  public let template: PodTemplate
  /// `spec.replicas`, 1 when absent; nil for kinds without it, and if it is not a number.
  public let declaredReplicas: Int?
  /// Whether a controller keeps several like pods of it.
  public let isReplicated: Bool

  /// The Flagger Canary that releases it.
  public let canary: Object?
  /// The labels of the pods that run between updates, with those that OpenShift or Flagger set.
  public let podLabels: Labels

  /// Which of the object's pods it is, such as `workerGroupSpecs[small]`; empty for the only one.
  public let part: String
  /// How many more pods of the same controller it stands for.
  public let others: Int
  /// What it does for its node, which many rules ask.
  let agent = Once<NodeAgent?>()
  let knownToKeepData = Once<Bool>()
  let knownToRunOnce = Once<Bool>()
  let labelsOfJobPods = Once<Labels>()

  /// nil when the object's kind makes no pods, or it has no pod spec.
  public convenience init?(_ object: Object) { self.init(object, others: 0) }

  /// A workload that stands for others of the same controller.
  public init?(_ object: Object, others: Int, canary: Object? = nil) {
    guard let template = object.template, !template.containers.isEmpty else { return nil }
    self.object = object
    self.template = template
    self.others = others
    self.canary = canary
    podLabels = template.labels.setting(
      canary != nil
        ? object.primaryLabel
        : object.kind == "DeploymentConfig" ? ("deploymentconfig", object.name) : nil)
    part = ""
    // The Deployment divides the pods between its ReplicaSets.
    isReplicated =
      Self.replicatedKinds.contains(object.kind)
      && !(object.kind == "ReplicaSet" && object.controller != nil)
    let replicas = object.spec["replicas"]
    declaredReplicas =
      isReplicated && !replicas.isUnknown && replicas?.string == nil ? replicas?.int ?? 1 : nil
  }

  /// One of the pods in an object, of which nobody knows how many run.
  public init(_ object: Object, template: PodTemplate, part: String = "", others: Int = 0) {
    self.object = object
    self.template = template
    self.part = part
    self.others = others
    (canary, podLabels) = (nil, template.labels)
    isReplicated = false
    declaredReplicas = nil
  }

  public var kind: String { object.kind }
  public var name: String { object.name }
  public var namespace: String? { object.namespace }
  public var location: Location { object.location }
  public var spec: Node? { object.spec }

  private static let replicatedKinds: Set<String> = [
    "Deployment", "ReplicaSet", "StatefulSet", "ReplicationController", "Rollout",
    "DeploymentConfig", "CloneSet",
  ]

  /// `shop/Deployment/web`, `shop/Pod/web-x2x7k and 2 more`, `ml/RayCluster/ray headGroupSpec`.
  public var title: String {
    if others > 0 { return "\(object.title) and \(others) more" }
    return part.isEmpty ? object.title : "\(object.title) \(part)"
  }

  /// Whether it runs forever: not a Job, a CronJob, or a template without pods.
  public var isLongRunning: Bool {
    switch kind {
    case "Job", "CronJob", "BroadcastJob", "PodTemplate": false
    case "Pod": template.spec["restartPolicy"].given?.string ?? "Always" == "Always"
    default: true
    }
  }

  public var isDaemon: Bool { kind == "DaemonSet" }

  /// Whether the pod has a user namespace, so that its root has no rights on the node.
  public var mapsUsers: Bool { template.spec["hostUsers"]?.bool == false }

  /// Whether the object itself was made by a controller.
  public var isOwned: Bool { object.controller != nil }

  /// Whether a controller makes several like it, so that it tells neither how many pods run nor how
  /// they are replaced.
  public var isReplica: Bool { isOwned && (kind == "Pod" || kind == "ReplicaSet") }

  /// A pod that the kubelet runs from a file, or its mirror in the API.
  public var isStaticPod: Bool {
    object.annotations["kubernetes.io/config.mirror"] != nil
      || object.metadata["ownerReferences"].items.contains { $0["kind"]?.text == "Node" }
  }

  /// Whether the pods run on Windows, which has no users, capabilities and profiles of Linux.
  public var isForWindows: Bool {
    let spec = template.spec
    if spec["os"]["name"]?.text == "windows" { return true }
    let keys = ["kubernetes.io/os", "beta.kubernetes.io/os"]
    if let selector = spec["nodeSelector"],
      keys.contains(where: { selector[$0]?.text == "windows" })
    {
      return true
    }
    let terms = spec["affinity"]["nodeAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"][
      "nodeSelectorTerms"
    ].items
    return !terms.isEmpty
      && terms.allSatisfy { term in
        term["matchExpressions"].items.contains { expression in
          keys.contains(expression["key"]?.text ?? "") && expression["operator"]?.text == "In"
            && expression["values"].items.map(\.text) == ["windows"]
        }
      }
  }
}

extension Workload {
  /// The addresses to which a login proxy passes requests; `unknown` for a value from a reference.
  public var upstreams: [Substring] {
    let running = template.running
    var found = running.flatMap(\.settings).filter { $0.name == "upstream" }.map {
      String($0.value)
    }
    for variable in running.flatMap(\.environment) {
      let name: String = variable["name"]?.text ?? ""
      if name.hasSuffix("UPSTREAM") || name.hasSuffix("UPSTREAMS") {
        found.append(variable["value"]?.text ?? "unknown")
      }
    }
    return found.joined(separator: ",").pieces(",")
  }
}
