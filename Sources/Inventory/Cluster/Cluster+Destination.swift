public import Kubernetes
import Text
import YAML

extension Cluster {
  /// Whether the Applications of Argo CD name several clusters, or choose them in several ways.
  public var mixesDestinations: Bool {
    cache.mixesDestinations.value {
      let all = ["Application", "ApplicationSet"].flatMap { objects($0, group: "argoproj.io") }
        // One that deploys to the namespace of Argo CD brings the others.
        .filter { $0.spec["destination"]["namespace"]?.text != $0.namespace ?? "argocd" }
      let places: [[UInt8]] = all.map { application in
        let place = application.applicationSpec["destination"]
        let name = (place["server"].given ?? place["name"])?.text ?? "in-cluster"
        if name == "in-cluster" || name.holds("kubernetes.default") { return [] }
        let generators = application.spec["generators"]?.descendants(limit: 500) ?? []
        return Array(name.utf8)
          + generators.filter { $0.key == "selector" }.flatMap { Canonical.text($0.node) }
      }
      return !isWhole && Set(places).count > 1
    }
  }

  /// Whether all objects meet in one cluster. Otherwise, some may be variants that never run together.
  public var isOneCluster: Bool { isWhole || inputs.deployment.isGitOps && !mixesDestinations }

  /// Whether Flux or Argo CD creates the object again soon after it is deleted.
  public func isRestored(_ object: Object) -> Bool {
    inputs.deployment.restoredFiles.contains(object.file.path) && !object.isIgnoredByFlux
  }

  /// Whether an annotation tells Flux not to apply the object, and Flux is the only GitOps controller.
  public func isSkippedByFlux(_ object: Object) -> Bool { object.isIgnoredByFlux && hasOnlyFlux }

  /// Whether Argo CD is the only GitOps controller, and deploys the input.
  public var hasOnlyArgo: Bool {
    inputs.deployment.isGitOps
      && objects("Kustomization", group: "kustomize.toolkit.fluxcd.io").isEmpty
      && !["Application", "ApplicationSet"].allSatisfy { objects($0, group: "argoproj.io").isEmpty }
  }

  /// Whether Flux is the only GitOps controller.
  public var hasOnlyFlux: Bool {
    !objects("Kustomization", group: "kustomize.toolkit.fluxcd.io").isEmpty
      && ["Application", "ApplicationSet"].allSatisfy { objects($0, group: "argoproj.io").isEmpty }
  }

  /// Whether GitOps objects deploy it to the same cluster as all else that they deploy: one start leads
  /// to them all, and Flux neither suspends a part nor sends one elsewhere.
  public func goesToOnlyDestination(_ object: Object) -> Bool {
    guard inputs.deployment.isGitOps, inputs.deployment.builds.count == 1,
      isBuiltOrDeployed(object), !object.isIgnoredByFlux
    else { return false }
    return syncsAllToItself
  }

  /// Whether Flux neither suspends a Kustomization nor sends one to another cluster.
  public var syncsAllToItself: Bool {
    cache.hasOneDestination.value {
      !objects("Kustomization").contains {
        $0.spec["kubeConfig"] != nil || $0.spec["suspend"]?.bool == true
      }
    }
  }
}

extension Object {
  fileprivate var isIgnoredByFlux: Bool {
    annotations["kustomize.toolkit.fluxcd.io/reconcile"] == "disabled"
      || annotations["kustomize.toolkit.fluxcd.io/ssa"]?.lowercased() == "ignore"
  }
}
