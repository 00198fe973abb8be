public import Kubernetes
public import Text
public import YAML

/// A claim on storage: a PersistentVolumeClaim, or the template of one in a StatefulSet.
public struct StorageClaim: Sendable {
  public let object: Object
  /// The claim's own node, the same as the object's for a PersistentVolumeClaim.
  public let node: Node

  public var name: String { node["metadata"]["name"]?.text ?? object.name }
  public var location: Location { node["metadata"]["name"]?.location ?? node.location }
  public var title: String {
    object.kind == "PersistentVolumeClaim" ? object.title : "\(object.title) claim \(name)"
  }
  /// The class it names; nil leaves it to the default one, an empty text to none.
  public var className: String? { node["spec"]["storageClassName"]?.text }
  public var accessModes: [String] { node["spec"]["accessModes"].items.compactMap(\.text) }
}

extension Cluster {
  public var storageClasses: [Object] { objects("StorageClass", group: "storage.k8s.io") }

  /// Every claim, those that StatefulSets make for their pods among them.
  public var storageClaims: [StorageClaim] {
    let own = objects("PersistentVolumeClaim", group: "").map {
      StorageClaim(object: $0, node: $0.node)
    }
    return own
      + workloads.flatMap(\.claimTemplates)
  }

  /// The templates from which the Prometheus operator makes claims.
  public var operatorClaims: [StorageClaim] {
    ["Prometheus", "Alertmanager", "ThanosRuler"].flatMap { objects($0) }.compactMap { object in
      object.spec["storage"]["volumeClaimTemplate"].map { StorageClaim(object: object, node: $0) }
    }
  }

  /// The claims of a workload's pods; nil if one of them is not in the input.
  public func claims(of workload: Workload) -> [StorageClaim]? {
    var claims = workload.claimTemplates
    for volume in workload.template.volumes {
      guard let name = volume["persistentVolumeClaim"]["claimName"]?.text else { continue }
      guard let claim = referenced("PersistentVolumeClaim", name, from: workload.object) else {
        return nil
      }
      claims.append(StorageClaim(object: claim, node: claim.node))
    }
    return claims
  }

  /// The workloads that keep data on claimed volumes.
  public var statefulWorkloads: [Workload] { workloads.filter(\.hasClaimedVolumes) }
}

extension Workload {
  /// The claims that a StatefulSet makes for each of its pods.
  fileprivate var claimTemplates: [StorageClaim] {
    object.spec["volumeClaimTemplates"].items.map { StorageClaim(object: object, node: $0) }
  }

  /// The volumes of its pods, without those whose place a claim template of the same name takes.
  public var unreplacedVolumes: [Node] {
    let names = Set(spec["volumeClaimTemplates"].items.map { $0["metadata"]["name"]?.text })
    return template.volumes.filter { !names.contains($0["name"]?.text) }
  }

  /// Whether its pods mount storage that outlives them by a claim.
  public var hasClaimedVolumes: Bool {
    !object.spec["volumeClaimTemplates"].items.isEmpty
      || template.volumes.contains { $0["persistentVolumeClaim"].given != nil }
  }
}
