import Kubernetes
import Kustomize
import Text

/// Folders of plain manifests that hold the objects of the kustomizations once more, for those who do
/// not use kustomize.
enum RenderedFolders {
  /// The files that are left, and those that repeat workloads among `known` (`Deployment/web`).
  static func split(
    _ files: [SourceFile], known: Set<String>
  ) -> (kept: [SourceFile], variants: [SourceFile]) {
    var workloads: [String: [(index: Int, names: [String])]] = [:]
    for (index, file) in files.enumerated() {
      let folder = TreePath.parent(file.path)
      // `prod/` is no copy of `staging/`.
      if EnvironmentRank(TreePath.lastPart(folder)) != .unknown { continue }
      let names = Manifests.onlyObjects(in: file).filter { $0.template != nil }.map {
        "\($0.kind)/\($0.name)"
      }
      if !names.isEmpty { workloads[folder, default: []].append((index, names)) }
    }
    var variants: Set<Int> = []
    for files in workloads.values {
      let names = files.flatMap(\.names)
      let repeated = names.count(where: known.contains)
      guard repeated > 2, repeated * 5 >= names.count * 4 else { continue }
      variants.formUnion(files.filter { $0.names.allSatisfy(known.contains) }.map(\.index))
    }
    if variants.isEmpty { return (files, []) }
    return (
      files.indices.filter { !variants.contains($0) }.map { files[$0] },
      variants.sorted().map { files[$0] }
    )
  }
}
