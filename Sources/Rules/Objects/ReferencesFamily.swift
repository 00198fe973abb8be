import Inventory
public import Kubernetes
public import Text
import YAML

extension ObjectReference: Subject {
  public var title: String { source.title }
  public var location: Location { node.location }
  public var apiObject: Object? { source }

  /// Whether another rule reports it where the input is the whole cluster.
  var hasOwnRule: Bool {
    source.template != nil || source.group.hasSuffix(".k8s.io") || source.group == "autoscaling"
      || kind == "ServiceAccount"
  }
}

extension Cluster {
  var judgedReferences: [ObjectReference] {
    // Many variables take their values from one Secret.
    var seen: [ObjectReference] = []
    return references.filter { one in
      if seen.last?.source !== one.source || seen.count > 64 {
        seen.removeAll(keepingCapacity: true)
      }
      if seen.contains(where: {
        $0.name == one.name && $0.kind == one.kind && $0.port?.text == one.port?.text
      }) {
        return false
      }
      seen.append(one)
      return !(isWhole && one.hasOwnRule) && one.port?.text != "use-annotation"
        && one.source.spec["suspend"]?.bool != true
    }
  }

  /// Whether the input has the object with which Flux begins, and all that this leads to.
  var showsAllOfFlux: Bool {
    let notes = inputs.deployment
    // What looks like another cluster may be a second start in the same one.
    let isOnlyStart =
      !notes.hasOtherClusters || !objects("Kustomization", named: "flux-system").isEmpty
    return showsStartOfFlux && isOnlyStart && notes.undeployable.isEmpty
      && objects("ResourceSet").isEmpty
      && notes.missing.allSatisfy { ![.repository, .unbuilt, .plugin].contains($0.kind) }
  }
}
