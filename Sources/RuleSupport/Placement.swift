public import Inventory
public import Kubernetes
import Text
public import YAML

/// Pods of one controller that run now.
public struct RunningReplicas: ObjectSubject {
  /// The controller if it is in the input, else the first pod.
  public let object: Object
  public let pods: [Object]
}

extension Cluster {
  /// The running pods of the chosen controllers that have several, where they could be on several
  /// nodes.
  public func runningReplicas(where isChosen: (Workload) -> Bool) -> [RunningReplicas] {
    var order: [String] = []
    var groups: [String: [Object]] = [:]
    for pod in objects("Pod", group: "") {
      guard let maker = Self.maker(of: pod) else { continue }
      let key = "\(pod.namespace ?? "")/\(maker.kind)/\(maker.name)"
      if groups[key] == nil { order.append(key) }
      groups[key, default: []].append(pod)
    }
    // Without Node objects, the other pods tell of other nodes.
    let nodes = Set(groups.values.joined().compactMap { $0.spec["nodeName"]?.text })
    if placement.schedulableNodes.count < 2, !self.nodes.isEmpty || nodes.count < 2 { return [] }
    return order.compactMap { key in
      guard let pods = groups[key], pods.count > 1, let first = pods.first,
        let maker = Self.maker(of: first), let workload = Workload(first), isChosen(workload)
      else { return nil }
      let object =
        referenced(maker.kind, maker.name, from: first)
        ?? referenced("ReplicaSet", first.controller["name"]?.text ?? "", from: first) ?? first
      return RunningReplicas(object: object, pods: pods)
    }
  }

  /// What keeps several like a running pod: of a ReplicaSet, the Deployment that made it.
  private static func maker(of pod: Object) -> (kind: String, name: String)? {
    guard pod.node["status"]["phase"]?.text == "Running",
      pod.metadata["deletionTimestamp"].given == nil, pod.spec["nodeName"]?.text != nil,
      let owner = pod.controller, let kind = owner["kind"]?.text, let name = owner["name"]?.text
    else { return nil }
    switch kind {
    case "ReplicaSet":
      guard let dash = name.lastIndex(of: "-") else { return (kind, name) }
      return ("Deployment", String(name[..<dash]))
    case "StatefulSet", "ReplicationController", "StrimziPodSet": return (kind, name)
    case "Cluster" where pod.isOfCloudNativePG: return (kind, name)
    default: return nil
    }
  }

  /// Why the inputs do not show on which nodes pods can run; nil when they do.
  public var unknownNodes: Verdict? {
    if placement.addsNodes {
      return .notAssessed(missing: .other("the nodes that the autoscaler can add"))
    }
    let isPart = !isWhole && nodes.allSatisfy(\.isControlPlane)
    if isPart || !placement.knowsItsNodes {
      return .notAssessed(missing: .nodes)
    }
    return nil
  }
}

extension Object {
  public var isOfCloudNativePG: Bool {
    controller["apiVersion"]?.text?.hasPrefix("postgresql.cnpg.io/") == true
  }
}

extension PodTemplate {
  /// Whether the pods must all run on one node.
  public var sharesOneNode: Bool { onlyNode != nil || !tiesToPods.isEmpty }

  public var tiesToPods: [Node] {
    spec["affinity"]["podAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"].items
      .filter { $0["topologyKey"]?.text == "kubernetes.io/hostname" }
  }
}
