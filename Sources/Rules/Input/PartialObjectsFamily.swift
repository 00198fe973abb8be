import Inventory
import Kubernetes
import Text
import YAML

// Objects that lack required fields because something else adds them.
extension Input {
  static func looksLikePatch(_ fields: ObjectFields) -> Bool {
    let object = fields.object
    return object.group == "apps" && object.file.origins == nil && object.spec["selector"] == nil
      && object.template?.spec != nil
      && object.template?.containers.allSatisfy { $0.image == nil } == true
      && fields.problems?.allSatisfy { $0.kind == .missing } == true
      && (object.template?.containers.isEmpty == false
        || object.file.path.pieces(atAnyOf: "/-_.").contains {
          ["overlays", "patch", "patches"].contains($0)
        })
  }

  /// argo-cd.readthedocs.io, "Sync Options": these two allow a part of an object.
  static func isPartForArgo(_ object: Object) -> Bool {
    let options = object.annotations["argocd.argoproj.io/sync-options"] ?? ""
    return options.holds("ServerSideApply=true") && options.holds("Validate=false")
  }

  /// Server-side apply merges a workload without containers into the one that a release has created.
  static func addsToChart(_ object: Object, in cluster: Cluster) -> Bool {
    object.template != nil && object.template?.spec["containers"] == nil
      && cluster.releases(into: object.namespace ?? "").contains {
        object.name.hasPrefix($0.object.name)
      }
  }

  /// The same for the Deployment that the installer has created.
  static func addsToClusterDNS(_ object: Object) -> Bool {
    object.kind == "Deployment" && object.name == "coredns" && object.namespace == "kube-system"
      && object.template?.spec["containers"] == nil
  }

  /// The missing fields, if a patch in another part of the repository may add all of them.
  static func fieldsOfOutsidePatches(_ fields: ObjectFields, _ cluster: Cluster) -> [String] {
    let missing = (fields.problems ?? []).filter { $0.kind == .missing }
    let mayAdd = missing.allSatisfy {
      !$0.path.holds(".") && cluster.mayPatchFromOutside($0.name, of: fields.object)
    }
    return mayAdd ? missing.map(\.name) : []
  }

  /// Whether another object of its kind lacks these fields too, so that they were left out on purpose.
  static func isPatchedOutside(_ fields: ObjectFields, _ cluster: Cluster) -> Bool {
    let (own, names) = (fields.object, fieldsOfOutsidePatches(fields, cluster))
    return !names.isEmpty
      && cluster.objects(own.kind, group: own.group).contains { other in
        other !== own && names.allSatisfy { other.spec[$0] == nil }
      }
  }
}
