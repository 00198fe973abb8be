import Kubernetes
import Kustomize
import Text

// What the report says about what is not judged.
extension Deployment {
  /// Notes why a kustomization cannot be built. A file that a pipeline may add does not hide the others
  /// that are missing.
  func noteRefusal(_ error: BuildError, of folder: String, _ excuses: Excuses) {
    let others = missingFiles(besides: error, in: folder, excuses)
    // Those with the same excuse are only counted.
    let isExcused = excuses.doubt(about: error, in: folder) != nil
    let certain = isExcused ? certainMistake(behind: error, in: folder, excuses) : nil
    let count = others.count { $0.place.path == error.place.path }
    var more = count == 0 ? "" : ", and \(counted(count, "other missing file"))"
    if error.kind == .unmatchedPatch, let build = try? rescuer.build(folder) {
      let similar = build.mistakes.count { $0.kind == .unmatchedPatch } - 1
      if similar > 0 {
        more = " (and \(counted(similar, "more patch", plural: "more patches")) without a match)"
      }
    }
    let errors = [(error, more)] + (certain.map { [($0, "")] } ?? [])
    for (each, more) in errors {
      var note = DeploymentNotes.Note(
        each.place.path, each.message + more, at: each.place,
        fix: each.missingFile == nil
          ? each.fix
          : excuses.suggestion(for: each).map { Self.fixForTypo($0, in: each) }
            ?? Self.fixForMissingFile)
      note.failsBuild = true
      note.doubt = excuses.doubt(about: each, in: folder)
      note.overlay = tree.kustomization(in: folder)?.path
      note.stopsProduction =
        note.doubt == nil && EnvironmentRank(Self.nameOfOverlay(folder)) == .production
      // Of equal notes, the first is kept.
      let before =
        note.stopsProduction
        ? 0
        : note.doubt == nil ? notes.refused.count(where: \.stopsProduction) : notes.refused.count
      notes.refused.insert(note, at: before)
    }
  }

  private func missingFiles(besides error: BuildError, in folder: String, _ excuses: Excuses)
    -> [BuildError]
  {
    guard error.missingFile != nil, let build = try? rescuer.build(folder) else { return [] }
    return build.mistakes.filter {
      $0.missingFile != nil && $0.missingFile != error.missingFile
        && !excuses.accept($0, in: folder) && !excuses.isKeptOutside($0)
    }
  }

  /// What a missing file hides: another one that no pipeline adds, or that two Namespaces get one name.
  func certainMistake(behind error: BuildError, in folder: String, _ excuses: Excuses)
    -> BuildError?
  {
    for other in missingFiles(besides: error, in: folder, excuses)
    where excuses.doubt(about: other, in: folder) == nil {
      return other
    }
    // Only a missing patch could cause the second.
    guard error.missingFile != nil, let build = try? rescuer.build(folder), build.unfinished.isEmpty
    else { return nil }
    return build.mistakes.first { $0.kind == .joinedNamespaces }
  }

  private static func fixForTypo(_ name: String, in error: BuildError) -> String {
    // kustomize takes folders from anywhere, but files only from below its own.
    let step =
      error.missingFile?.hasPrefix("../") == true && name.isYAMLFile
      ? "move it into a folder with a kustomization that lists it, and refer to that folder"
      : "correct the name"
    return
      "If \(visible(name)) is meant, \(step). Then build again, because a missing file hides other errors."
  }

  private static let fixForMissingFile = """
    If your pipeline creates the file, run kready after that step. Otherwise, add each missing \
    file or correct its name. If it holds secrets, encrypt it in a way that your deployment tool \
    can decrypt. Then build again, because a missing file hides other errors. Remove the entry \
    only if nothing needs its objects.
    """

  /// The names of the submodules of Git that are not checked out.
  static func absentSubmodules(in found: FoundInputs) -> [String] {
    guard let list = found.files.first(where: { $0.path.lastPiece("/") == ".gitmodules" }) else {
      return []
    }
    let tree = InputTree(found.files, named: found.named, outside: nil)
    return tree.absentSubmodules(of: TreePath.parent(tree.path(of: list))).map(TreePath.lastPart)
  }

  /// Notes the reasons for leaving files out that no folder has as its name.
  func noteKindsSetAside() {
    let names: [String] = notes.setAside.keys.filter { !$0.holds("/") }
    if names.isEmpty { return }
    var folders: Set<Substring> = []
    for file in found.files { folders.formUnion(tree.folders(of: file)) }
    notes.kindsSetAside = Set(names.filter { !folders.contains($0[...]) })
  }

  /// Notes the judged kustomization that has most objects of the variant that the report names.
  func noteJudgedVariant(among roots: [Root], _ environments: Environments) {
    guard let variant = notes.variants.first else { return }
    var names: Set<String> = []
    if let root = roots.first(where: { $0.path == variant }) {
      names = Set(root.objects.map { "\($0.kind)/\($0.name)" })
    } else if let file = found.files.first(where: { $0.path == variant }) {
      names = Set(Manifests.onlyObjects(in: file).map { "\($0.kind)/\($0.name)" })
    }
    var most = 0
    for root in environments.clusters.flatMap(\.roots) {
      let count = names.intersection(root.objects.map { "\($0.kind)/\($0.name)" }).count
      guard count > most else { continue }
      most = count
      notes.judgedInstead[variant] = root.path
    }
  }

  /// Gives each plugin the command that builds the nearest kustomization that can run it.
  func noteFoldersOfPlugins() {
    for index in notes.missing.indices where notes.missing[index].kind == .plugin {
      let path = tree.path(of: notes.missing[index].place.outermost.file)
      for folder in TreePath.folders(above: path) {
        guard let list = tree.kustomization(in: folder),
          list.bytes.holds("generators:") || list.bytes.holds("transformers:")
        else { continue }
        notes.missing[index].rendering = DeploymentNotes.building(
          at: Location(file: list, offset: 0, length: 0), hasPlugins: true)
        break
      }
    }
  }
}
