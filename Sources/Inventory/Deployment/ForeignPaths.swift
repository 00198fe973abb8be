import Kubernetes
import Kustomize
import Text
import YAML

/// Tells the paths of other repositories from folders of the same name in this one. Tenants and private
/// counterparts often have the same layout, and every repository has a folder `.`.
struct ForeignPaths {
  /// By the name of a repository of Argo CD, its paths that are folders here.
  private var present: [Substring: Set<String>] = [:]
  /// By the name of a repository, its paths with the clusters that they go to.
  private var targets: [Substring: Set<[String?]>] = [:]
  /// The repositories with a path that is not here.
  private var incomplete: Set<Substring> = []
  /// The repository that is clearly this one: most paths that are here are its own.
  private var own: Substring?
  /// The paths that Flux deploys from this repository.
  private var ofFlux: Set<String> = []
  /// By such a path, the files of the objects that deploy it.
  private var deployers: [String: [SourceFile]] = [:]
  private let sources: SourceIgnore

  /// `isHere` says whether a path is a folder among the inputs.
  init(_ objects: [GitOpsObject], sources: SourceIgnore, isHere: (String) -> Bool) {
    self.sources = sources
    for object in objects {
      for path in object.paths.map(Self.plain) {
        if object.object.kind == "Kustomization", !sources.isForeign(object.object) {
          ofFlux.insert(path)
          if !sources.mayBeForeign(object.object) {
            deployers[path, default: []].append(object.object.file)
          }
        }
        guard let name = object.repository else { continue }
        targets[name, default: []].insert([path, object.destination])
        if isHere(path) { present[name, default: []].insert(path) } else { incomplete.insert(name) }
      }
    }
    let counts = present.mapValues { $0.subtracting([""]).count }
    let all = counts.values.reduce(0, +)
    own = counts.first { $0.value > 2 && $0.value * 3 >= all * 2 }?.key
  }

  /// Whether the path of an object means another repository, although `folder` has its name here. A
  /// second name alone is no proof: repositories are renamed and mirrored.
  fileprivate func hold(
    _ written: String, of object: GitOpsObject, at folder: String, in tree: InputTree
  )
    -> Bool
  {
    let path = Self.plain(written)
    if object.object.kind == "Kustomization" {
      let standsInIt = tree.path(of: object.object.file).isInside(folder)
      // It would move itself to that namespace.
      let target = object.object.spec["targetNamespace"]?.text
      if standsInIt, target != nil, target != object.object.namespace,
        sources.isBesideApplications(sourceOf: object.object)
      {
        return true
      }
      return sources.isForeign(object.object) && (standsInIt || ofFlux.contains(path))
        || sources.mayBeForeign(object.object) && isDeployed(object.object, from: folder, in: tree)
    }
    guard let name = object.repository, name != own else { return false }
    if path.isEmpty {
      let others = present.filter { $0.key != name && $0.value.contains("") }.keys
      let here = TreePath.lastPart(folder).lowercased()
      return name != here
        && (own != nil || !others.isEmpty && object.filter.recursion != nil
          || !here.hasSuffix(name) && others.contains { here.hasSuffix($0) })
    }
    guard let own else { return false }
    let isDoubtful = incomplete.contains(name) || present[name]?.contains("") == true
    // A cluster does not get the same folder twice.
    let deployed = targets[own] ?? []
    return deployed.contains([path, object.destination])
      || isDoubtful && object.filter.recursion != nil
        && deployed.contains { $0[1] == object.destination && $0[0]?.isInside(path) == true }
      || isDoubtful && ["config", "deploy", "manifests", "k8s"].contains(path)
  }

  /// Whether an object in the folder deploys this one, which would then deploy its own origin.
  private func isDeployed(_ object: Object, from folder: String, in tree: InputTree) -> Bool {
    let parts = tree.path(of: object.file).pieces("/").dropLast().suffix(12)
    return parts.indices.contains { start in
      (start..<parts.endIndex).contains { end in
        deployers[parts[start...end].joined(separator: "/"), default: []].contains {
          tree.path(of: $0).isInside(folder)
        }
      }
    }
  }

  /// Without `./` and slashes at the ends; empty for the top.
  private static func plain(_ path: String) -> String {
    path.pieces("/").filter { $0 != "." }.joined(separator: "/")
  }
}

extension GitOps {
  /// Whether a path of an object means another repository, although `folder` has its name here.
  func isForeign(_ path: String, of object: GitOpsObject, at folder: String) -> Bool {
    object.object.kind == "Application" && tops.contains(folder) && !canDeploy(folder, object)
      || foreignPaths?.hold(path, of: object, at: folder, in: tree) == true
  }

  /// False if Argo CD would find nothing at the top of this repository, or kustomizations that it cannot
  /// apply as they are.
  private func canDeploy(_ top: String, _ application: GitOpsObject) -> Bool {
    if application.filter.recursion != nil {
      return kustomization(below: top, takenBy: application.filter) == nil
    }
    return tree.kustomization(in: top) != nil || tree.hasFile(top + "/Chart.yaml")
      || tree.files(below: top).contains {
        TreePath.parent($0.path) == top && Manifests.mayStand(in: $0.file)
      }
  }
}
