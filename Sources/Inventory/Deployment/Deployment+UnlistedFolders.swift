import Kustomize
import Text

extension Deployment {
  /// Notes the kustomizations that nothing deploys, although the one above lists the folders
  /// beside them.
  func noteUnlistedFolders(_ overlays: [String], _ built: Set<String>) {
    for folder in overlays where !built.contains(folder) {
      let (above, name) = (TreePath.parent(folder), TreePath.lastPart(folder))
      guard built.contains(above), let list = tree.kustomization(in: above),
        let own = tree.kustomization(in: folder),
        list.bytes.firstRange(of: Array(name.utf8)) == nil,
        notes.forgotten.contains(TreePath.parent(own.path)),
        outline(of: above)?.folders.count(where: { TreePath.parent($0) == above }) ?? 0 > 1,
        !isPathOfTemplate(folder)
      else { continue }
      notes.unlisted.append(
        .init(
          TreePath.parent(own.path),
          "is not listed in the kustomization above it, so kustomize leaves it out",
          at: Location(file: own, offset: 0, length: 0)))
    }
  }

  /// Whether a template for GitOps objects, such as one for each pull request, names the folder.
  private func isPathOfTemplate(_ folder: String) -> Bool {
    let end = Array("\(folder.pieces("/").suffix(3).joined(separator: "/"))\n".utf8)
    return found.files.contains {
      GitOpsObject.mayStand(in: $0) && $0.bytes.holds("{{") && $0.bytes.firstRange(of: end) != nil
    }
  }
}
