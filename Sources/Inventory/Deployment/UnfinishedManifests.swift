import Kubernetes
import Text
import YAML

/// Workloads that a program completes before it creates them, as an operator does with its operands:
/// their images are empty on purpose.
enum UnfinishedManifests {
  /// One empty image is a mistake; so many files with one are none.
  private static let leastFiles = 5

  /// Removes the objects with which Argo CD only tunes what something else has installed, by
  /// server-side apply. Returns their places.
  static func removeTunings(from objects: inout [Object]) -> [Location] {
    let tunings = objects.filter(onlyTunes)
    if tunings.isEmpty { return [] }
    let sources = objects.filter { $0.kind == "Application" }.flatMap { application in
      let options = application.spec["syncPolicy"]["syncOptions"].items.map(\.text)
      return application.argoSources.map { source in
        let path = (source["path"]?.text ?? "").pieces("/").filter { $0 != "." }
        return (
          folder: "/\(path.joined(separator: "/"))/",
          isOnServer: options.contains("ServerSideApply=true")
        )
      }
    }
    let applied = tunings.filter { object in
      let folder = "/\(object.file.path.folder)/"
      let own = sources.filter { folder.contains($0.folder) }
      let options = object.annotations["argocd.argoproj.io/sync-options"] ?? ""
      return !own.isEmpty && (options.holds("ServerSideApply=true") || own.allSatisfy(\.isOnServer))
    }
    let removed = Set(applied.map(ObjectIdentifier.init))
    objects.removeAll { removed.contains(ObjectIdentifier($0)) }
    return applied.map(\.location)
  }

  /// Whether it has no image or ports, and no field that could weaken the pods.
  private static func onlyTunes(_ object: Object) -> Bool {
    func has(only keys: Set<String>, _ node: Node?) -> Bool {
      node.entries.allSatisfy { keys.contains($0.key) || $0.value.isNull }
    }
    if object.kind == "Service", object.group.isEmpty, object.spec?.isMapping == true {
      let ofRouting: Set<String> = [
        "trafficDistribution", "internalTrafficPolicy", "externalTrafficPolicy", "sessionAffinity",
      ]
      return object.spec.entries.contains { ofRouting.contains($0.key) }
        && has(only: ofRouting, object.spec)
    }
    let pod = object.spec["template"]["spec"]
    // Containers merge by name, so an empty list keeps those that another manager has set.
    let keepsContainers = pod["containers"]?.isSequence == true && pod["containers"].items.isEmpty
    guard object.group == "apps", object.spec != nil,
      has(
        only: keepsContainers
          ? ["replicas", "template", "selector", "strategy"] : ["replicas", "template"], object.spec
      )
    else { return false }
    let ofPods: Set<String> = [
      "containers", "nodeSelector", "tolerations", "priorityClassName",
      "automountServiceAccountToken", "affinity", "topologySpreadConstraints",
    ]
    let ofContainers: Set<String> = [
      "name", "args", "env", "resources", "readinessProbe", "livenessProbe", "startupProbe",
    ]
    return has(only: ofPods, pod)
      && pod["containers"].items.allSatisfy { container in
        has(only: ofContainers, container)
          && container["env"].items.allSatisfy { $0["value"] == nil }
          && LiteralCredential.taken(fromArguments: container["args"].items).isEmpty
      }
  }

  /// Removes such objects, and returns the paths of their files.
  static func remove(from objects: inout [Object]) -> [String] {
    func isUnfinished(_ object: Object) -> Bool {
      object.template?.containers.contains { $0.node["image"]?.string == "" } ?? false
    }
    let paths = Set(objects.filter(isUnfinished).map(\.file.path))
    if paths.count < leastFiles { return [] }
    objects.removeAll(where: isUnfinished)
    return paths.sorted()
  }
}
