import Kubernetes
import Kustomize
import Text
import YAML

// What the folders bring that GitOps objects deploy.
extension GitOps {
  /// An ApplicationSet with the parameters that its git generators read from files.
  func generated(_ written: GitOpsObject) -> GitOpsObject {
    if written.markerFiles.isEmpty { return written }
    var object = written
    object.generate { pattern in
      for top in tops {
        let length = top == "/" ? 1 : top.count + 1
        let all: [(path: String, file: SourceFile)] = tree.files(below: top).map {
          (String($0.path.dropFirst(length)), $0.file)
        }
        let found = all.filter { pattern.matches(Array($0.path.utf8)[...]) }
        if !found.isEmpty { return found }
      }
      return []
    }
    return object
  }

  /// The folders that one of the paths of an object means.
  func folders(_ path: String, of object: GitOpsObject) -> [String] {
    let (source, file) = (object.object.spec["sourceRef"], tree.path(of: object.object.file))
    if source["kind"]?.text == "ExternalArtifact", let name = source["name"]?.text {
      let copied = tree.artifacts.folders(at: path, of: name, near: file, in: tree)
      if !copied.isEmpty { return copied }
    }
    if object.mayBePacked(path) {
      let above = TreePath.folders(above: file).filter(tree.knows)
      return folders(path, below: above)
    }
    if object.isElsewhere { return [] }
    var found = folders(path, below: tops, with: object.markerFiles)
    let excluded = object.excludedFolders
    if let folder = found.first, isForeign(path, of: object, at: folder) { return [] }
    if found.first.flatMap(object.cluster) != nil {
      let overlays = found.compactMap(tree.kustomization)
      found.removeAll { folder in
        let name = object.cluster(of: folder)
        return ["base", "bases", "components"].contains(name)
          || ["common", "shared"].contains(name)
            && overlays.contains { $0.bytes.holds("../common") || $0.bytes.holds("../shared") }
      }
    }
    guard path.holds("*"), !excluded.isEmpty else { return found }
    // argo-cd, `applicationset/generators/git.go`: patterns match the whole path from the top.
    let depth = path.pieces("/").count { $0 != "." }
    return found.filter { folder in
      let own = Array(folder.pieces("/").suffix(depth).joined(separator: "/").utf8)
      return !excluded.contains { $0.matches(own[...]) }
    }
  }

  /// The folders of a path, in which `*` stands for any name or part of one, below the first top
  /// that has them. `**` stands for the folders at any depth that have one of the `markers`.
  func folders(_ path: String, below tops: [String], with markers: [Glob] = []) -> [String] {
    // Below the working directory, `*` would match the repository itself.
    for top in tops where top != guessedTop || path.pieces("/").first(where: { $0 != "." }) != "*" {
      var found = [top]
      for part in path.pieces("/") where part != "." {
        if part == "**", !markers.isEmpty {
          let marked = found.flatMap(tree.files).filter { path, _ in
            markers.contains { $0.matches(Array(path.lastPiece("/").utf8)[...]) }
          }
          found = Set(marked.map { TreePath.parent($0.path) }).sorted()
        } else if part.contains("*") {
          let glob = Glob(part.utf8)
          found = found.flatMap(tree.folders).filter {
            glob.matches(Array(TreePath.lastPart($0).utf8)[...])
          }
        } else {
          found = found.map { "\($0)/\(part)" }
        }
      }
      found.removeAll { !tree.hasFolder($0) }
      if !found.isEmpty { return found }
    }
    return []
  }

  /// What a GitOps object brings from a folder; without one, an Application that is only a template.
  func deployed(_ folder: String, by object: GitOpsObject?) -> Step {
    var step = Step()
    step.paths = paths(ofApplicationsIn: folder)
    // The manifests of a chart lie in its subfolders.
    let filter = tree.hasFile(folder + "/Chart.yaml") ? .all : object?.filter ?? .all
    if let file = tree.kustomization(in: folder), filter.takes(file.path.lastPiece("/")) {
      build(folder, object?.overriddenFinish(in: folder, of: tree), &step)
      // Flux decrypts patches before kustomize looks for their targets (kustomize-controller,
      // `DecryptSources`).
      if object?.object.spec["decryption"].given != nil {
        step.mistakes.removeAll { $0.kind == .unmatchedPatch && $0.message.holds("ENC[") }
      }
      // The patches of an ApplicationSet are templates too.
      if let object, object.isTemplate {
        step.mistakes.removeAll { $0.place.path == object.object.location.path }
      }
    } else if let object, object.kustomizesAll, kustomizeAll(folder, object, &step) {
      return step
    } else {
      let usesHelm = tree.hasFile(folder + "/Chart.yaml") && object?.detectsTool != false
      gather(folder, object?.finish, filter, &step, usesHelm: usesHelm, isGuess: object == nil)
    }
    if let object, let note = mistakeOfRecursion(in: folder, of: object) {
      step.mistakes.append(note)
    }
    return step
  }

  /// Builds a kustomization; what kustomize refuses is noted and left out.
  func build(_ folder: String, _ finish: Finish?, _ step: inout Step, isNested: Bool = false) {
    guard let file = tree.kustomization(in: folder) else { return }
    let isPlain = finish?.isEmpty ?? true
    if isPlain, let known = builds[folder] {
      step.mistakes += known.mistakes
      return step.take(known.build, as: known.text)
    }
    var mistakes: [BuildError] = []
    var build: Build?
    do throws(BuildError) {
      build = try builder.build(folder, finish: finish)
    } catch  where error.kind == .outsideFolder {
      build = try? builder.passingOverRestrictions.build(folder, finish: finish)
      mistakes = [error] + (build?.mistakes ?? []).filter { $0.place != error.place }
    } catch {
      build = try? rescuer.build(folder, finish: finish)
      // Without a build, not even its own file can be read.
      mistakes = build?.mistakes ?? [error]
    }
    // Flux adds a field to the first kustomization, so that it is not empty (fluxcd/pkg,
    // `kustomize/kustomize_generator.go`).
    if !isNested, finish?.isOfFlux == true, build == nil, let mistake = mistakes.first,
      mistake.kind == .emptyKustomization, mistake.place.path == file.path
    {
      step.folders.insert(folder)
      return
    }
    var others = unexcused(mistakes, in: folder, isByHand: finish == nil)
    // Flux reads the first kustomization leniently and writes it anew (fluxcd/pkg, `kustomize`,
    // `Generator.WriteFile`).
    if finish?.isOfFlux == true, build == nil, others.count == 1, others[0].place.path == file.path,
      others[0].kind == .unknownField,
      let field = mistakes.first(where: { $0.place == others[0].place })?.field
    {
      others[0] = .init(
        others[0].subject,
        "has the unknown field \(field), which Flux drops without a warning",
        at: others[0].place,
        fix:
          "Correct the name, or remove the field. Once corrected, it takes effect for the first time, so first see what will change (flux diff kustomization)."
      )
    }
    step.mistakes += others
    guard let build else {
      step.folders.insert(folder)
      return gather(folder, finish, .all, &step)
    }
    let text = SourceFile(path: file.path, bytes: build.text, origins: build.origins)
    if isPlain { builds[folder] = (build, text, others) }
    notes.add(build, at: file.path)
    step.take(build, as: text)
  }

  /// The mistakes of the repository; what it is only missing is noted as such.
  private func unexcused(
    _ mistakes: [BuildError], in folder: String, isByHand: Bool
  ) -> [DeploymentNotes.Note] {
    let excuses = Excuses(tree: tree, isByHand: isByHand)
    return mistakes.compactMap { mistake in
      guard excuses.accept(mistake, in: folder) else { return .init(mistake) }
      notes.missing.append(.init(excused: mistake))
      return nil
    }
  }

  /// Flux writes a kustomization of all manifests where there is none.
  private func kustomizeAll(
    _ folder: String, _ object: GitOpsObject, _ step: inout Step
  ) -> Bool {
    var resources: [String] = []
    var manifests: [(path: String, file: SourceFile)] = []
    var first: SourceFile?
    // Flux stops at YAML that is no manifest, unless its source ignores the file.
    let listsAll = ignores.areAllKnown(for: object.object, in: folder)
    for (path, file) in tree.files(below: folder) where !ignores.leavesOut(path) {
      if let top = topmost(from: TreePath.parent(path), below: folder) {
        if resources.last != top { resources.append(top) }
        first = first ?? tree.kustomization(in: top)
      } else if path.isYAMLFile {
        if Manifests.mayStand(in: file) {
          manifests.append((path, file))
        } else if !listsAll || SourceIgnore.isLeftOutByDefault(path) {
          continue
        }
        resources.append(path)
      }
    }
    if manifests.isEmpty, ignores.isForeign(object.object) { return false }
    guard let first = manifests.first?.file ?? first,
      let build = (try? builder.build(folder, listing: resources, finish: object.finish))
        ?? (try? rescuer.build(folder, listing: resources, finish: object.finish))
    else { return false }
    // The kustomization is on no disk.
    let list = folder + "/kustomization.yaml"
    // Of two subfolders with the same object, the build has only one; alone, both are judged.
    let clashes = manifests.isEmpty ? build.mistakes.filter { $0.place.path == list } : []
    let mistakes = clashes.isEmpty ? build.mistakes : clashes
    let all = unexcused(mistakes, in: folder, isByHand: false)
    step.mistakes += joiningHelmFiles(in: all, listed: resources).map { note in
      guard note.place.path == list else { return note }
      let owner = object.object
      return .init(
        owner.title, note.message + " in its path",
        at: owner.spec["path"]?.location ?? owner.location)
    }
    if !clashes.isEmpty { return false }
    notes.add(build, at: first.path)
    step.take(
      build, as: SourceFile(path: first.path, bytes: build.text, origins: build.origins))
    step.taken.formUnion(manifests.map(\.path))
    return true
  }

  /// A folder without a kustomization: its manifests, and what its subfolders build. With `isGuess`,
  /// only some of the subfolders may be deployed, so the bases of others are not built on their own.
  private func gather(
    _ folder: String, _ finish: Finish?, _ filter: DirectoryFilter, _ step: inout Step,
    usesHelm: Bool = false, isGuess: Bool = false
  ) {
    var built: Set<String> = []
    let files = tree.files(below: folder)
    // Helm does not pack the folders that `.helmignore` names.
    let ignored = files.first { $0.path == folder + "/.helmignore" }.map {
      String(decoding: $0.file.bytes, as: UTF8.self).pieces(atAnyOf: "\r\n").map { line in
        "\(folder)/\(line.pieces("/").joined(separator: "/"))/"
      }
    }
    var unpacked = tree.hasFile(folder + "/Chart.yaml") ? ignored ?? [] : []
    // Helm skips the manifests beside `Chart.yaml`, and those for tests or single environments, unless a
    // template reads them.
    let takesTop =
      !usesHelm || files.contains { $0.file.bytes.holds(".Files") }
    if !takesTop { unpacked += ["tests", "test", "ci", "examples"].map { "\(folder)/\($0)/" } }
    for (path, file) in files where !unpacked.contains(where: path.hasPrefix) {
      let own = TreePath.parent(path)
      if own == folder ? !takesTop : !filter.isRecursive { continue }
      let inner = own.dropFirst(folder.count).pieces("/")
      if !takesTop, inner.first != "templates", isOfOneEnvironment(inner, below: folder) {
        continue
      }
      if !filter.takes(path.dropFirst(folder == "/" ? 1 : folder.count + 1)) { continue }
      if filter.takes("kustomization.yaml"), let top = topmost(from: own, below: folder) {
        if built.insert(top).inserted, !(isGuess && isBaseOfSiblings(top)) {
          build(top, finish, &step, isNested: true)
        }
      } else if Manifests.mayStand(in: file), path.lastPiece("/").holds(".") {
        step.taken.insert(path)
        step.files.append(file)
      }
    }
  }

  /// What is for production stays with the chart, so that it is judged, unless an Application names it.
  private func isOfOneEnvironment(_ inner: [Substring], below folder: String) -> Bool {
    if inner.contains(where: { EnvironmentRank.isOnlyEnvironment($0) && !$0.isCalledProduction }) {
      return true
    }
    guard let index = inner.firstIndex(where: \.isCalledProduction) else { return false }
    let path = [folder.lastPiece("/")] + inner[...index]
    return endsOfArgoPaths.contains(path)
  }

  /// The last two, three and four steps of the path of each Application.
  func findEndsOfArgoPaths() -> Set<[Substring]> {
    var ends: Set<[Substring]> = []
    for (_, file) in tree.files(below: "/") where GitOpsObject.mayStand(in: file) {
      for path in GitOpsObject.read(file).flatMap(\.paths) {
        for count in 2...4 { ends.insert(Array(path.pieces("/").suffix(count))) }
      }
    }
    return ends
  }

  private func isBaseOfSiblings(_ folder: String) -> Bool {
    TreePath.lastPart(folder) == "base"
      && tree.files(below: TreePath.parent(folder)).contains {
        ManifestSigns.isKustomization($0.path) && !$0.path.isInside(folder)
          && $0.file.bytes.holds("../base")
      }
  }

  /// The highest folder with a kustomization between two folders: it stands for all below it.
  private func topmost(from folder: String, below top: String) -> String? {
    var found: String?
    var folder = folder
    while folder != top, folder.utf8.count > top.utf8.count {
      if tree.kustomization(in: folder) != nil { found = folder }
      folder = TreePath.parent(folder)
    }
    return found
  }
}
