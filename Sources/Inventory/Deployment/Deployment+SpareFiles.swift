import Kubernetes
import Kustomize
import Text
import YAML

// Files that lie beside what is deployed, and are no part of it.
extension Deployment {
  /// Whether a file came with a copy of another project, from which a kustomization takes others.
  func isSpareCopy(_ path: String, _ built: Set<String>) -> Bool {
    TreePath.folders(above: path).contains { folder in
      let above = TreePath.parent(folder)
      return folder.hasSuffix("/upstream") && built.contains(above)
        && tree.kustomization(in: above)?.bytes.holds("upstream/") == true
    } && !isApplied(path)
  }

  /// Whether a file has only Kustomizations of Flux, and the kustomization of its folder does not list it.
  func isUnlistedSync(_ file: SourceFile, _ path: String, _ built: Set<String>) -> Bool {
    let folder = TreePath.parent(path)
    guard built.contains(folder), tree.kustomization(in: folder) != nil, !tree.used.contains(path),
      file.names(kind: "Kustomization"), !isNamed(path, below: folder)
    else { return false }
    let objects = GitOpsObject.read(file).map(\.object)
    return !objects.isEmpty && objects.count == Stream(reading: file).documents.count
      && objects.allSatisfy { $0.kind == "Kustomization" && $0.name != "flux-system" }
      && !instructions.mention(TreePath.lastPart(path))
  }
}
