import Kubernetes
import Text
import YAML

// With `directory`, Argo CD runs neither kustomize nor Helm, and reads each file as a manifest
// (argo-cd.readthedocs.io/en/stable/user-guide/directory).
extension GitOps {
  /// The file below a folder that stops an Application with `directory.recurse`.
  func mistakeOfRecursion(in folder: String, of object: GitOpsObject) -> DeploymentNotes.Note? {
    guard let place = object.filter.recursion else { return nil }
    if let file = kustomization(below: folder, takenBy: object.filter) {
      return .init(
        object.object.title,
        "sets directory.recurse, so Argo CD tries to apply \(file.path.shownPath) as an object",
        at: place,
        fix: """
          To run kustomize, remove directory and set path to the folder of a kustomization that lists \
          everything. To apply plain manifests, name only these in directory.include, so that no \
          base or patch is applied. First see what will change (argocd app diff).
          """)
    }
    guard object.object.argoSources.allSatisfy(\.followsMainBranch),
      let file = firstFile(below: folder, takenBy: object.filter, where: Self.isHelmTemplate)
    else { return nil }
    return .init(
      object.object.title,
      "sets directory.recurse, so Argo CD fails to read the Helm template \(file.path.shownPath)",
      at: place,
      fix: """
        Add the templates folders of charts to directory.exclude, or name the manifests in \
        directory.include. First see what will change (argocd app diff).
        """)
  }

  func kustomization(below folder: String, takenBy filter: DirectoryFilter) -> SourceFile? {
    firstFile(below: folder, takenBy: filter) {
      ManifestSigns.isKustomization($0.path) && $0.bytes.holds("kustomize.config.k8s.io")
    }
  }

  private func firstFile(
    below folder: String, takenBy filter: DirectoryFilter, where isMeant: (SourceFile) -> Bool
  ) -> SourceFile? {
    tree.files(below: folder).first { path, file in
      isMeant(file) && filter.takes(path.dropFirst(folder == "/" ? 1 : folder.count + 1))
        && !file.bytes.holds("+argocd:skip-file-rendering")
    }?.file
  }

  /// Argo CD skips an invalid file only if it lacks one of three words (`getObjsFromYAMLOrJSON`).
  private static func isHelmTemplate(_ file: SourceFile) -> Bool {
    let words: [StaticString] = ["{{", "apiVersion:", "kind:", "metadata:"]
    return file.path.isYAMLFile && file.path.holds("templates/")
      && words.allSatisfy(file.bytes.holds)
      && !Stream(reading: file).errors.isEmpty
  }
}
