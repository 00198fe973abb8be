import Kubernetes
import Kustomize
import Text
import YAML

/// Folders of plain manifests that hold the objects of the kustomizations once more, for those who do
/// not use kustomize.
enum RenderedFolders {
  /// The positions of the files that repeat workloads among `known` (`Deployment/web`).
  static func variants(
    among files: [SourceFile], of roots: [Deployment.BuiltRoot], known: Set<String>,
    in tree: InputTree
  ) -> Set<Int> {
    let objects = files.map(Manifests.onlyObjects)
    let workloads = objects.map { $0.filter { $0.template != nil } }
    func isKnown(_ object: Object) -> Bool { known.contains("\(object.kind)/\(object.name)") }
    var variants: Set<Int> = []
    // `prod/` is no copy of `staging/`.
    for (folder, own) in Dictionary(
      grouping: files.indices, by: { TreePath.parent(files[$0].path) })
    where EnvironmentRank(TreePath.lastPart(folder)) == .unknown {
      let all = own.flatMap { workloads[$0] }
      let repeated = all.count(where: isKnown)
      guard repeated > 2, repeated * 5 >= all.count * 4 else { continue }
      variants.formUnion(own.filter { !workloads[$0].isEmpty && workloads[$0].allSatisfy(isKnown) })
    }
    // Beside overlays for production, a tree with only their workloads shows another way to install them.
    let production = roots.filter { EnvironmentRank($0.root.title) == .production }
    if production.isEmpty { return variants }
    let above = Set(roots.flatMap(\.folders).flatMap { TreePath.folders(above: $0 + "/.") })
    let trees = Dictionary(grouping: files.indices.filter { !objects[$0].isEmpty }) { index in
      TreePath.folders(above: tree.path(of: files[index])).last { !above.contains($0) }
    }
    for (top, own) in trees where top != nil {
      let all = own.flatMap { workloads[$0] }
      let folders = Set(own.flatMap { tree.folders(of: files[$0]) })
      guard all.count > 1, all.allSatisfy(isKnown),
        !all.contains(where: { $0.metadata["uid"] != nil }),
        folders.allSatisfy({ EnvironmentRank(String($0)) == .unknown }),
        all.allSatisfy({ hasImage(of: $0, production) })
      else { continue }
      variants.formUnion(own)
    }
    return variants
  }

  /// Different applications each have a `frontend` and a `backend`.
  private static func hasImage(of workload: Object, _ roots: [Deployment.BuiltRoot]) -> Bool {
    guard let name = workload.template?.running.first?.image?.repository else { return false }
    return roots.contains {
      $0.root.files.contains { $0.bytes.firstRange(of: Array(name.utf8)) != nil }
    }
  }
}
