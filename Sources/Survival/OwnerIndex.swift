import Kubernetes
import Text
import YAML

/// Which workload a pod belongs to.
struct OwnerIndex {
  /// How many pods workloads are to have, by their titles.
  private(set) var replicas: [String: Int] = [:]
  /// The Deployment, or what else made it, of each ReplicaSet.
  private var makers: [String: String] = [:]
  /// The `nodeName` in the templates of workloads, by their titles.
  private var nodeNames: [String: String] = [:]

  init(_ objects: [Object]) {
    for object in objects {
      guard let workload = Workload(object) else { continue }
      if let count = workload.declaredReplicas { replicas[title(object)] = count }
      if object.kind != "Pod", let node = workload.template.spec["nodeName"].given?.text,
        !node.isEmpty
      {
        nodeNames[title(object)] = node
      }
      guard object.kind == "ReplicaSet", let maker = object.controller else { continue }
      makers[title(object)] = title(maker, in: object)
    }
  }

  /// The title of the pod's workload, and what comes after the pod.
  func owner(of pod: Object) -> (String, Successor) {
    guard pod.annotations["kubernetes.io/config.mirror"] == nil else {
      return (title(pod), .withNode)
    }
    guard let controller = pod.controller else { return (title(pod), .none) }
    let title = title(controller, in: pod)
    switch controller["kind"]?.text {
    case "DaemonSet", "Node": return (title, .withNode)
    // Strimzi waits for the old pod too: strimzi-kafka-operator#13101.
    case "StatefulSet", "StrimziPodSet": return (title, .ofSameName)
    case "ReplicaSet": return (makers[title] ?? deployment(of: title, pod) ?? title, .anywhere)
    default: return (title, .anywhere)
    }
  }

  /// The node that the template of the pod's successor names. During a rollout, that of its
  /// ReplicaSet differs from that of the Deployment.
  func nodeName(after pod: Object, of workload: String) -> String? {
    guard !nodeNames.isEmpty, let controller = pod.controller else { return nil }
    return nodeNames[title(controller, in: pod)] ?? nodeNames[workload]
  }

  /// The Deployment by whose name that of a missing ReplicaSet begins.
  private func deployment(of replicaSet: String, _ pod: Object) -> String? {
    guard let dash = replicaSet.lastIndex(of: "-") else { return nil }
    let kinds = replicaSet[..<dash].pieces(around: "/ReplicaSet/")
    guard kinds.count == 2 else { return nil }
    let deployment = "\(kinds[0])/Deployment/\(kinds[1])"
    let hash = replicaSet[replicaSet.index(after: dash)...]
    let isHashed = pod.labels["pod-template-hash"].map { $0 == hash } ?? false
    return isHashed || replicas[deployment] != nil ? deployment : nil
  }

  private func title(_ object: Object) -> String {
    "\(object.namespace ?? "default")/\(object.kind)/\(object.name)"
  }

  private func title(_ reference: Node, in object: Object) -> String {
    let (kind, name) = (reference["kind"]?.text ?? "", reference["name"]?.text ?? "")
    return "\(object.namespace ?? "default")/\(kind)/\(name)"
  }
}
