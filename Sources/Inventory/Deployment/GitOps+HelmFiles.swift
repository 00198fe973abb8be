import Kustomize
import Text

extension GitOps {
  /// The notes, with one for all charts and values files that Flux has `listed` as manifests. These files
  /// are right as they are; the mistake is that the path includes them.
  func joiningHelmFiles(
    in all: [DeploymentNotes.Note], listed: [String]
  ) -> [DeploymentNotes.Note] {
    if all.isEmpty { return [] }
    let paths = Set(listed)
    func isForHelm(_ note: DeploymentNotes.Note) -> Bool {
      let path: String = tree.path(of: note.place.file)
      guard paths.contains(path) else { return false }
      let name = path.lastPiece("/")
      if name == "Chart.yaml" { return true }
      if name == "values.yaml", !Manifests.mayStand(in: note.place.file) { return true }
      return TreePath.folders(above: path).contains {
        $0.hasSuffix("/templates") && tree.hasFile(TreePath.parent($0) + "/Chart.yaml")
      }
    }
    let own = all.filter(isForHelm)
    guard let first = own.first else { return all }
    let more = own.count > 1 ? " (and \(counted(own.count - 1, "more mistake")) of this kind)" : ""
    var joined = DeploymentNotes.Note(
      first.subject, first.message + more, at: first.place,
      fix: """
        Without a kustomization, Flux reads Helm's files as manifests. Add a kustomization.yaml that \
        lists only the manifests, or move the charts and update what refers to them. The whole path \
        is applied as soon as it builds, so preview the changes first (flux diff kustomization).
        """)
    joined.others = Array(own.dropFirst())
    return [joined] + all.filter { !isForHelm($0) }
  }
}
