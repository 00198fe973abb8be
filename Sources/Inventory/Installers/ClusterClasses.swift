public import Kubernetes
import Text
import YAML

/// The ClusterClasses of Cluster API, and the templates that they name.
enum ClusterClasses {
  /// The objects without the templates that nothing refers to. Templates cannot be changed, so
  /// earlier versions stay beside the current one. All count unless the input has the class of each Cluster.
  static func withoutUnusedTemplates(_ objects: [Object]) -> [Object] {
    let own = objects.filter { $0.group.hasSuffix("cluster.x-k8s.io") }
    let classes = own.filter { $0.kind == "ClusterClass" }
    let names = Set(own.compactMap(className))
    guard !names.isEmpty, names.isSubset(of: classes.map(\.name)) else { return objects }
    var used: Set<String> = []
    for object in own {
      for (_, node) in object.spec?.descendants() ?? [] {
        guard let kind = node["kind"]?.text, let name = node["name"] else { continue }
        if name.isUnknown { return objects }
        used.insert("\(kind)/\(name.text ?? "")")
      }
    }
    return objects.filter {
      !["KubeadmControlPlaneTemplate", "KubeadmConfigTemplate"].contains($0.kind)
        || used.contains("\($0.kind)/\($0.name)")
    }
  }

  /// nil unless it is a Cluster with a topology. The field is `class` up to v1beta1.
  static func className(of object: Object) -> String? {
    let topology = object.kind == "Cluster" ? object.spec["topology"] : nil
    return (topology["classRef"]["name"] ?? topology["class"])?.text
  }
}

extension Cluster {
  /// Whether the class of a Cluster runs its control plane as pods of the management cluster.
  public func hasHostedControlPlane(_ object: Object) -> Bool {
    guard let name = ClusterClasses.className(of: object) else { return false }
    return objects("ClusterClass", named: name).contains {
      let plane = $0.spec["controlPlane"]
      return ["KamajiControlPlaneTemplate", "K0smotronControlPlaneTemplate"].contains(
        (plane["templateRef"] ?? plane["ref"])["kind"]?.text)
    }
  }
}
