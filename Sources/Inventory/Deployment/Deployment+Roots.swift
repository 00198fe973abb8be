import Kustomize
import Text

extension Deployment {
  /// Notes what a build tells, and makes its output the file of a root.
  func root(of folder: String, _ build: Build) -> BuiltRoot? {
    guard let file = tree.kustomization(in: folder) else { return nil }
    notes.add(build, at: file.path)
    if !build.unfinished.isEmpty { notes.unfinished[file.path] = build.unfinished }
    if FleetOverlays.addsChart(to: folder, in: tree) {
      notes.ineffective.removeAll { $0.place.path == file.path }
    }
    let text = SourceFile(path: file.path, bytes: build.text, origins: build.origins)
    return BuiltRoot(
      root: Root(
        title: TreePath.parent(file.path), files: [text], objects: Set(build.objects),
        unfollowed: build.unfollowedNames, isApplied: applied.contains(folder),
        isWholeExample: folder.hasSuffix("/example") && joinsMany(folder),
        buildsOnProduction: build.folders.contains {
          $0 != folder && TreePath.parent($0) == TreePath.parent(folder)
            && $0.lastPiece("/").isCalledProduction
        }),
      folders: build.folders)
  }

  /// Whether a manifest lies beside a kustomization that cannot be built, and neither that nor any
  /// instruction names it. It would take the place of the files that are listed.
  func isUnlisted(_ file: SourceFile, at path: String, by unbuilt: [String]) -> Bool {
    let folder = TreePath.parent(path)
    guard unbuilt.contains(folder), !tree.used.contains(path), Manifests.mayStand(in: file),
      !Self.isKustomization(file), !file.names(kind: "Secret"),
      let list = tree.kustomization(in: folder),
      // A missing file may be a misspelling of this one.
      case let resources = listed("resources", in: list, from: folder), !resources.isEmpty,
      resources.allSatisfy(tree.has)
    else { return false }
    return !isNamed(path, below: folder) && !instructions.mention(TreePath.lastPart(path))
      && !scriptedFiles.contains(folder) && !scriptedFiles.contains(path)
  }
}
