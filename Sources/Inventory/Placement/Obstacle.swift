import Kubernetes
import Survival
public import Text
import YAML

extension NodeDrain {
  /// Something that blocks the drain.
  public struct Obstacle: Sendable {
    /// `the disruption budget web blocks the eviction of shop/Pod/web-1`
    public let message: String
    /// The disruption budget, or what keeps a pod or workload from every other node.
    public let location: Location
  }
}

extension NodeDrain.Obstacle {
  /// Pods that no other node takes, and why.
  init(_ object: Object, keptBy reason: Impact.Stay?, in cluster: Cluster) {
    let spec = object.template?.spec
    let affinity = spec["affinity"]
    func required(_ kind: String) -> Location? {
      affinity[kind]["requiredDuringSchedulingIgnoredDuringExecution"]?.location
    }
    let place: Location?
    switch reason {
    case .selection:
      message = "\(object.title) may run on no other node (by its labels or taints)"
      place = spec["nodeSelector"]?.location ?? required("nodeAffinity")
    case .pinned:
      message = "\(object.title) may run on no other node (by the nodeName of its template)"
      place = spec["nodeName"]?.location
    case .volume:
      message = "\(object.title) has a volume that no other node can use"
      place = cluster.placement.placeOfVolume(of: object)
    case .antiAffinity:
      place = required("podAntiAffinity") ?? required("podAffinity")
      message =
        place == nil
        ? "\(object.title) may not run beside the pods of any other node"
        : "the required affinity of \(object.title) allows no other node"
    case .spread:
      message = "the spread constraints of \(object.title) allow no other node"
      place = spec["topologySpreadConstraints"]?.location
    default:
      message = "\(object.title) does not fit on any other node"
      place = nil
    }
    location = place ?? object.location
  }
}

extension PlacementFacts {
  /// Where a volume of the pod says on which nodes it can be used.
  fileprivate func placeOfVolume(of pod: Object) -> Location? {
    for volume in (pod.template?.volumes ?? []) {
      guard let name = volume["persistentVolumeClaim"]["claimName"]?.text,
        let claim = cluster.referenced("PersistentVolumeClaim", name, from: pod),
        let disk = claim.spec["volumeName"]?.text,
        let found = cluster.referenced("PersistentVolume", disk, from: claim, clusterScoped: true),
        let affinity = found.spec["nodeAffinity"]
      else { continue }
      return affinity.location
    }
    return nil
  }
}
