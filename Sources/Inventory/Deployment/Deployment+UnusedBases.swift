import Kustomize
import Text

// A folder `base` with many kustomizations is a library: what no overlay takes from it does not run.
extension Deployment {
  /// Those of `overlays` that lie in a library, of which the real overlays use more than half, and that
  /// no instruction applies.
  func unusedBases(among overlays: [String], of folders: [String]) -> Set<String> {
    func library(of folder: String) -> Substring? {
      let name = folder.pieces("/").dropLast().last { $0 == "base" || $0 == "bases" }
      return name.map { folder[..<$0.endIndex] }
    }
    if !overlays.contains(where: { library(of: $0) != nil }) { return [] }
    let used = reached(from: overlays.filter { library(of: $0) == nil })
    let unnamed = Set(overlays).subtracting(instructions.appliedFolders(in: tree))
    return Set(
      Dictionary(grouping: folders, by: library).flatMap { library, parts in
        let taken = parts.count(where: used.contains)
        return library != nil && taken > 2 && taken * 2 > parts.count
          ? parts.filter(unnamed.contains) : []
      })
  }

  /// Removes the files of these kustomizations, and of those that only they build on.
  mutating func leaveOut(
    _ unused: Set<String>, from files: inout [(path: String, file: SourceFile)],
    besides overlays: [String]
  ) {
    if unused.isEmpty { return }
    let used = reached(from: overlays.filter { !unused.contains($0) })
    let left = reached(from: Array(unused)).subtracting(used)
    files.removeAll { left.contains(TreePath.parent($0.path)) }
    notes.forgotten += unused.sorted().compactMap {
      tree.kustomization(in: $0).map { TreePath.parent($0.path) }
    }
  }

  /// The kustomizations of the kind Component that the overlays do not lead to.
  func components(among folders: [String], unusedBy overlays: [String]) -> Set<String> {
    Set(folders.filter { outline(of: $0)?.isComponent == true }).subtracting(
      reached(from: overlays))
  }

  /// These kustomizations and all that they build on.
  private func reached(from starts: [String]) -> Set<String> {
    var (reached, pending) = (Set<String>(), starts)
    while let next = pending.popLast() {
      if reached.insert(next).inserted { pending += outline(of: next)?.folders ?? [] }
    }
    return reached
  }
}
