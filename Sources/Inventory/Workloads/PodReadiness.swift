public import Kubernetes
import Text
public import YAML

/// The pending and running pods of one workload in a dump: how many are ready, and which are not.
public struct PodReadiness: Sendable {
  public fileprivate(set) var ready = 0
  public fileprivate(set) var unready: [Object] = []
}

extension Cluster {
  /// That of the pods of a Deployment, StatefulSet or DaemonSet, or of a Pod and its siblings; nil if the
  /// input has none with a status, or the Pod has no controller.
  public func readiness(of object: Object) -> PodReadiness? {
    let all = cache.readiness.value {
      var all: [String: PodReadiness] = [:]
      for pod in objects("Pod", group: "") {
        let status = pod.node["status"]
        guard ["Pending", "Running"].contains(status["phase"]?.text), let key = pod.workloadKey
        else { continue }
        if pod.condition("Ready")["status"]?.text == "True" {
          all[key, default: PodReadiness()].ready += 1
        } else {
          all[key, default: PodReadiness()].unready.append(pod)
        }
      }
      return all
    }
    return object.workloadKey.flatMap { all[$0] }
  }
}

extension Object {
  /// The entry of `status.conditions` with this type.
  public func condition(_ type: String) -> Node? {
    node["status"]["conditions"].items.first { $0["type"]?.text == type }
  }

  /// `namespace/kind/name` of the workload that it is or belongs to.
  fileprivate var workloadKey: String? {
    let space = namespace ?? ""
    guard kind == "Pod" else { return "\(space)/\(kind)/\(name)" }
    guard let owner = controller["name"]?.text, let kind = controller["kind"]?.text else {
      return nil
    }
    if kind == "ReplicaSet", let hash = labels["pod-template-hash"], owner.hasSuffix("-" + hash) {
      return "\(space)/Deployment/\(owner.dropLast(hash.count + 1))"
    }
    return "\(space)/\(kind)/\(owner)"
  }
}
